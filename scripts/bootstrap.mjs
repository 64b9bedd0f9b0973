// Runs before every command: installs missing packages, builds outdated bundles, and starts the command with the Node
// binary in node_modules. This file is plain JavaScript, because it must be able to tell a user of an older Node
// to upgrade.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { LONG_RUNNING_NODE_FLAGS, runProgram, withFewArenas } from '../electron/launcher/run-program.mjs'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const modules = path.join(root, 'node_modules')
const installStamp = path.join(modules, '.loupe-install')
const buildStamp = path.join(root, 'dist', '.loupe-build')

/** The script of each command, the flags for Node, and whether the command needs the bundles: all, or only those of the back end. */
const COMMANDS = {
  start: { script: 'scripts/start.ts', needsBuild: true },
  loupe: { script: 'dist/main/loupe.js', needsBuild: 'back end', isInUserFolder: true },
  cluster: { script: 'dist/main/cluster.js', nodeFlags: LONG_RUNNING_NODE_FLAGS, needsBuild: 'back end' },
  sql: { script: 'dist/main/loupe.js', args: ['sql'], needsBuild: 'back end', isInUserFolder: true },
  build: { needsBuild: true },
  dev: { script: 'scripts/dev.ts', needsBuild: true },
  test: { script: 'scripts/test.ts', needsBuild: true },
  check: { script: 'scripts/check.ts' },
  unit: { script: 'node_modules/vitest/vitest.mjs', args: ['run'] },
  components: {
    script: 'node_modules/vitest/vitest.mjs',
    args: ['run', '-c', 'vitest.components.config.ts'],
  },
  generate: { script: 'scripts/generate.ts' },
  format: { script: 'node_modules/@biomejs/biome/bin/biome', args: ['check', '--write', '.'] },
  release: { script: 'scripts/test-release.ts', needsBuild: true },
  search: { script: 'scripts/test-search.ts', needsBuild: true },
  e2e: { script: 'scripts/e2e.ts', needsBuild: true },
  screenshots: { script: 'scripts/screenshots.ts', needsBuild: true },
  chaos: { script: 'scripts/chaos.ts' },
  simulate: { script: 'e2e/simulation/simulate.ts' },
  interop: { script: 'scripts/interop.ts' },
  'ksql-cases': { script: 'scripts/ksql-cases.ts' },
  bench: { script: 'scripts/bench.ts', needsBuild: true },
  archives: { script: 'scripts/archives.ts', needsBuild: true },
  package: { script: 'scripts/package.ts', needsBuild: true },
}

const BACK_END_SOURCES = {
  folders: ['contract', 'broker', 'electron', 'resources'],
  files: ['package.json', 'vite.command.config.ts', 'vite.main.config.ts', 'scripts/entries.ts'],
}
const UI_SOURCES = { folders: ['renderer', 'docs'], files: ['vite.renderer.config.ts'] }
const MIN_NODE_MAJOR = 26

const [command = '', ...args] = process.argv.slice(2)
const commandOptions = COMMANDS[command]
if (commandOptions === undefined)
  fail(`Unknown command "${command}". Use one of ${Object.keys(COMMANDS).join(', ')}.`)
if (major(process.versions.node) < MIN_NODE_MAJOR) {
  fail(`Loupe needs Node ${MIN_NODE_MAJOR} or newer. This is Node ${process.versions.node}.`)
}

install()
const node = findNode()
if (commandOptions.needsBuild) build()
if (commandOptions.script !== undefined) runScript()

function install() {
  const lock = readIfExists(path.join(root, 'package-lock.json')) ?? '{}'
  const expected = `${process.platform} ${process.arch} ${createHash('sha256').update(lock).digest('hex')}`
  if (readIfExists(installStamp) === expected) return
  const packages = Object.entries(JSON.parse(lock).packages ?? {}).filter(isNeededPackage)
  const listMissing = () => packages.filter((entry) => !isInstalled(entry))
  if (listMissing().length > 0) {
    const startedAt = Date.now()
    printNotice('Installing packages (once; about a minute)…')
    runNpmInstall(process.execPath)
    // npm skips an optional package that asks for a newer Node than npm runs on, such as the bundler's native binding.
    if (listMissing().length > 0) runNpmInstall(copyOnWindows(findNode()))
    printNotice(`Packages installed in ${formatElapsedTime(startedAt)}.`)
  }
  linkNode()
  const missingNames = listMissing().map(([folder]) => folder.split('node_modules/').at(-1))
  if (missingNames.length === 0) replaceFile(installStamp, expected)
  else printNotice(`npm did not install ${missingNames.join(', ')}. The next command tries again.`)
}

/** True for a required package of the lock file, and for a package with binaries for this machine. */
function isNeededPackage([folder, { optional, os: systems, cpu, libc }]) {
  if (!folder.startsWith('node_modules/')) return false
  if (!optional) return true
  const allows = (values, value) => values === undefined || [values].flat().includes(value)
  if (systems === undefined || !allows(systems, process.platform) || !allows(cpu, process.arch)) return false
  return (
    libc === undefined || allows(libc, /ld-musl/.test(readIfExists('/proc/self/maps')) ? 'musl' : 'glibc')
  )
}

function isInstalled([folder, { version, link }]) {
  const manifest = readIfExists(path.join(root, folder, 'package.json'))
  return manifest !== null && (link || JSON.parse(manifest).version.replace(/^v/, '') === version)
}

/** npm may replace the package that contains Node, which Windows refuses while that Node runs. */
function copyOnWindows(original) {
  if (process.platform !== 'win32') return original
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-node-'))
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  const copy = path.join(folder, path.basename(original))
  fs.copyFileSync(original, copy)
  return copy
}

/** npm can delete this link when it skips the Node packages of other systems. `npx vitest` needs it. */
function linkNode() {
  const link = path.join(modules, '.bin', 'node')
  const target = findNode()
  if (process.platform === 'win32' || !target.startsWith(modules) || fs.existsSync(link)) return
  fs.rmSync(link, { force: true })
  fs.symlinkSync(path.relative(path.dirname(link), target), link)
}

/** Installs the packages of the lock file, with npm running on `node`. */
function runNpmInstall(node) {
  // `npm ci` deletes node_modules first, which Windows refuses while the Node in it runs.
  const command = fs.existsSync(modules) ? ['install', '--no-save'] : ['ci']
  // The flags override what the npm of another project passes down when it installs Loupe from a git URL.
  const flags = ['--include=dev', '--include=optional', '--global=false', '--dry-run=false', '--prefix=.']
  const npmArgs = [...command, ...flags, '--ignore-scripts', '--loglevel=error']
  const npmScript = process.env.npm_execpath ?? ''
  const options = { cwd: root, stdio: ['ignore', 2, 2], env: environmentWith(node) }
  const result = npmScript.endsWith('npm-cli.js')
    ? spawnSync(node, [npmScript, ...npmArgs], options)
    : spawnSync('npm', npmArgs, { ...options, shell: process.platform === 'win32' })
  if (result.status !== 0)
    fail('npm failed. The reason is above. The first start needs access to a package registry.')
}

/**
 * Returns the Node executable in node_modules if it runs on this machine. Otherwise, returns the Node
 * executable of this process.
 */
function findNode() {
  const { optionalDependencies } = JSON.parse(
    readIfExists(path.join(root, 'scripts/node-runtime/package.json')),
  )
  for (const name of Object.keys(optionalDependencies)) {
    for (const file of ['bin/node', 'bin/node.exe', 'node.exe']) {
      const candidate = path.join(modules, name, file)
      if (fs.existsSync(candidate) && spawnSync(candidate, ['--version']).status === 0) return candidate
    }
  }
  return process.execPath
}

/** Returns the environment with `node` and the installed tools at the start of the PATH. */
function environmentWith(node) {
  const folders = [path.dirname(node), path.join(modules, '.bin'), process.env.PATH ?? '']
  return { ...process.env, PATH: folders.join(path.delimiter) }
}

function build() {
  const listFiles = ({ folders, files }) =>
    files.map((file) => path.join(root, file)).concat(folders.flatMap(listSourceFiles))
  // `loupe app` opens the window.
  const needsUi = commandOptions.needsBuild === true || (command === 'loupe' && args.includes('app'))
  // The app contains the page that benchmarks write, but they do not measure it.
  const resultsPage = path.join(root, 'docs/reference/performance.md')
  const parts = [listFiles(BACK_END_SOURCES)]
  if (needsUi)
    parts.push(
      listFiles(UI_SOURCES).filter((file) => file !== resultsPage),
      [resultsPage],
    )
  const hashes = parts.map(hashFileMetadata)
  const expected = hashes.join(' ')
  if (readIfExists(buildStamp)?.startsWith(command === 'bench' ? hashes.slice(0, 2).join(' ') : expected))
    return
  const startedAt = Date.now()
  printNotice('Building…')
  // A build empties dist/ first, so only the one that has started last may mark it as complete.
  const unfinished = `unfinished ${process.pid}`
  fs.mkdirSync(path.dirname(buildStamp), { recursive: true })
  fs.writeFileSync(buildStamp, unfinished)
  const buildArgs = ['scripts/build.ts', ...(needsUi ? [] : ['--back-end'])]
  const result = spawnSync(node, buildArgs, { cwd: root, stdio: ['ignore', 2, 2] })
  if (result.status !== 0) fail('The build failed. The reason is above.')
  if (readIfExists(buildStamp) === unfinished) fs.writeFileSync(buildStamp, expected)
  printNotice(`Built in ${formatElapsedTime(startedAt)}.`)
}

function runScript() {
  const { nodeFlags = [], script, args: firstArgs = [], isInUserFolder } = commandOptions
  runProgram(node, [...nodeFlags, path.join(root, script), ...firstArgs, ...args], {
    // npm changes the working directory, and saves the user's in INIT_CWD.
    cwd: isInUserFolder ? (process.env.INIT_CWD ?? process.cwd()) : root,
    env: nodeFlags === LONG_RUNNING_NODE_FLAGS ? withFewArenas(environmentWith(node)) : environmentWith(node),
    onError: (error) => fail(`The command could not be started: ${error.message}`),
  })
}

/** Hashes only the paths, sizes and modification times. This is ten times faster than reading the files. */
function hashFileMetadata(files) {
  const hash = createHash('sha256')
  for (const file of files) {
    const stats = fs.statSync(file, { throwIfNoEntry: false })
    hash.update(`${path.relative(root, file)} ${stats?.size ?? -1} ${Math.round(stats?.mtimeMs ?? 0)}\n`)
  }
  return hash.digest('hex')
}

function listSourceFiles(folder) {
  return fs
    .readdirSync(path.join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => !entry.isDirectory() && !/[.]test[.]tsx?$/.test(entry.name))
    .map((entry) => path.join(entry.parentPath, entry.name))
    .sort()
}

/** Writes a new file, because a copy of node_modules can share the old one through a hard link. */
function replaceFile(file, text) {
  fs.rmSync(file, { force: true })
  fs.writeFileSync(file, text)
}

function readIfExists(file) {
  try {
    return fs.readFileSync(file, 'utf8')
  } catch {
    return null
  }
}

function major(version) {
  return Number(version.split('.')[0])
}

function formatElapsedTime(startedAt) {
  return `${((Date.now() - startedAt) / 1000).toFixed(1)} s`
}

function printNotice(text) {
  process.stderr.write(`loupe: ${text}\n`)
}

function fail(text) {
  printNotice(text)
  process.exit(1)
}
