/**
 * Finds the installed toolchains (Java, Go, Python, Rust), downloads the client libraries and builds the test programs.
 * The libraries have pinned versions. Each language's package manager downloads the libraries to
 * `.loupe/interop`.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import type { Command, CommandRunner } from './commands.ts'

export type ToolchainName =
  | 'java'
  | 'old-kafka'
  | 'new-kafka'
  | 'debezium'
  | 'debezium-sink'
  | 'flink'
  | 'spring'
  | 'go'
  | 'python'
  | 'rust'
  | `frameworks/${'spring' | 'micronaut' | 'python' | 'nest'}`

export interface Toolchain {
  /** The required commands, each with the argument that prints its version. */
  readonly requiredCommands: readonly (readonly [string, string])[]
  /** The file with the names and versions of the packages. */
  readonly manifest: string
  /** Returns a pattern whose first group captures the version of a package in the manifest. */
  readonly versionPattern: (packageName: string) => RegExp
  /** Downloads the packages. Rejects if the package registry is not available. */
  readonly fetch: (commands: CommandRunner) => Promise<void>
  /** Compiles the test programs. Rejects if compilation fails. */
  readonly build: (commands: CommandRunner) => Promise<void>
}

const SOURCE_FOLDER = import.meta.dirname
const ROOT = path.resolve(SOURCE_FOLDER, '../..')

/** The folder that holds downloaded packages, compiled programs and the logs of failed runs. */
export const CACHE_FOLDER = path.join(ROOT, '.loupe', 'interop')

const cachePath = (...parts: string[]) => path.join(CACHE_FOLDER, ...parts)
const sourcePath = (...parts: string[]) => path.join(SOURCE_FOLDER, ...parts)

/** The folder with Debezium's jars, for the `plugin.path` of a Connect worker. */
export const DEBEZIUM_PLUGIN_PATH = cachePath('debezium')

/** The same for Debezium's JDBC sink. */
export const DEBEZIUM_SINK_PLUGIN_PATH = cachePath('debezium-sink')

const MAVEN_COPY_GOAL = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies'
const classPathOf = (name: ToolchainName) =>
  [cachePath(name, 'classes'), sourcePath('java'), cachePath(name, 'jars', '*')].join(path.delimiter)
const JAVA_CLASS_PATH = classPathOf('java')
/** The programs are short-lived, so they use only the JVM's fast C1 compiler. */
const JVM_OPTIONS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx1g']
const GO_ENVIRONMENT = { GOMODCACHE: cachePath('go', 'modules'), GOFLAGS: '-modcacherw -buildvcs=false' }
const pythonOf = (name: ToolchainName) =>
  cachePath(name, process.platform === 'win32' ? 'Scripts/python.exe' : 'bin/python')

export const toolchains: Readonly<Record<ToolchainName, Toolchain>> = {
  java: {
    ...mavenPackages('java'),
    build: async (commands) => {
      const sources = fs.readdirSync(sourcePath('java')).filter((name) => name.endsWith('.java'))
      const args = ['-cp', JAVA_CLASS_PATH, '-d', cachePath('java', 'classes'), ...sources]
      await commands.run({ file: 'javac', args, folder: sourcePath('java') })
    },
  },
  // Its jars need their own class path.
  'old-kafka': { ...mavenPackages('old-kafka'), build: () => Promise.resolve() },
  'new-kafka': {
    ...mavenPackages('new-kafka'),
    build: async (commands) => {
      const sources = [
        'Check.java',
        'WordCount.java',
        'RejectRecords.java',
        'PrintConfigDefs.java',
        'LogIn.java',
      ]
      await commands.run({
        file: 'javac',
        args: ['-cp', classPathOf('new-kafka'), '-d', cachePath('new-kafka', 'classes'), ...sources],
        folder: sourcePath('java'),
      })
    },
  },
  debezium: { ...mavenPackages('debezium'), build: () => Promise.resolve() },
  'debezium-sink': { ...mavenPackages('debezium-sink'), build: () => Promise.resolve() },
  flink: { ...mavenPackages('flink'), build: () => Promise.resolve() },
  spring: {
    ...mavenPackages('spring'),
    build: async (commands) => {
      const args = ['-cp', classPathOf('spring'), '-d', cachePath('spring', 'classes'), 'copy/Copy.java']
      await commands.run({ file: 'javac', args, folder: sourcePath('spring') })
    },
  },
  go: {
    requiredCommands: [['go', 'version']],
    manifest: sourcePath('go', 'go.mod'),
    versionPattern: (name) => new RegExp(`^\\s*(?:require )?${name} v(\\S+)`, 'm'),
    fetch: async (commands) => {
      await commands.run({
        file: 'go',
        args: ['mod', 'download'],
        folder: sourcePath('go'),
        env: GO_ENVIRONMENT,
      })
    },
    build: async (commands) => {
      fs.mkdirSync(cachePath('go', 'programs'), { recursive: true })
      const args = ['build', '-o', cachePath('go', 'programs'), './...']
      await commands.run({ file: 'go', args, folder: sourcePath('go'), env: GO_ENVIRONMENT })
    },
  },
  python: pythonPackages('python'),
  'frameworks/python': pythonPackages('frameworks/python'),
  'frameworks/spring': javaApplications('frameworks/spring'),
  'frameworks/micronaut': javaApplications('frameworks/micronaut'),
  'frameworks/nest': {
    requiredCommands: [['npm', '--version']],
    manifest: sourcePath('frameworks/nest', 'package.json'),
    versionPattern: (name) => new RegExp(`"${name}": "([^"]+)"`),
    fetch: async (commands) => {
      copySources('frameworks/nest')
      await commands.run({
        file: 'npm',
        args: ['install', '--no-audit'],
        folder: cachePath('frameworks/nest'),
      })
    },
    build: async () => copySources('frameworks/nest'),
  },
  rust: {
    requiredCommands: [['cargo', '--version']],
    manifest: sourcePath('rust', 'Cargo.toml'),
    versionPattern: (name) => new RegExp(`^${name} = .*"=([^"]+)"`, 'm'),
    fetch: async (commands) => {
      copySources('rust')
      await commands.run({ file: 'cargo', args: ['fetch'], folder: cachePath('rust') })
    },
    build: async (commands) => {
      copySources('rust')
      await commands.run({
        file: 'cargo',
        args: ['build', '--offline', '--quiet'],
        folder: cachePath('rust'),
      })
    },
  },
}

/** Downloads the jars that `pom.xml` in `folder` lists. */
function mavenPackages(folder: string): Omit<Toolchain, 'build'> {
  return {
    requiredCommands: [
      ['javac', '-version'],
      ['mvn', '--version'],
    ],
    manifest: sourcePath(folder, 'pom.xml'),
    versionPattern: (name) => new RegExp(`<${name}[.]version>([^<]+)<`),
    fetch: async (commands) => {
      fs.rmSync(cachePath(folder, 'jars'), { recursive: true, force: true })
      const options = [
        `-DoutputDirectory=${cachePath(folder, 'jars')}`,
        `-Dmaven.repo.local=${cachePath('java', 'repository')}`,
      ]
      await commands.run({
        file: 'mvn',
        args: ['-q', '-B', '-f', sourcePath(folder), MAVEN_COPY_GOAL, ...options],
      })
    },
  }
}

function javaApplications(name: ToolchainName): Toolchain {
  return {
    ...mavenPackages(name),
    build: async (commands) => {
      const sources = fs.readdirSync(sourcePath(name)).filter((file) => file.endsWith('.java'))
      // Since Java 23, javac runs annotation processors, such as Micronaut's, only on request.
      const args = [
        '-parameters',
        '-proc:full',
        '-cp',
        classPathOf(name),
        '-d',
        cachePath(name, 'classes'),
        ...sources,
      ]
      await commands.run({ file: 'javac', args, folder: sourcePath(name) })
    },
  }
}

function pythonPackages(name: ToolchainName): Toolchain {
  const manifest = sourcePath(name, 'requirements.txt')
  return {
    requiredCommands: [['python3', '--version']],
    manifest,
    versionPattern: (packageName) => new RegExp(`^${packageName}==(\\S+)`, 'm'),
    fetch: async (commands) => {
      await commands.run({ file: 'python3', args: ['-m', 'venv', cachePath(name)] })
      const args = ['-m', 'pip', 'install', '-q', '--disable-pip-version-check', '-r', manifest]
      await commands.run({ file: pythonOf(name), args })
    },
    build: () => Promise.resolve(),
  }
}

/** Copies the sources to the cache folder, so that a package manager does not write into the repository. */
function copySources(name: ToolchainName): void {
  fs.cpSync(sourcePath(name), cachePath(name), { recursive: true })
}

/**
 * Downloads the packages if the manifest has changed, and compiles the programs. Calls `onFetched` between the two
 * steps, so that the caller can distinguish download errors from build errors.
 */
export async function fetchAndBuild(
  name: ToolchainName,
  commands: CommandRunner,
  onFetched: () => void,
): Promise<void> {
  await fetchPackages(name, commands)
  onFetched()
  await toolchains[name].build(commands)
}

/** Downloads the packages if the manifest has changed. */
export async function fetchPackages(name: ToolchainName, commands: CommandRunner): Promise<void> {
  const { manifest, fetch } = toolchains[name]
  const currentManifest = fs.readFileSync(manifest, 'utf8')
  const fetchedManifestFile = cachePath(name, 'fetched')
  if (
    !fs.existsSync(fetchedManifestFile) ||
    fs.readFileSync(fetchedManifestFile, 'utf8') !== currentManifest
  ) {
    await fetch(commands)
    fs.writeFileSync(fetchedManifestFile, currentManifest)
  }
}

/** Returns the reason why a toolchain cannot be used on this machine, or null. */
export function findUnavailableReason(name: ToolchainName): string | null {
  for (const [file, argument] of toolchains[name].requiredCommands) {
    if (spawnSync(file, [argument], { stdio: 'ignore' }).status !== 0) return `${file} was not found`
  }
  return null
}

/** The exact version of a package in the manifest of the toolchain. */
export function readPinnedVersion(name: ToolchainName, packageName: string): string {
  const { manifest, versionPattern } = toolchains[name]
  const version = versionPattern(packageName).exec(fs.readFileSync(manifest, 'utf8'))?.[1]
  if (version === undefined) throw new TypeError(`${manifest} does not contain ${packageName}`)
  return version
}

/** Returns the command that runs a Java test program or a main class from the downloaded jars. */
export function javaCommand(
  mainClass: string,
  args: readonly string[],
  jvmOptions = JVM_OPTIONS,
): Pick<Command, 'file' | 'args'> {
  return { file: 'java', args: [...jvmOptions, '-cp', JAVA_CLASS_PATH, mainClass, ...args] }
}

/** Returns the command that runs a main class of Apache Kafka 2.8 or its ZooKeeper. */
export function oldKafkaCommand(mainClass: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return {
    file: 'java',
    args: [...JVM_OPTIONS, '-cp', cachePath('old-kafka', 'jars', '*'), mainClass, ...args],
  }
}

/** Like `javaCommand`, with the jars of the newest Apache Kafka. */
export function newKafkaCommand(mainClass: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return { file: 'java', args: [...JVM_OPTIONS, '-cp', classPathOf('new-kafka'), mainClass, ...args] }
}

/** Returns the command that runs a main class of Apache Flink. */
export function flinkCommand(mainClass: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  const opens = ['util', 'lang'].map((name) => `--add-opens=java.base/java.${name}=ALL-UNNAMED`)
  const options = [...JVM_OPTIONS, ...opens, '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn']
  return { file: 'java', args: [...options, '-cp', cachePath('flink', 'jars', '*'), mainClass, ...args] }
}

/** Returns the command that runs the Spring Boot application. */
export function springCommand(args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return { file: 'java', args: [...JVM_OPTIONS, '-cp', classPathOf('spring'), 'copy.Copy', ...args] }
}

/** Returns the path of a downloaded jar of the Java toolchain. */
export function javaJarPath(fileName: string): string {
  return cachePath('java', 'jars', fileName)
}

export function goCommand(program: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return { file: cachePath('go', 'programs', program), args }
}

/** Returns the command that runs the tests of a Go package. */
export function goTestCommand(
  packageName: string,
  args: readonly string[],
): Pick<Command, 'file' | 'args' | 'folder' | 'env'> {
  return {
    file: 'go',
    args: ['test', '-count=1', packageName, ...args],
    folder: sourcePath('go'),
    env: GO_ENVIRONMENT,
  }
}

export function pythonCommand(script: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return { file: pythonOf('python'), args: [sourcePath('python', script), ...args] }
}

export function rustCommand(program: string, args: readonly string[]): Pick<Command, 'file' | 'args'> {
  return { file: cachePath('rust', 'target', 'debug', program), args }
}

/** Returns the command that runs a main class or a script in `frameworks/`. */
export function frameworkCommand(
  name: ToolchainName,
  program: string,
  ...args: string[]
): Pick<Command, 'file' | 'args'> {
  if (program.endsWith('.py')) return { file: pythonOf(name), args: [sourcePath(name, program), ...args] }
  if (program.endsWith('.mjs')) return { file: process.execPath, args: [cachePath(name, program), ...args] }
  return { file: 'java', args: [...JVM_OPTIONS, '-cp', classPathOf(name), program, ...args] }
}
