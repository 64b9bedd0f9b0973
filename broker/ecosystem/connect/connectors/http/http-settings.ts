/** The settings that the HTTP source and sink share. */
import { ConfigError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import { type Config, type SettingDefinition, type Settings, withPrefix } from '../../settings.ts'
import { openHttpService, toEndpoint } from '../../system/http-service.ts'

/** These say that the body is wrong. Any other failure would hit every record, so it stops the task. */
export const RECORD_STATUSES = [400, 409, 413, 414, 422]

/** The definitions. */
export const HTTP_SETTINGS: readonly SettingDefinition[] = [
  { name: 'http.url', required: true, doc: 'The URL. Each setting http.header.NAME adds a header.' },
  { name: 'http.user', doc: 'The user for basic authentication.' },
  { name: 'http.password', type: 'PASSWORD', doc: 'The password of that user.' },
  { name: 'http.token', type: 'PASSWORD', importance: 'MEDIUM', doc: 'A bearer token.' },
]

/** `query` is added to the URL. @throws ConfigError. */
export function openHttpServer(settings: Settings, context: PluginContext, query: Config = {}) {
  const endpoint = toEndpoint(
    'http.url',
    settings.text('http.url'),
    settings.text('http.user'),
    settings.text('http.password'),
  )
  const token = settings.text('http.token')
  const headers = withPrefix(settings.config, 'http.header.')
  for (const [name, value] of Object.entries(headers))
    if (!/^[\w-]+$/.test(name) || !/^[\t -~]*$/.test(value))
      throw new ConfigError(
        `http.header.${name}`,
        `The header ${name} has characters that HTTP does not allow.`,
      )
  const url = new URL(endpoint.url)
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value)
  const authorization = token === '' ? endpoint.authorization : `Bearer ${token}`
  return {
    server: openHttpService({ name: 'The server' }, { url: url.href, authorization }, context),
    headers,
  }
}
