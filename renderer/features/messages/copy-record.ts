/** A record as text for the clipboard. */
import type { Payload, RecordDetail } from '#contract/messages'
import type { TextPayload, TextRecord } from '#contract/record-text'
import { kcatOptionsOf, shellCommand } from '#contract/shell-command'

/** Converts a record to the input of `recordAsJson` and `recordAsCsv`. */
export function textRecordOf(record: RecordDetail): TextRecord {
  return {
    ...record,
    key: textPayloadOf(record.key),
    value: textPayloadOf(record.value),
    headers: record.headers.map(({ key, value }) => ({ key, value: textPayloadOf(value) })),
  }
}

/** The command that reads the record with kcat. */
export function kcatCommand(
  bootstrapServers: string,
  { topic, partition, offset }: Pick<RecordDetail, 'topic' | 'partition' | 'offset'>,
  securityFolder?: string,
): string {
  const settings = securityFolder === undefined ? '' : ` ${kcatOptionsOf(securityFolder).join(' ')}`
  return `${shellCommand(['kcat', '-C', '-b', bootstrapServers, '-t', topic])} -p ${partition} -o ${offset} -c 1${settings}`
}

function textPayloadOf({ kind, text, base64 }: Payload): TextPayload {
  return { kind, text: text ?? base64 ?? '' }
}
