/** Reads the signing credentials and the update feed from the environment. `docs/internals/packaging.md` lists the variables. */
import fs from 'node:fs'
import path from 'node:path'
import type { ForgePackagerOptions } from '@electron-forge/shared-types'

type Environment = Readonly<Record<string, string | undefined>>

/** An incomplete or unsafe setting. The message names the variable. */
export class ReleaseSettingError extends Error {}

/** V8 needs the second one on Intel, and Node loads the addons of Loupe. Signing drops the entitlements that Node had. */
const NODE_ENTITLEMENTS = ['allow-jit', 'allow-unsigned-executable-memory', 'disable-library-validation'].map(
  (name) => `com.apple.security.cs.${name}`,
)

/**
 * Returns Forge's options for signing and notarising. Without credentials, a Mac app is signed ad hoc: the packager changes
 * `Info.plist`, and macOS calls an app whose signature no longer matches damaged.
 */
export function readSigningOptions(
  env: Environment,
  platform: NodeJS.Platform,
): Pick<ForgePackagerOptions, 'osxSign' | 'osxNotarize' | 'windowsSign'> {
  const identity = env['APPLE_SIGNING_IDENTITY']
  const apple = readTogether(env, {
    appleId: 'APPLE_ID',
    appleIdPassword: 'APPLE_APP_SPECIFIC_PASSWORD',
    teamId: 'APPLE_TEAM_ID',
  })
  if (apple !== null && !identity)
    throw new ReleaseSettingError('Apple notarises only signed apps. Set APPLE_SIGNING_IDENTITY.')
  const windows = readWindowsCertificate(env)
  // By default, the packager ignores a failure to sign.
  const strict = { continueOnError: false }
  const osxSign = identity
    ? {
        identity,
        optionsForFile: (file: string) =>
          path.basename(file) === 'node' ? { entitlements: NODE_ENTITLEMENTS } : {},
      }
    : // The hardened runtime would refuse the app's own libraries, because an ad hoc signature names no team.
      {
        identity: '-',
        identityValidation: false,
        optionsForFile: () => ({ hardenedRuntime: false, timestamp: 'none' }),
      }
  const windowsSign =
    windows !== null && 'certificateSha1' in windows
      ? { signWithParams: ['/sha1', windows.certificateSha1] }
      : windows
  return {
    ...(identity || platform === 'darwin' ? { osxSign: { ...osxSign, ...strict } } : {}),
    ...(apple === null ? {} : { osxNotarize: apple }),
    ...(windowsSign === null ? {} : { windowsSign: { ...windowsSign, ...strict } }),
  }
}

/** A certificate in a hardware token or a cloud service has no file. Windows' store lists it by its thumbprint. */
export function readWindowsCertificate(env: Environment) {
  const certificateSha1 = env['WINDOWS_CERTIFICATE_SHA1']
  if (certificateSha1) return { certificateSha1 }
  return readTogether(env, {
    certificateFile: 'WINDOWS_CERTIFICATE_FILE',
    certificatePassword: 'WINDOWS_CERTIFICATE_PASSWORD',
  })
}

/** Returns the feed in the format of electron-builder and electron-updater, or null if none is configured. */
export function readUpdateFeed(env: Environment) {
  const url = env['LOUPE_UPDATE_URL']
  if (!url) return null
  const parsedUrl = URL.parse(url)
  if (parsedUrl?.protocol !== 'https:' && parsedUrl?.hostname !== '127.0.0.1')
    throw new ReleaseSettingError(`LOUPE_UPDATE_URL must be an https address, not "${url}".`)
  // GitHub's and S3's servers do not support requests for several ranges.
  return { provider: 'generic', url, useMultipleRangeRequest: false } as const
}

/** Writes the file that turns the update check on, if a feed is configured. JSON is valid YAML. */
export function writeUpdateFeed(resourcesFolder: string, env: Environment): void {
  const feed = readUpdateFeed(env)
  if (feed === null) return
  // With a publisher's name, Windows installs only updates that this publisher has signed.
  const publisherName = env['WINDOWS_PUBLISHER_NAME'] || undefined
  const settings = { ...feed, updaterCacheDirName: 'loupe-updater', publisherName }
  fs.writeFileSync(path.join(resourcesFolder, 'app-update.yml'), JSON.stringify(settings))
}

/** Returns the values of the variables, or null if none of them is set. */
function readTogether<Key extends string>(
  env: Environment,
  variables: Readonly<Record<Key, string>>,
): Record<Key, string> | null {
  const entries = Object.entries<string>(variables)
  const missingNames = entries.map(([, name]) => name).filter((name) => !env[name])
  if (missingNames.length === entries.length) return null
  if (missingNames.length > 0)
    throw new ReleaseSettingError(`The credentials are incomplete. Set ${missingNames.join(' and ')}.`)
  // Every key of `variables` has a value here.
  return Object.fromEntries(entries.map(([key, name]) => [key, env[name]])) as Record<Key, string>
}
