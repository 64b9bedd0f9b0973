/**
 * Opens the app in an Electron window. If Electron or a display is not available, it prints the reason and serves the
 * app on 127.0.0.1.
 */
import fs from 'node:fs'
import path from 'node:path'
import { formatShellCommand } from '#logic/shell/shell-command'
import { START_FAILED_EXIT_CODE, USAGE_EXIT_CODE } from '../flags/options.ts'
import { APP_ROOT } from '../platform/app-root.ts'
import { findElectron } from './electron-runtime.ts'
import { LONG_RUNNING_NODE_FLAGS, runProgram, withFewArenas } from './run-program.mjs'

/** If Electron fails within this time after its launch, the app runs in the browser instead. */
const STARTUP_PERIOD_MS = 15_000

/** Exit codes of the app. Any other code means that Electron could not start. */
const APP_EXIT_CODES: ReadonlySet<number> = new Set([0, USAGE_EXIT_CODE, START_FAILED_EXIT_CODE])

/** Signals with which a user stops a program. Any other signal is a crash. */
const STOP_SIGNALS: ReadonlySet<string | null> = new Set(['SIGINT', 'SIGTERM', 'SIGHUP'])

/** With any of these flags, the app opens no window. */
const FLAGS_WITHOUT_WINDOW = ['--headless', '--help', '--version']

/** The exit code of Linux's dynamic loader if a library is missing. */
const MISSING_LIBRARY_EXIT_CODE = 127

const SET_USER_ID_BIT = 0o4000

/** The desktop app around its command. */
const PACKAGED_PROGRAMS: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'MacOS/Loupe',
  win32: 'Loupe.exe',
}

/** Starts the app with the flags in `args`. This process exits when the app does, with the same exit code. */
export function launchApp(args: readonly string[], appFolder = APP_ROOT): void {
  if (args.some((arg) => FLAGS_WITHOUT_WINDOW.includes(arg))) return runHeadless(args)
  const hasDisplay = process.platform !== 'linux' || process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY']
  if (!hasDisplay) return runInBrowser(args, 'There is no display for a window.')
  if (APP_ROOT.endsWith('.asar.unpacked'))
    return runElectron(
      path.join(APP_ROOT, '../..', PACKAGED_PROGRAMS[process.platform] ?? 'loupe-desktop'),
      args,
      [],
    )
  const electron = findElectron()
  if (electron.executable === null) runInBrowser(args, electron.problem)
  else runElectron(electron.executable, args, [appFolder, '--'])
}

function runElectron(executable: string, args: readonly string[], appArgs: readonly string[]): void {
  const isRoot = process.getuid?.() === 0
  const startedAt = Date.now()
  // With this variable, Electron would run as plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  // Chromium cannot run as root unless its sandbox is disabled.
  runProgram(executable, [...(isRoot ? ['--no-sandbox'] : []), ...appArgs, ...args], {
    cwd: process.cwd(),
    env,
    onError: (error) => runInBrowser(args, `Electron could not be started (${error.message}).`),
    onExit: (code, signal, wasAskedToStop) => {
      const hasFailed = !APP_EXIT_CODES.has(code) && !wasAskedToStop && !STOP_SIGNALS.has(signal)
      if (!hasFailed || Date.now() - startedAt > STARTUP_PERIOD_MS)
        process.exit(code === START_FAILED_EXIT_CODE ? 1 : code)
      const remedy = process.platform === 'linux' && findLinuxRemedy(executable, code, signal)
      const problem = `Electron ended with ${signal ?? `code ${code}`}.`
      runInBrowser(args, remedy ? `${problem} ${remedy}` : problem)
    },
  })
}

/**
 * Chromium's sandbox needs user namespaces, or a helper that runs as root. Ubuntu 24.04 denies the namespaces, and npm
 * cannot give the helper to root, so Chromium stops itself with SIGTRAP.
 */
function findLinuxRemedy(executable: string, code: number, signal: string | null): string | null {
  if (code === MISSING_LIBRARY_EXIT_CODE) return 'To use a window, install the library named above.'
  const helper = path.join(path.dirname(executable), 'chrome-sandbox')
  const stats = fs.statSync(helper, { throwIfNoEntry: false })
  if (signal !== 'SIGTRAP' || stats === undefined) return null
  // Chromium splits the path of the helper at spaces.
  if (helper.includes(' '))
    return 'Electron’s sandbox cannot start from a path with spaces. To use a window, move Loupe or install its deb package.'
  if (stats.uid === 0 && (stats.mode & SET_USER_ID_BIT) !== 0) return null
  const commands = [
    formatShellCommand(['sudo', 'chown', 'root', helper]),
    formatShellCommand(['sudo', 'chmod', '4755', helper]),
  ]
  return `Electron’s sandbox is not set up. To use a window, run \`${commands.join(' && ')}\`.`
}

function runInBrowser(args: readonly string[], problem: string): void {
  runHeadless([...args, '--notice', `${problem} The app runs in a browser instead.`])
}

function runHeadless(args: readonly string[]): void {
  const script = path.join(APP_ROOT, 'dist/main/headless.js')
  runProgram(process.execPath, [...LONG_RUNNING_NODE_FLAGS, script, ...args], {
    cwd: process.cwd(),
    env: withFewArenas(process.env),
    onError: (error) => {
      process.stderr.write(`loupe: The app could not be started: ${error.message}\n`)
      process.exit(1)
    },
  })
}
