/** Finds a Java that can run Kafka Connect. */
import { execFile } from 'node:child_process'
import path from 'node:path'
import { ConnectError } from '../../../../data/serde/index.ts'
import { type Config } from '../../settings.ts'

const MIN_JAVA_VERSION = 17
const VERSION_TIMEOUT_MS = 20_000
/** An app that starts from the Dock does not get the PATH of a shell. */
const HOMEBREW_HOMES = ['/opt/homebrew/opt/openjdk', '/usr/local/opt/openjdk']
const INSTALL_COMMANDS: Config = {
  darwin: 'brew install openjdk',
  win32: 'winget install EclipseAdoptium.Temurin.21.JRE',
}

/** Tries only `javaHome` if it is set, and otherwise JAVA_HOME and the PATH. @throws ConnectError. */
export async function findJava(javaHome: string | undefined, env: Config) {
  const inHome = (home: string | undefined) => (home ? [path.join(home, 'bin', 'java')] : [])
  const files = javaHome
    ? inHome(javaHome)
    : [...inHome(env['JAVA_HOME']), 'java', ...HOMEBREW_HOMES.flatMap(inHome)]
  let finding = javaHome ? `${javaHome} contains no Java` : 'Loupe found none'
  for (const file of files) {
    const output = await new Promise<string>((resolve) =>
      execFile(
        file,
        ['-version'],
        { env, timeout: VERSION_TIMEOUT_MS, windowsHide: true },
        (_error, _stdout, stderr) => resolve(stderr),
      ),
    )
    const version = Number(/version "(?:1\.)?(\d+)/.exec(output)?.[1] ?? 0)
    if (version >= MIN_JAVA_VERSION) return { file, version }
    if (version > 0) finding = `${file} is Java ${version}`
  }
  const command = INSTALL_COMMANDS[process.platform] ?? 'sudo apt install default-jre-headless'
  throw new ConnectError(
    `Java plugins need Java ${MIN_JAVA_VERSION} or later, but ${finding}. Install it, for example with "${command}", or choose its folder.`,
  )
}
