/**
 * Finds the programs that tests need. If Chromium, kcat or Xvfb is missing and this process runs as root on Debian, the
 * `find…` functions try to install it. If a program is not available, the result contains the reason.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { chromium } from 'playwright'

export type ToolLookup =
  { readonly path: string; readonly reason?: undefined } | { readonly path: null; readonly reason: string }

/** Lets Chromium run as root, and disables its background network requests. */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
] as const

/** Debian packages that Electron needs at run time, a virtual display, and `zip` for `npm run package`. */
const ELECTRON_PACKAGES = [
  'xvfb',
  'zip',
  'xauth',
  'libgtk-3-0',
  'libnss3',
  'libasound2',
  'libgbm1',
  'libxss1',
  'libatk-bridge2.0-0',
  'libcups2',
  'libdrm2',
  'libxkbcommon0',
] as const

/**
 * Debian packages of Chromium, in order of preference. Each package installs a command of the same name. The headless
 * shell has no browser UI, so it uses less CPU time. Some releases do not include it.
 */
const CHROMIUM_PACKAGES = ['chromium-headless-shell', 'chromium'] as const

/** Returns Playwright's Chromium or a system-wide Chromium. If neither exists, tries to install a Debian package. */
export function findChromium(): ToolLookup {
  const playwrightChromium = chromium.executablePath()
  const executable = [
    playwrightChromium,
    ...[...CHROMIUM_PACKAGES, 'chromium-browser', 'google-chrome'].flatMap(
      (name) => findExecutable(name) ?? [],
    ),
  ].find((file) => fs.existsSync(file))
  if (executable !== undefined) return { path: executable }
  for (const name of CHROMIUM_PACKAGES) {
    if (installDebianPackages([name]))
      return lookUpTool(name, `Debian’s ${name} was installed but is not on the PATH`)
  }
  return {
    path: null,
    reason: 'Chromium was not found, and could not be installed',
  }
}

export function findKcat(): ToolLookup {
  const executable = findExecutable('kcat')
  if (executable !== null) return { path: executable }
  if (installDebianPackages(['kcat']))
    return lookUpTool('kcat', 'Debian’s kcat was installed but is not on the PATH')
  return {
    path: null,
    reason: 'kcat is not installed, and could not be installed (automatic installation needs root on Debian)',
  }
}

/**
 * Returns the folder of the Electron runtime: ELECTRON_OVERRIDE_DIST_PATH if it is set, and otherwise the downloaded
 * runtime. If there is no display, also returns the path of Xvfb.
 */
export function findElectronRuntime():
  | (ToolLookup & { readonly xvfbPath: string })
  | { readonly path: null; readonly reason: string } {
  const folder =
    process.env['ELECTRON_OVERRIDE_DIST_PATH'] ??
    path.resolve(import.meta.dirname, '../../node_modules/electron/dist')
  if (!['electron', 'electron.exe', 'Electron.app'].some((name) => fs.existsSync(path.join(folder, name)))) {
    return {
      path: null,
      reason:
        'there is no Electron runtime: ELECTRON_OVERRIDE_DIST_PATH is not set, and no runtime was downloaded',
    }
  }
  if (process.platform !== 'linux' || process.env['DISPLAY']) return { path: folder, xvfbPath: '' }
  // A machine can have Xvfb without the libraries of Electron.
  const { stdout: libraries } = spawnSync('ldd', [path.join(folder, 'electron')], { encoding: 'utf8' })
  if (libraries?.includes('not found') || ['Xvfb', 'zip'].some((name) => findExecutable(name) === null))
    installDebianPackages(ELECTRON_PACKAGES)
  if (findExecutable('Xvfb') === null) {
    return { path: null, reason: 'there is no display, and Xvfb could not be installed' }
  }
  return { path: folder, xvfbPath: findExecutable('Xvfb') ?? '' }
}

function lookUpTool(name: string, reason: string): ToolLookup {
  const executable = findExecutable(name)
  return executable === null ? { path: null, reason } : { path: executable }
}

export function findExecutable(name: string): string | null {
  const result = spawnSync(process.platform === 'win32' ? 'where' : 'which', [name], { encoding: 'utf8' })
  const firstMatch = result.stdout?.split(/\r?\n/)[0] ?? ''
  return result.status === 0 && firstMatch !== '' ? firstMatch : null
}

function installDebianPackages(packages: readonly string[]): boolean {
  if (process.getuid?.() !== 0 || findExecutable('apt-get') === null) return false
  process.stdout.write(`Installing ${packages.join(', ')} (Debian)…\n`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const runAptGet = (...args: string[]) => spawnSync('apt-get', args, { stdio: 'ignore', env }).status === 0
  return runAptGet('update') && runAptGet('install', '-y', '--no-install-recommends', ...packages)
}
