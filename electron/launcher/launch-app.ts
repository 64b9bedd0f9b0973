/**
 * Opens the app in an Electron window. If Electron or a display is not available, it prints the reason and serves the
 * app on 127.0.0.1.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { START_FAILED_EXIT_CODE, USAGE_EXIT_CODE } from '../options.ts'
import { APP_ROOT } from '../platform/app-root.ts'
import { LONG_RUNNING_NODE_FLAGS, runProgram } from './run-program.mjs'

/**
 * If Electron exits within this time after its launch, and the exit code is not in `APP_EXIT_CODES`, the app runs in
 * the browser instead.
 */
const STARTUP_PERIOD_MS = 15_000

/** Exit codes of the app. Any other code means that Electron could not start. */
const APP_EXIT_CODES: ReadonlySet<number> = new Set([0, USAGE_EXIT_CODE, START_FAILED_EXIT_CODE])

/** With any of these flags, the app opens no window. */
const FLAGS_WITHOUT_WINDOW = ['--headless', '--help', '--version']

/** Starts the app with the flags in `args`. This process exits when the app does, with the same exit code. */
export function launchApp(args: readonly string[]): void {
  const host = chooseHost(args)
  if (host.kind === 'electron') runElectron(host.executable, args)
  else runHeadless(args, host.notice)
}

type Host =
  | { readonly kind: 'electron'; readonly executable: string }
  | { readonly kind: 'http'; readonly notice: string | null }

function chooseHost(args: readonly string[]): Host {
  if (args.some((arg) => FLAGS_WITHOUT_WINDOW.includes(arg))) return { kind: 'http', notice: null }
  const hasDisplay = process.platform !== 'linux' || process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY']
  if (!hasDisplay)
    return { kind: 'http', notice: 'There is no display for a window. The app runs in a browser instead.' }
  const executable = findElectron() ?? downloadElectron()
  if (executable !== null) return { kind: 'electron', executable }
  return { kind: 'http', notice: 'Electron is not available. The app runs in a browser instead.' }
}

/** Returns the Electron executable in ELECTRON_OVERRIDE_DIST_PATH or in node_modules. */
function findElectron(): string | null {
  const overrideFolder = process.env['ELECTRON_OVERRIDE_DIST_PATH']
  const folder = overrideFolder ?? path.join(APP_ROOT, 'node_modules', 'electron', 'dist')
  const names = ['electron', 'electron.exe', 'Electron.app/Contents/MacOS/Electron']
  return names.map((name) => path.join(folder, name)).find((file) => fs.existsSync(file)) ?? null
}

/**
 * Downloads the Electron runtime, which the npm package does not contain. Returns the executable, or null if the
 * download fails.
 */
function downloadElectron(): string | null {
  const installer = path.join(APP_ROOT, 'node_modules', 'electron', 'install.js')
  if (!fs.existsSync(installer)) return null
  process.stderr.write('loupe: Fetching Electron (once; about 110 MB)…\n')
  const result = spawnSync(process.execPath, [installer], {
    cwd: process.cwd(),
    stdio: ['ignore', 'ignore', 'ignore'],
  })
  return result.status === 0 ? findElectron() : null
}

function runElectron(executable: string, args: readonly string[]): void {
  const isRoot = process.getuid?.() === 0
  const startedAt = Date.now()
  // Chromium cannot run as root unless its sandbox is disabled.
  runProgram(executable, [...(isRoot ? ['--no-sandbox'] : []), APP_ROOT, '--', ...args], {
    cwd: process.cwd(),
    env: electronEnvironment(),
    onError: () => runHeadless(args, 'Electron could not be started. The app runs in a browser instead.'),
    onExit: (code, signal) => {
      const hasFailedToStart =
        !APP_EXIT_CODES.has(code) && signal === null && Date.now() - startedAt < STARTUP_PERIOD_MS
      if (hasFailedToStart)
        runHeadless(args, `Electron exited with code ${code}. The app runs in a browser instead.`)
      else process.exit(code === START_FAILED_EXIT_CODE ? 1 : code)
    },
  })
}

/**
 * Returns the environment without ELECTRON_RUN_AS_NODE. If Electron inherited this variable, it would run as plain
 * Node.
 */
function electronEnvironment(): NodeJS.ProcessEnv {
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  return env
}

function runHeadless(args: readonly string[], notice: string | null): void {
  const flags = [...args, ...(notice === null ? [] : ['--notice', notice])]
  const script = path.join(APP_ROOT, 'dist/main/headless.js')
  runProgram(process.execPath, [...LONG_RUNNING_NODE_FLAGS, script, ...flags], {
    cwd: process.cwd(),
    onError: (error) => {
      process.stderr.write(`loupe: The app could not be started: ${error.message}\n`)
      process.exit(1)
    },
  })
}
