/** Finds the Electron runtime, and downloads it if only its npm package is installed. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { APP_ROOT } from '../platform/app-root.ts'

/** The version that Loupe is built for. A project that installs Loupe can contain an older one. */
export const MIN_ELECTRON_MAJOR = 46

const DOWNLOAD_TIMEOUT_MS = 15 * 60_000

/** Electron's installer prints only "fetch failed". This module runs before it, and prints the cause. */
const PRINT_NETWORK_ERRORS = `
  import { subscribe } from 'node:diagnostics_channel'
  subscribe('undici:request:error', ({ request, error }) => {
    process.stderr.write(request.origin + ': ' + (error.message || error.code) + '\\n')
  })`

export type ElectronLookup =
  { readonly executable: string } | { readonly executable: null; readonly problem: string }

/** Looks in ELECTRON_OVERRIDE_DIST_PATH, and otherwise in the `electron` package. */
export function findElectron(): ElectronLookup {
  const overrideFolder = process.env['ELECTRON_OVERRIDE_DIST_PATH']
  if (overrideFolder) return findExecutable(overrideFolder)
  const electronPackage = findElectronPackage()
  if (electronPackage === null) return { executable: null, problem: 'Electron is not installed.' }
  const { folder, version } = electronPackage
  if (Number.parseInt(version, 10) < MIN_ELECTRON_MAJOR)
    return { executable: null, problem: `Electron ${version} is too old; Loupe needs ${MIN_ELECTRON_MAJOR}.` }
  const lookup = findExecutable(path.join(folder, 'dist'))
  return lookup.executable === null ? download(folder) : lookup
}

function findExecutable(folder: string): ElectronLookup {
  const executable = ['electron', 'electron.exe', 'Electron.app/Contents/MacOS/Electron']
    .map((name) => path.join(folder, name))
    .find((file) => fs.existsSync(file))
  return executable === undefined
    ? { executable: null, problem: `There is no Electron in ${folder}.` }
    : { executable }
}

function findElectronPackage(): { readonly folder: string; readonly version: string } | null {
  const require = createRequire(path.join(APP_ROOT, 'package.json'))
  try {
    const file = require.resolve('electron/package.json')
    return { folder: path.dirname(file), version: String(require(file).version) }
  } catch {
    return null // Electron is not a dependency of the installed package
  }
}

function download(packageFolder: string): ElectronLookup {
  process.stderr.write('loupe: Fetching Electron (once; about 110 MB)…\n')
  const preload = `data:text/javascript,${encodeURIComponent(PRINT_NETWORK_ERRORS)}`
  const { status, stderr, error } = spawnSync(
    process.execPath,
    ['--import', preload, path.join(packageFolder, 'install.js')],
    { env: downloadEnvironment(process.env), encoding: 'utf8', timeout: DOWNLOAD_TIMEOUT_MS },
  )
  if (status === 0) return findExecutable(path.join(packageFolder, 'dist'))
  const lines = (error?.message ?? stderr).split(/\r?\n/).filter((line) => /^\S/.test(line))
  const reason = [...new Set(lines)].join('; ')
  return {
    executable: null,
    problem: `Electron could not be downloaded (${reason}). Behind a proxy, set HTTPS_PROXY; ELECTRON_MIRROR selects a mirror.`,
  }
}

/** Electron's installer uses a proxy only on request, and does not know npm's settings. */
function downloadEnvironment(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const read = (name: string) => env[name] || env[name.toUpperCase()] || undefined
  const httpProxy = read('http_proxy') ?? read('npm_config_proxy')
  return {
    ...env,
    ELECTRON_GET_USE_PROXY: 'true',
    http_proxy: httpProxy,
    https_proxy: read('https_proxy') ?? read('npm_config_https_proxy') ?? httpProxy,
    no_proxy: read('no_proxy') ?? read('npm_config_noproxy'),
    NODE_EXTRA_CA_CERTS: env['NODE_EXTRA_CA_CERTS'] ?? read('npm_config_cafile'),
  }
}
