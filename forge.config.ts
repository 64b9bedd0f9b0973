import fs from 'node:fs'
import path from 'node:path'
import { FuseV1Options, FuseVersion } from '@electron/fuses'
import { FusesPlugin } from '@electron-forge/plugin-fuses'
import type { ForgeConfig } from '@electron-forge/shared-types'
import { z } from 'zod'
import { APP_ID } from './electron/platform/app-id.ts'
import { externalPackages } from './scripts/entries.ts'
import { ICON_FOLDER, LINUX_NAME } from './scripts/packaging/app-layout.ts'
import { readSigningOptions, writeUpdateFeed } from './scripts/packaging/release-settings.ts'

const root = import.meta.dirname

const DependencyMap = z.record(z.string(), z.string()).optional()
const PackageJson = z.object({ dependencies: DependencyMap, optionalDependencies: DependencyMap })

/**
 * True if the file belongs in the packaged app. The app contains the bundles, the unbundled packages, the icons, and a
 * few files such as package.json.
 */
function isPackagedFile(file: string): boolean {
  if (file === '') return true
  const packagedPaths = [
    '/dist',
    '/package.json',
    '/CHANGELOG.md',
    '/LICENSE',
    '/resources/icons/256x256.png',
    '/node_modules',
  ]
  if (
    !packagedPaths.some((name) => file === name || file.startsWith(`${name}/`) || name.startsWith(`${file}/`))
  )
    return false
  if (!file.startsWith('/node_modules/')) return !file.endsWith('.map') && !file.startsWith('/dist/types')
  return listUnbundledPackages().some(
    (name) =>
      file === `/node_modules/${name}` ||
      file.startsWith(`/node_modules/${name}/`) ||
      `/node_modules/${name}`.startsWith(`${file}/`),
  )
}

/**
 * Returns the packages that are not bundled, including their dependencies and native binaries. `electron` is excluded,
 * because it is the runtime.
 */
function listUnbundledPackages(): string[] {
  const packageNames = new Set<string>()
  const addWithDependencies = (name: string) => {
    const file = path.join(root, 'node_modules', name, 'package.json')
    if (packageNames.has(name) || !fs.existsSync(file)) return // Skip packages for other platforms, which are not installed.
    packageNames.add(name)
    const { dependencies = {}, optionalDependencies = {} } = PackageJson.parse(
      JSON.parse(fs.readFileSync(file, 'utf8')),
    )
    for (const dependency of Object.keys({ ...dependencies, ...optionalDependencies }))
      addWithDependencies(dependency)
  }
  for (const name of externalPackages) if (name !== 'electron') addWithDependencies(name)
  return [...packageNames]
}

const config: ForgeConfig = {
  packagerConfig: {
    name: 'Loupe',
    executableName: process.platform === 'linux' ? LINUX_NAME : 'Loupe',
    appBundleId: APP_ID,
    appCategoryType: 'public.app-category.developer-tools',
    icon: path.join(ICON_FOLDER, 'icon'),
    asar: { unpack: '**/{*.node,*.so,*.so.*,*.dylib,*.dll}' },
    ignore: (file: string) => !isPackagedFile(file),
    prune: false,
    // On machines that cannot download Electron, set ELECTRON_ZIP_DIR to a folder that contains the Electron zip file.
    ...(process.env['ELECTRON_ZIP_DIR'] ? { electronZipDir: process.env['ELECTRON_ZIP_DIR'] } : {}),
    ...readSigningOptions(process.env),
  },
  rebuildConfig: { onlyModules: [] },
  hooks: {
    packageAfterCopy: async (_config, appFolder) => writeUpdateFeed(path.dirname(appFolder), process.env),
  },
  plugins: [
    // The app can read secrets from the keychain, so other programs must not run their code in it. `file:` keeps its
    // privileges, because the UI loads modules and workers from it.
    new FusesPlugin({
      version: FuseVersion.V1,
      [FuseV1Options.RunAsNode]: false,
      [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: false,
      [FuseV1Options.EnableNodeCliInspectArguments]: false,
      [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: true,
      [FuseV1Options.OnlyLoadAppFromAsar]: true,
    }),
  ],
}

export default config
