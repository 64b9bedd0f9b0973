/**
 * Finds the programs that tests need. On Debian, it installs missing programs if it runs as root. Otherwise, it
 * returns the reason why a program is missing.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { chromium } from 'playwright'

export type Tool =
  | { readonly path: string; readonly reason?: undefined }
  | { readonly path: null; readonly reason: string }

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

/** Debian packages that Electron needs at run time, and a virtual display. */
const ELECTRON_PACKAGES = [
  'xvfb',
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

/** Returns the Chromium of Playwright or of the system, or installs Debian's package. */
export function findChromium(): Tool {
  const playwrightChromium = chromium.executablePath()
  const executable = [
    playwrightChromium,
    ...['chromium', 'chromium-browser', 'google-chrome'].flatMap((name) => findExecutable(name) ?? []),
  ].find((file) => fs.existsSync(file))
  if (executable !== undefined) return { path: executable }
  if (installDebian(['chromium']))
    return toolOrReason('chromium', 'Debian’s chromium was installed but is not on the PATH')
  return {
    path: null,
    reason: 'Playwright and the system have no Chromium, and it could not be installed',
  }
}

export function findKcat(): Tool {
  const executable = findExecutable('kcat')
  if (executable !== null) return { path: executable }
  if (installDebian(['kcat']))
    return toolOrReason('kcat', 'Debian’s kcat was installed but is not on the PATH')
  return {
    path: null,
    reason: 'kcat is not installed, and could not be installed (Debian’s package, as root)',
  }
}

/**
 * Returns the Electron runtime of ELECTRON_OVERRIDE_DIST_PATH or the downloaded runtime. If there is no display, also
 * returns the path of Xvfb.
 */
export function findElectronRuntime():
  | (Tool & { readonly display: string })
  | { readonly path: null; readonly reason: string } {
  const folder =
    process.env['ELECTRON_OVERRIDE_DIST_PATH'] ??
    path.resolve(import.meta.dirname, '../node_modules/electron/dist')
  if (!['electron', 'electron.exe', 'Electron.app'].some((name) => fs.existsSync(path.join(folder, name)))) {
    return {
      path: null,
      reason:
        'there is no Electron runtime: ELECTRON_OVERRIDE_DIST_PATH is not set, and no runtime was downloaded',
    }
  }
  if (process.platform !== 'linux' || process.env['DISPLAY']) return { path: folder, display: '' }
  if (findExecutable('Xvfb') === null && !installDebian(ELECTRON_PACKAGES)) {
    return { path: null, reason: 'there is no display, and Xvfb could not be installed' }
  }
  return { path: folder, display: findExecutable('Xvfb') ?? '' }
}

function toolOrReason(name: string, reason: string): Tool {
  const executable = findExecutable(name)
  return executable === null ? { path: null, reason } : { path: executable }
}

function findExecutable(name: string): string | null {
  const result = spawnSync(process.platform === 'win32' ? 'where' : 'which', [name], { encoding: 'utf8' })
  const first = result.stdout?.split(/\r?\n/)[0] ?? ''
  return result.status === 0 && first !== '' ? first : null
}

function installDebian(packages: readonly string[]): boolean {
  if (process.getuid?.() !== 0 || findExecutable('apt-get') === null) return false
  process.stdout.write(`Installing ${packages.join(', ')} (Debian)…\n`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const run = (...args: string[]) => spawnSync('apt-get', args, { stdio: 'ignore', env }).status === 0
  return run('update') && run('install', '-y', '--no-install-recommends', ...packages)
}
