/** Lists what differs between two stored records, which also have schemas and can be binary. */

import type { Payload, RecordDetail } from '#contract/kafka/messages'
import { type FieldChange, listDifferences } from './view/list-changes.ts'

type ComparedRecord = Pick<RecordDetail, 'key' | 'value' | 'headers'>

const NO_RECORD = { key: null, value: null, headers: [] }

export function findRecordDifferences(before: ComparedRecord, after: ComparedRecord): FieldChange[] {
  const toHeaders = ({ headers }: ComparedRecord) => ({
    ...NO_RECORD,
    headers: headers.map(({ key, value }) => ({ key, value: toText(value) })),
  })
  return [
    ...comparePayloads('key', before.key, after.key),
    ...comparePayloads('value', before.value, after.value),
    ...listDifferences(toHeaders(before), toHeaders(after)),
  ]
}

/** A payload that is cut or is not JSON has no reliable fields, so both payloads are then shown as a whole. */
function comparePayloads(part: 'key' | 'value', before: Payload, after: Payload): FieldChange[] {
  const name = part === 'key' ? 'Key' : 'Value'
  const [oldSchema = null, schema = null] = [before, after].map(
    (each) => each.schema && `id ${each.schema.key}`,
  )
  const change = oldSchema === null ? 'added' : schema === null ? 'removed' : 'changed'
  const schemas: FieldChange[] =
    oldSchema === schema ? [] : [{ name: `${name} schema`, change, before: oldSchema, after: schema }]
  if (before.kind === after.kind && before.base64 === after.base64 && before.sizeBytes === after.sizeBytes)
    return schemas
  if ([before, after].some(({ kind, isPartial }) => kind !== 'json' || isPartial === true))
    return [...schemas, { name, change: 'changed', before: toText(before), after: toText(after) }]
  return [
    ...schemas,
    ...listDifferences({ ...NO_RECORD, [part]: before.text }, { ...NO_RECORD, [part]: after.text }),
  ]
}

function toText({ kind, text, base64 }: Payload): string {
  if (kind === 'null' || kind === 'empty') return `(${kind})`
  return text ?? `0x${Uint8Array.fromBase64(base64 ?? '').toHex()}`
}
