import { execFile } from 'node:child_process'
import fs from 'node:fs/promises'

const NAME = 'NODE_EXTRA_CA_CERTS'
const PROGRAM_TIMEOUT_MS = 3_000

/** The user's variables come first, because they override those of the machine. */
const WINDOWS_KEYS = [
  'HKCU\\Environment',
  'HKLM\\SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Environment',
]

/**
 * Sets NODE_EXTRA_CA_CERTS again. The fuse that turns NODE_OPTIONS off in the packaged app makes Electron remove this
 * variable too, before any script runs. Linux and macOS keep the environment with which a process has started. Windows
 * does not, so there the variable must be set for the user or the machine.
 */
export async function restoreExtraCertificates(environment: NodeJS.ProcessEnv): Promise<void> {
  const file = environment[NAME] ?? (await readVariable(environment))
  if (file) environment[NAME] = file
}

async function readVariable(environment: NodeJS.ProcessEnv): Promise<string | undefined> {
  if (process.platform === 'darwin') {
    // The variables are separated by spaces, which a path can contain too.
    const line = await run('/bin/ps', ['-Eww', '-o', 'command=', '-p', String(process.pid)])
    // Pattern cost: the first start always matches, up to the end of its line at most.
    return new RegExp(` ${NAME}=(.*?)(?: \\w+=|$)`, 'm').exec(line)?.[1]
  }
  if (process.platform === 'win32') {
    const program = `${environment['SystemRoot'] ?? 'C:\\Windows'}\\System32\\reg.exe`
    const outputs = await Promise.all(WINDOWS_KEYS.map((key) => run(program, ['query', key, '/v', NAME])))
    const value = /REG_(?:EXPAND_)?SZ +(.+)/.exec(outputs.join('\n'))?.[1]
    return value?.replaceAll(/%(\w+)%/g, (text, name: string) => environment[name] ?? text)
  }
  const variables = await fs.readFile('/proc/self/environ', 'utf8').catch(() => '') // a sandbox can hide it
  return variables
    .split('\0')
    .find((variable) => variable.startsWith(`${NAME}=`))
    ?.slice(NAME.length + 1)
}

/** A failure gives no output, because `reg` also fails for a variable that is not set. */
function run(program: string, args: readonly string[]): Promise<string> {
  const options = { timeout: PROGRAM_TIMEOUT_MS, windowsHide: true }
  return new Promise((resolve) => execFile(program, args, options, (_, stdout) => resolve(stdout)))
}
