/** Formats a record as text for the clipboard. */

import type { ConnectionProfile } from '#contract/app/connections'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import type { TextPayload, TextRecord } from '#logic/records/record-text'
import { formatShellCommand, kcatSecurityOptions } from '#logic/shell/shell-command'

/** Converts a record to the input of `recordAsJson` and `recordAsCsv`. */
export function toTextRecord(record: RecordDetail): TextRecord {
  return {
    ...record,
    key: toTextPayload(record.key),
    value: toTextPayload(record.value),
    headers: record.headers.map(({ key, value }) => ({ key, value: toTextPayload(value) })),
  }
}

type SchemaParts = Partial<Record<'key' | 'value', Pick<Payload, 'schema'>>>

/** Returns a kcat command that consumes only this record. Of all schemas, kcat decodes only Avro behind an id. */
export function kcatCommand(
  { bootstrapServers, schemaRegistry }: Pick<ConnectionProfile, 'bootstrapServers' | 'schemaRegistry'>,
  { topic, partition, offset, ...parts }: Pick<RecordDetail, 'topic' | 'partition' | 'offset'> & SchemaParts,
  securityFolder?: string,
): string {
  const avroParts = (['key', 'value'] as const).filter((part) => {
    const schema = parts[part]?.schema
    return schema?.type === 'AVRO' && typeof schema.key === 'number' && !schema.isInHeader
  })
  // `-s avro` alone fails at a key that is a text.
  const serde = avroParts.length > 1 ? 'avro' : `${avroParts[0]}=avro`
  const avroOptions =
    avroParts.length === 0 || schemaRegistry === null
      ? ''
      : ` ${formatShellCommand(['-s', serde, '-r', schemaRegistry])}`
  const securityOptions =
    securityFolder === undefined ? '' : ` ${kcatSecurityOptions(securityFolder).join(' ')}`
  return `${formatShellCommand(['kcat', '-C', '-b', bootstrapServers, '-t', topic])} -p ${partition} -o ${offset} -c 1${avroOptions}${securityOptions}`
}

function toTextPayload({ kind, text, base64 }: Payload): TextPayload {
  return { kind, text: text ?? base64 ?? '' }
}
