/** Polls a URL for JSON, and writes each item as a record. */
import { createHash } from 'node:crypto'
import { delay } from '../../../../base/index.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../../data/index.ts'
import { ConnectError, NULL_DATA, readSchemalessJson, STRING_SCHEMA } from '../../../../data/serde/index.ts'
import { ConfigError, describeCause } from '../../errors.ts'
import type { SourcePlugin } from '../../plugin.ts'
import { HTTP_SETTINGS, openHttpServer } from './http-settings.ts'

/** The URL is not part of it, because a URL can contain a secret. */
const PARTITION = { source: 'http' }

/** The plugin. */
export const httpSource: SourcePlugin = {
  type: 'source',
  name: 'loupe.connect.HttpSourceConnector',
  config: [
    ...HTTP_SETTINGS,
    { name: 'topic', required: true, doc: 'The topic. Values have no schema, so use JsonConverter.' },
    {
      name: 'poll.interval.ms',
      type: 'INT',
      default: '60000',
      min: 100,
      importance: 'HIGH',
      doc: 'The time between two polls. An unchanged answer is not written again.',
    },
    {
      name: 'items.path',
      importance: 'MEDIUM',
      doc: 'The array of items in the answer, such as data.orders. Default: the whole answer.',
    },
    { name: 'key.path', importance: 'MEDIUM', doc: 'The field of an item that is the key.' },
    {
      name: 'cursor.path',
      importance: 'MEDIUM',
      doc: 'The field of an item that says where to continue. That of the last item is stored.',
    },
    {
      name: 'cursor.parameter',
      importance: 'MEDIUM',
      doc: 'The query parameter that gets the stored cursor.',
    },
  ],
  validate: (settings, context) => {
    openHttpServer(settings, context)
    if ((settings.text('cursor.path') === '') !== (settings.text('cursor.parameter') === ''))
      throw new ConfigError('cursor.parameter', 'Set both cursor.path and cursor.parameter, or neither.')
  },
  async *read(settings, context) {
    let { cursor = null, digest = null } = context.storedOffset(PARTITION) ?? {}
    const textAt = (item: JsonNode | undefined, setting: string) => {
      if (item === undefined || settings.text(setting) === '') return null
      const node = findNode(item, setting, settings.text(setting))
      if (node.kind === 'string' || node.kind === 'number')
        return node.kind === 'string' ? node.value : node.text
      throw new ConfigError(setting, `The field of ${setting} is no string or number.`)
    }
    while (!context.signal.aborted) {
      const query = cursor === null ? {} : { [settings.text('cursor.parameter')]: String(cursor) }
      const { server, headers } = openHttpServer(settings, context, query)
      const { text } = await server.send({
        method: 'GET',
        headers: { accept: 'application/json', ...headers },
      })
      const list = findNode(parseAnswer(text), 'items.path', settings.text('items.path'))
      const items = list.kind === 'array' ? list.items : [list]
      const previous = { cursor, digest }
      digest = createHash('sha256').update(text.slice(list.start, list.end)).digest('base64')
      cursor = textAt(items.at(-1), 'cursor.path') ?? cursor
      const records = (digest === previous.digest ? [] : items).map((item) => {
        const key = textAt(item, 'key.path')
        return {
          topic: settings.text('topic'),
          partition: null,
          timestampMs: null,
          key: key === null ? NULL_DATA : { schema: STRING_SCHEMA, value: key },
          value: { schema: null, value: readSchemalessJson(item) },
          headers: [],
        }
      })
      if (records.length > 0) yield { records, partition: PARTITION, offset: { cursor, digest } }
      if (context.isPreview) return
      if (cursor === previous.cursor)
        await delay(context.clock, settings.number('poll.interval.ms'), context.signal)
    }
  },
}

function parseAnswer(text: string): JsonNode {
  try {
    return parseJsonNode(text.replace(/^\ufeff/, ' '), { allowsDuplicateKeys: true })
  } catch (cause) {
    throw new ConnectError(`The answer of the server is not JSON. ${describeCause(cause)}`, { cause })
  }
}

function findNode(root: JsonNode, setting: string, path: string): JsonNode {
  let node: JsonNode | undefined = root
  for (const name of path === '' ? [] : path.split('.')) node = node && getJsonProperty(node, name)
  if (node === undefined) throw new ConfigError(setting, `The answer of the server has no field ${path}.`)
  return node
}
