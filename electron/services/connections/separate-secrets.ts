import { unescape } from 'node:querystring'
import { splitUrls } from '#broker/model'
import type { ConnectionInput } from '#contract/app/connections'
import { AppError } from '#contract/errors'

type Settings = Pick<ConnectionInput, 'schemaRegistry' | 'security' | 'secrets'>

/**
 * Moves passwords that are embedded in URLs into `secrets`, so that they are not saved in plain text with the
 * connection. @throws AppError with code `invalid-input`.
 */
export function separateSecrets<Input extends Settings>(input: Input): Input {
  const security = { ...input.security }
  const secrets = { ...input.secrets }
  const registryUrls = input.schemaRegistry === null ? [] : splitUrls(input.schemaRegistry)
  const [registry, ...otherLogins] = registryUrls.flatMap((url) => extractCredentials(url) ?? [])
  if (
    otherLogins.some(
      ({ username, password }) => username !== registry?.username || password !== registry.password,
    )
  )
    throw new AppError(
      'invalid-input',
      'The schema registry URLs contain different credentials. Loupe uses the same credentials for all of them.',
    )
  if (registry !== undefined) {
    security.registryUsername = registry.username
    secrets.registryPassword = registry.password
  }
  const proxy = extractCredentials(security.proxy)
  if (proxy !== null) {
    security.proxy = proxy.url.replace('//', `//${encodeURIComponent(proxy.username)}@`)
    secrets.proxyPassword = proxy.password
  }
  const tokenEndpoint = extractCredentials(security.tokenUrl)
  if (tokenEndpoint !== null) {
    security.tokenUrl = tokenEndpoint.url
    security.username = tokenEndpoint.username
    secrets.password = tokenEndpoint.password
  }
  const schemaRegistry = registryUrls.map((url) => extractCredentials(url)?.url ?? url).join(',') || null
  return { ...input, schemaRegistry, security, secrets }
}

/** Splits `scheme://user:password@host` into URL and credentials. Returns null if the URL has no password. */
function extractCredentials(url: string) {
  const match = /^(\w+:\/\/)([^:/]*):([^/]*)@([^/@]*(?:\/.*)?)$/.exec(url)
  if (match === null) return null
  const [, scheme = '', username = '', password = '', rest = ''] = match
  return { url: scheme + rest, username: unescape(username), password: unescape(password) }
}
