/** Lists what differs between two stored records, which also have schemas and can be binary. */

import type { Payload, RecordDetail } from '#contract/messages'
import { type FieldChange, listDifferences } from './view/list-changes.ts'

type ComparedRecord = Pick<RecordDetail, 'key' | 'value' | 'headers'>

export function findRecordDifferences(before: ComparedRecord, after: ComparedRecord): FieldChange[] {
  const toTextRecord = ({ key, value, headers }: ComparedRecord) => ({
    key: toText(key),
    value: toText(value),
    headers: headers.map((header) => ({ key: header.key, value: toText(header.value) })),
  })
  return [
    ...compareEncodings('Key', before.key, after.key),
    ...compareEncodings('Value', before.value, after.value),
    ...listDifferences(toTextRecord(before), toTextRecord(after)),
  ]
}

/** Lists the differences that the texts do not show, such as the number 17 as a Long and as a string. */
function compareEncodings(part: string, before: Payload, after: Payload): FieldChange[] {
  const compare = (name: string, describe: (payload: Payload) => string | null): FieldChange[] => {
    const [from, to] = [describe(before), describe(after)]
    const change = from === null ? 'added' : to === null ? 'removed' : 'changed'
    return from === to ? [] : [{ name: `${part} ${name}`, change, before: from, after: to }]
  }
  const schemas = compare('schema', ({ schema }) => (schema === undefined ? null : `id ${schema.key}`))
  if (schemas.length > 0 || toText(before) !== toText(after)) return schemas
  return compare('size', ({ sizeBytes }) => `${sizeBytes} bytes`)
}

function toText({ kind, text, base64 }: Payload): string | null {
  if (kind === 'null') return null
  if (kind === 'empty') return ''
  return (
    text ??
    `0x${Array.from(atob(base64 ?? ''), (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')}`
  )
}
