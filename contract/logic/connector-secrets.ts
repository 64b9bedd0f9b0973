/** Finds the passwords in the config of a connector. */
type Config = Readonly<Record<string, string>>

/** Stands for a password that the worker has. It is never saved. */
export const CONNECTOR_MASK = '••••••••'

/** Refers to a password in the app's secret store. */
export const STORED_SECRET = /\$\{loupe:([^}:]+)\}/g

const SECRET_SETTING =
  /(password|passwd|passphrase|secret|token|credentials?(\.json)?|user\.info|jaas\.config|keyfile|authorization|(secret|secret.?access|private|api|account|keystore).?key)$/i
/** In the user part of a URL, in a URL parameter or JAAS option, and in an HTTP header. */
const EMBEDDED_SECRET =
  /(?<=:\/\/[^\s/:@]{0,200}:)[^\s/]+(?=@)|(?<=[?&;](?:password|pwd|token|access_token|api_?key)=)[^&;\s]+|(?<=\b(?:authorization|x-api-key) ?: ?(?:(?:basic|bearer) )?)(?!basic |bearer )[^\s,|"]+/gi
const REFERENCE = /\$\{[\w-]+:[^}]*\}/

/** True if the whole value of this setting is a password. */
export function isSecretSetting(name: string): boolean {
  return SECRET_SETTING.test(name)
}

/** Replaces each password that stands in the config as plain text. References and masks stay. */
export function replaceSecrets(
  config: Config,
  replace: (secret: string, setting: string) => string,
): Record<string, string> {
  const entries = Object.entries(config).map(([name, value]) => {
    const replaceOne = (text: string) =>
      /^(true|false|)$/.test(text) || text.includes(CONNECTOR_MASK) || REFERENCE.test(text)
        ? text
        : replace(text, name)
    return [name, isSecretSetting(name) ? replaceOne(value) : value.replace(EMBEDDED_SECRET, replaceOne)]
  })
  return Object.fromEntries(entries)
}

/** Returns the config without its passwords. */
export function maskSecrets(config: Config): Record<string, string> {
  return replaceSecrets(config, () => CONNECTOR_MASK)
}

/** Returns the passwords that stand in the config as plain text. */
export function listSecrets(config: Config): string[] {
  const secrets: string[] = []
  replaceSecrets(config, (secret) => String(secrets.push(secret)))
  return secrets
}

/** Returns the names of the settings that differ. */
export function listChangedSettings(before: Config, after: Config): string[] {
  return Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name])
}
