/** Turns records into the requests of Confluent's HTTP sink, as its documentation describes them. */

import { z } from 'zod'
import { DataError, formatJavaText, writeReadableJson } from '../../../../data/serde/index.ts'
import { basicAuthorization } from '../../../../system/index.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import { type PluginContext, type SinkRecord } from '../../plugin.ts'
import { type Settings } from '../../settings.ts'
import { openHttpService, readProxy, toEndpoint } from '../../system/http-service.ts'
import { requireField, requireFields, TAKE_DEFAULT } from '../../transforms/transform-parts.ts'

/** Records with the same `method`, `path` and `frame` can share a request. */
export interface RequestPart {
  readonly record: SinkRecord
  readonly method: string
  readonly path: string
  /** The texts before and after the values. */
  readonly frame: readonly string[]
  readonly text: string
}

/** `toPart` returns null for a record that is left out, and throws DataError. @throws ConfigError. */
export function readRequestFormat(settings: Settings) {
  const [, origin = '', template = ''] =
    /^(\w+:\/\/[^/?]*)(?![^/?])\/?(.*)$/.exec(settings.text('http.api.url')) ?? []
  if (origin.includes('${'))
    throw new UnsupportedError(
      'http.api.url',
      'Loupe does not support placeholders in the host of http.api.url.',
    )
  const isBasic = settings.text('auth.type') === 'BASIC'
  const endpoint = toEndpoint(
    'http.api.url',
    origin,
    isBasic ? settings.text('connection.user') : '',
    settings.text('connection.password'),
  )
  const isJson = settings.text('request.body.format') === 'json'
  const isArray = isJson && (settings.flag('batch.json.as.array') || settings.number('batch.max.size') > 1)
  const split = (name: string, separator: string) =>
    settings.text(name) === '' ? [] : settings.text(name).split(settings.text(separator))
  const headers = split('headers', 'header.separator').map((line) => {
    const [, name, value = ''] = /^\s*([\w-]+)\s*:([\t -~]*)$/.exec(line) ?? []
    if (name === undefined) throw new ConfigError('headers', 'Each header must have the form NAME:VALUE.')
    return [name.toLowerCase(), value.trim()] as const
  })
  const patterns = split('regex.patterns', 'regex.separator').map((source) =>
    settings.regex('regex.patterns', source),
  )
  const replacements = split('regex.replacements', 'regex.separator')
  const toPart = (record: SinkRecord): RequestPart | null => {
    const { schema, value } = record.value
    const onNull = settings.text('behavior.on.null.values')
    if (value === null && onNull === 'fail')
      throw new DataError('The record is a tombstone. Set behavior.on.null.values to ignore or delete.')
    if (value === null && onNull !== 'delete') return null
    const path = template.replace(/\$\{([^}]{1,1000})\}/g, (_, name: string) =>
      encodeURIComponent(readPlaceholder(record, name)),
    )
    if (/(^|\/)\.\.?($|[/?])/.test(path))
      throw new DataError('The record would put . or .. into the path of the URL.')
    const fill = (text: string, escape = (part: string) => part) =>
      text.replace(/\$\{(key|topic)\}/g, (_, name: string) => escape(readPlaceholder(record, name)))
    const plainText = isJson ? writeReadableJson(schema, value) : formatJavaText(schema, value)
    return {
      record,
      path,
      method: value === null ? 'DELETE' : settings.text('request.method'),
      frame: [
        settings.text('batch.prefix') || (isArray ? '[' : ''),
        settings.text('batch.suffix') || (isArray ? ']' : ''),
      ].map((text) => fill(text)),
      text: patterns.reduce(
        (text, pattern, index) =>
          pattern.replaceAll(
            text,
            fill(replacements[index] ?? '', (part) => part.replace(/[\\$]/g, '\\$&')),
          ),
        plainText,
      ),
    }
  }
  return {
    endpoint: { ...endpoint, proxy: proxyOf(settings) },
    toPart,
    headers: {
      'content-type': isJson ? 'application/json' : 'text/plain; charset=utf-8',
      ...Object.fromEntries(headers),
    },
  }
}

/** Returns the function that gets a new bearer token, or null without OAuth. @throws ConfigError. */
export function openTokenSource(settings: Settings, context: PluginContext): (() => Promise<string>) | null {
  if (settings.text('auth.type') !== 'OAUTH2') return null
  const { url } = toEndpoint('oauth2.token.url', settings.text('oauth2.token.url'))
  const client = {
    client_id: settings.text('oauth2.client.id'),
    client_secret: settings.text('oauth2.client.secret'),
  }
  const isInHeader = settings.text('oauth2.client.auth.mode') === 'header'
  const server = openHttpService(
    { name: 'The token server' },
    {
      url,
      proxy: proxyOf(settings),
      authorization: isInHeader ? basicAuthorization(client.client_id, client.client_secret) : null,
    },
    context,
  )
  const scope = settings.text('oauth2.client.scope')
  const body = String(
    new URLSearchParams({
      grant_type: 'client_credentials',
      ...(scope && { scope }),
      ...(isInHeader ? {} : client),
    }),
  )
  const property = settings.text('oauth2.token.property')
  const headers = { 'content-type': 'application/x-www-form-urlencoded' }
  return async () =>
    (await server.request(z.object({ [property]: z.string() }), { body, headers, isRepeatable: true }))[
      property
    ] ?? ''
}

function readPlaceholder(record: SinkRecord, name: string): string {
  if (name === 'topic') return record.topic
  const { schema, value } =
    name === 'key'
      ? record.key
      : name
          .split('.')
          .reduce((data, field) => requireField(requireFields(data), field, TAKE_DEFAULT), record.value)
  if (value === null) throw new DataError(`The record has no value for \${${name}}.`)
  return formatJavaText(schema, value)
}

function proxyOf(settings: Settings) {
  const host = settings.text('http.proxy.host')
  return readProxy(settings, {
    prefix: 'http.proxy',
    url: host && `http://${host}:${settings.text('http.proxy.port')}`,
  })
}
