/** The lines of `loupe consume --format json`. Different records give different lines, which `import` reads back. */
import { recordAsJson, type TextPayload, withJsonTopic } from '#contract/logic/records/record-text'
import type { WholeRecord } from '#contract/messages'
import { findOriginal, listSchemaIds } from '../../services/copy/files/original.ts'
import type { ClusterContext } from '../read-cluster.ts'

type WholePayload = WholeRecord['key']

/** The records must come from a read with `includesBytes`. */
export function createJsonFormatter({ client, connectionId, options }: ClusterContext, onlyTopic: string) {
  const carriedIds = new Set<string>()
  return async (records: readonly WholeRecord[]): Promise<string> => {
    let lines = ''
    for (const record of records) {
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
      const schemas = []
      for (const id of original === null ? [] : listSchemaIds(original)) {
        if (!carriedIds.has(`${topic}/${id}`))
          schemas.push({ id, schema: await client.copy.schema({ connectionId, topic, id }, options) })
        carriedIds.add(`${topic}/${id}`)
      }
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
