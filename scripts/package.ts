/**
 * `npm run package`: Forge writes the app for this machine to `out/`. With `--installers`, electron-builder then makes
 * the installers from that folder. Forge downloads Electron, unless ELECTRON_OVERRIDE_DIST_PATH names a runtime.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import packageJson from '../package.json' with { type: 'json' }
import { APP_FOLDER, INSTALLER_FOLDER, OUTPUT_FOLDER } from './packaging/app-layout.ts'
import { readInstallerOptions } from './packaging/installers.ts'
import { ReleaseSettingError, readSigningOptions } from './packaging/release-settings.ts'
import { root, runStep } from './steps.ts'

async function main(): Promise<void> {
  const { values } = parseArgs({ options: { installers: { type: 'boolean' } } })
  // Both calls report a wrong setting before the long work starts.
  readSigningOptions(process.env, process.platform)
  const installerOptions = readInstallerOptions(process.env, INSTALLER_FOLDER)
  fs.rmSync(OUTPUT_FOLDER, { recursive: true, force: true })
  if (!(await packageApp())) process.exit(1)
  process.stdout.write(`loupe: the app is in ${path.relative(root, APP_FOLDER)}\n`)
  if (!values.installers) return
  const { build } = await import('electron-builder')
  await build(installerOptions)
  process.stdout.write(`loupe: the installers are in ${path.relative(root, INSTALLER_FOLDER)}\n`)
  // electron-builder listens on the IPC channel to the bootstrap script, which would keep this process alive.
  process.channel?.unref()
}

async function packageApp(): Promise<boolean> {
  const runtimeFolder = process.env['ELECTRON_OVERRIDE_DIST_PATH']
  const zipFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-electron-'))
  try {
    if (runtimeFolder) zipRuntime(runtimeFolder, zipFolder)
    const env = { ELECTRON_GET_USE_PROXY: 'true', ...(runtimeFolder ? { ELECTRON_ZIP_DIR: zipFolder } : {}) }
    const { isOk } = await runStep('package', ['electron-forge', 'package'], env)
    // Forge leaves the folder readable only by its owner, and the installers would keep that mode.
    if (isOk) fs.chmodSync(APP_FOLDER, 0o755)
    return isOk
  } finally {
    fs.rmSync(zipFolder, { recursive: true })
  }
}

/** Forge reads a runtime only from a zip file that is named after the Electron version in package.json. */
function zipRuntime(runtimeFolder: string, zipFolder: string): void {
  const name = `electron-v${packageJson.devDependencies.electron}-${process.platform}-${process.arch}.zip`
  const { status } = spawnSync('zip', ['-qry0', path.join(zipFolder, name), '.'], { cwd: runtimeFolder })
  if (status !== 0)
    throw new ReleaseSettingError('ELECTRON_OVERRIDE_DIST_PATH needs the program zip, and a readable folder.')
}

try {
  await main()
} catch (error) {
  if (!(error instanceof ReleaseSettingError)) throw error
  process.stderr.write(`loupe: ${error.message}\n`)
  process.exitCode = 1
}
