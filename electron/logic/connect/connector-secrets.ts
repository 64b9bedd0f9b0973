/** Finds the passwords in the config of a connector. */
import { isSecretSetting, replaceSecretParts } from '#broker/data'

type Config = Readonly<Record<string, string>>

/** Stands for a password that the worker has. It is never saved. */
export const CONNECTOR_MASK = '••••••••'

/** Refers to a password in the app's secret store. */
export const STORED_SECRET = /\$\{loupe:([^}:]+)\}/g

const SERVER_SETTING =
  /(^|[._-])(url|uri|host|hostname|server|endpoint|port|address(es)?|node|proxy|connection.string|contact.?point)s?$/i

/**
 * Replaces each password that stands in the config as plain text. References and masks stay. `passwordSettings` are
 * those that a plugin declares with the type PASSWORD.
 */
export function replaceSecrets(
  config: Config,
  replace: (secret: string, setting: string) => string,
  passwordSettings?: ReadonlySet<string>,
): Record<string, string> {
  const entries = Object.entries(config).map(([name, value]) => {
    const isWhole = isSecretSetting(name) || passwordSettings?.has(name) === true
    return [
      name,
      replaceSecretParts(value, isWhole, (text) =>
        text.includes(CONNECTOR_MASK) ? text : replace(text, name),
      ),
    ]
  })
  return Object.fromEntries(entries)
}

/** Returns the config without its passwords. */
export function maskSecrets(config: Config): Record<string, string> {
  return replaceSecrets(config, () => CONNECTOR_MASK)
}

/** Returns the passwords that stand in the config as plain text. */
export function listSecrets(config: Config, passwordSettings?: ReadonlySet<string>): string[] {
  const secrets: string[] = []
  replaceSecrets(config, (secret) => String(secrets.push(secret)), passwordSettings)
  return secrets
}

/** Returns a text that changes if the password in `setting` would go to another plugin or server. */
export function describeRecipient(config: Config, setting: string): string {
  const converterOf = (name: string) => /^\w+\.converter\./.exec(name)?.[0]
  const servers = Object.entries(maskSecrets(config))
    .filter(
      ([name, value]) =>
        value !== '' &&
        converterOf(name) === converterOf(setting) &&
        (SERVER_SETTING.test(name) || (value.includes('://') && !name.startsWith('transforms.'))),
    )
    .map(([name, value]) => {
      const text = value.replaceAll(/\$\{(loupe:|env:LOUPE_SECRET_)[^}]{0,4096}\}/g, CONNECTOR_MASK).trim()
      const hosts = text.includes('://')
        ? text.match(/\b\w+:\/\/[^/?;\s]*|[?&;](?=\w*(?:host|server|port|proxy))\w*=[^&;]*/gi)
        : null
      return `${name}=${hosts?.join() ?? text}`
    })
  return JSON.stringify([
    config['connector.class']?.trim().replaceAll(/^.*\.|Connector$/g, ''),
    servers.sort(),
  ])
}

/** Returns the config with the settings of a fix. An empty value removes a setting, except the name. */
export function withSettings(config: Config, settings: Config): Record<string, string> {
  return Object.fromEntries(
    Object.entries({ ...config, ...settings }).filter(([name]) => settings[name] !== '' || name === 'name'),
  )
}

/** Returns the names of the settings that differ. */
export function listChangedSettings(before: Config, after: Config): string[] {
  return Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name])
}
