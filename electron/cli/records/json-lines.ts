/** The lines of `loupe consume --format json`. Different records give different lines, which `import` reads back. */

import type { WholeRecord } from '#contract/kafka/messages'
import { recordAsJson, type TextPayload, withJsonTopic } from '#logic/records/record-text'
import { findOriginal, listSchemaIds } from '../../engines/copy/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { ClusterContext } from '../read-cluster.ts'

type WholePayload = WholeRecord['key']

interface CarriedSchema {
  readonly topic: string
  readonly id: ReturnType<typeof listSchemaIds>[number]
}

const MAX_PARALLEL_SCHEMAS = 64

/** The records must come from a read with `includesBytes`. */
export function createJsonFormatter({ client, connectionId, options }: ClusterContext, onlyTopic: string) {
  const carriedIds = new Set<string>()
  return async (records: readonly WholeRecord[]): Promise<string> => {
    const entries = records.map((record) => {
      const { topic = onlyTopic, key, value, headers } = record
      const original = findOriginal(
        record,
        {
          key: sourceOf(key),
          value: sourceOf(value),
          headers: headers.map((header) => sourceOf(header.value).bytes),
        },
        { format: 'ndjson', csvForm: 'raw' },
      )
      const newSchemas: CarriedSchema[] = []
      for (const id of original === null ? [] : listSchemaIds(original)) {
        if (!carriedIds.has(`${topic}/${id}`)) newSchemas.push({ topic, id })
        carriedIds.add(`${topic}/${id}`)
      }
      return { record, original, newSchemas }
    })
    const loadedSchemas = await inParallel(
      entries.flatMap(({ newSchemas }) => newSchemas),
      MAX_PARALLEL_SCHEMAS,
      async ({ topic, id }) => ({
        id,
        schema: await client.copy.schema({ connectionId, topic, id }, options),
      }),
    )
    let lines = ''
    for (const { record, original, newSchemas } of entries) {
      const { key, value, headers } = record
      const schemas = loadedSchemas.splice(0, newSchemas.length)
      const line = recordAsJson({
        ...record,
        key: withTextField(key),
        value: withTextField(value),
        headers: headers.map((header) => ({ ...header, value: withTextField(header.value) })),
        original:
          original === null
            ? undefined
            : JSON.stringify({
                ...original,
                by: 'consume',
                schemas: schemas.length > 0 ? schemas : undefined,
              }),
      })
      lines += `${withJsonTopic(line, record)}\n`
    }
    return lines
  }
}

/** `bytes` is null if the line already tells them, or must not tell them. */
function sourceOf({ kind, text, decodedFrom }: WholePayload) {
  if (typeof decodedFrom?.base64 === 'string')
    return { bytes: Buffer.from(decodedFrom.base64, 'base64'), schemaId: decodedFrom.schemaId }
  const mayDiffer = decodedFrom === undefined && kind === 'json' && /^[\s"n]|[\r\n]|\s$/.test(text)
  return { bytes: mayDiffer ? Buffer.from(text) : null, schemaId: undefined }
}

function withTextField(payload: WholePayload): TextPayload {
  const { kind, text, decodedFrom } = payload
  return kind === 'json' && decodedFrom === undefined && !/^\s*[[{]/.test(text)
    ? { kind, text, hasTextField: true }
    : payload
}
