import path from 'node:path'
import { FuseV1Options, FuseVersion } from '@electron/fuses'
import { FusesPlugin } from '@electron-forge/plugin-fuses'
import type { ForgeConfig } from '@electron-forge/shared-types'
import { adaptBuild, hasOldElectron } from './e2e/old-runtimes/adapt-build.ts'
import { APP_ID } from './electron/platform/app-id.ts'
import { ICON_FOLDER, LINUX_NAME } from './scripts/packaging/app-layout.ts'
import { LINK_PROTOCOL, MAC_FILE_TYPE } from './scripts/packaging/associations.ts'
import {
  isOnlyForDevelopers,
  listInstalledPaths,
  writeCommandFolder,
} from './scripts/packaging/command-folder.ts'
import { readSigningOptions, writeUpdateFeed } from './scripts/packaging/release-settings.ts'

const installedPaths = listInstalledPaths().map((name) => `/${name}/`)

function isPackagedFile(file: string): boolean {
  return (
    !isOnlyForDevelopers(file) &&
    installedPaths.some((name) => `${file}/`.startsWith(name) || name.startsWith(`${file}/`))
  )
}

const config: ForgeConfig = {
  packagerConfig: {
    name: 'Loupe',
    executableName: process.platform === 'linux' ? LINUX_NAME : 'Loupe',
    appBundleId: APP_ID,
    appCategoryType: 'public.app-category.developer-tools',
    icon: path.join(ICON_FOLDER, 'icon'),
    // electron-builder does not change a packaged app, so macOS gets its associations here.
    protocols: [LINK_PROTOCOL],
    extendInfo: {
      ...MAC_FILE_TYPE,
      // macOS 15 shows this text when it asks whether Loupe may reach a host on the same subnet.
      NSLocalNetworkUsageDescription: 'Loupe connects to the Kafka brokers that you add.',
    },
    asar: { unpack: '**/{*.node,*.so,*.so.*,*.dylib,*.dll}' },
    ignore: (file: string) => !isPackagedFile(file),
    prune: false,
    // The command shares the native libraries that are already outside the archive. The app reads its code from the archive.
    afterAsar: [({ buildPath }) => writeCommandFolder(`${buildPath}.asar.unpacked`)],
    // On machines that cannot download Electron, set ELECTRON_ZIP_DIR to a folder that contains the Electron zip file.
    ...(process.env['ELECTRON_ZIP_DIR'] ? { electronZipDir: process.env['ELECTRON_ZIP_DIR'] } : {}),
    ...readSigningOptions(process.env, process.platform),
  },
  rebuildConfig: { onlyModules: [] },
  hooks: {
    packageAfterCopy: async (_config, appFolder) => {
      writeUpdateFeed(path.dirname(appFolder), process.env)
      if (hasOldElectron()) await adaptBuild(appFolder)
    },
  },
  plugins: [
    // The app can read secrets from the keychain, so other programs must not run their code in it.
    new FusesPlugin({
      version: FuseVersion.V1,
      [FuseV1Options.RunAsNode]: false,
      [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: false,
      [FuseV1Options.EnableNodeCliInspectArguments]: false,
      [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: true,
      [FuseV1Options.OnlyLoadAppFromAsar]: true,
      [FuseV1Options.GrantFileProtocolExtraPrivileges]: false,
    }),
  ],
}

export default config
