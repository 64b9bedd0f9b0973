/**
 * `npm run package`: writes the unpacked app for this machine to `out/`. If ELECTRON_OVERRIDE_DIST_PATH is set,
 * electron-builder uses the Electron runtime at that path. Otherwise, Electron Forge downloads the Electron version
 * that package.json specifies. `npx electron-forge make` creates installers.
 */
import fs from 'node:fs'
import path from 'node:path'
import { root, runStep } from './steps.ts'

const electronRuntimePath = process.env['ELECTRON_OVERRIDE_DIST_PATH']
const outputFolder = path.join(root, 'out')
fs.rmSync(outputFolder, { recursive: true, force: true })
const result =
  electronRuntimePath === undefined
    ? await runStep('package', ['electron-forge', 'package'])
    : await runStep('package', [
        'electron-builder',
        '--dir',
        '--config',
        writeBuilderConfig(electronRuntimePath),
        '--publish',
        'never',
      ])
if (result.isOk)
  process.stdout.write(`loupe: the app is in ${path.relative(root, outputFolder)}${path.sep}\n`)
process.exitCode = result.isOk ? 0 : 1

function writeBuilderConfig(electronDist: string): string {
  const version = fs.readFileSync(path.join(electronDist, 'version'), 'utf8').trim().replace(/^v/, '')
  const file = path.join(root, 'dist', 'builder-config.json')
  const config = {
    appId: 'org.loupe.app',
    productName: 'Loupe',
    electronDist,
    electronVersion: version,
    npmRebuild: false,
    directories: { output: 'out' },
    files: [
      'dist/**',
      '!dist/builder-config.json',
      '!dist/types/**',
      '!**/*.map',
      'package.json',
      'CHANGELOG.md',
      'LICENSE',
      '!node_modules/**',
      'node_modules/@node-rs/**',
      'node_modules/@duckdb/**',
      'node_modules/{lz4-napi,node-forge,snappy}/**',
      'node_modules/@antoniomuso/**',
      'node_modules/@napi-rs/snappy*/**',
    ],
    asarUnpack: ['**/*.{node,so,dylib,dll}'],
    linux: { executableName: 'loupe', category: 'Development' },
  }
  fs.writeFileSync(file, JSON.stringify(config, null, 2))
  return file
}
