/** Formats a record as text for the clipboard. */

import type { TextPayload, TextRecord } from '#contract/logic/records/record-text'
import { formatShellCommand, kcatSecurityOptions } from '#contract/logic/shell/shell-command'
import type { Payload, RecordDetail } from '#contract/messages'

/** Converts a record to the input of `recordAsJson` and `recordAsCsv`. */
export function toTextRecord(record: RecordDetail): TextRecord {
  return {
    ...record,
    key: toTextPayload(record.key),
    value: toTextPayload(record.value),
    headers: record.headers.map(({ key, value }) => ({ key, value: toTextPayload(value) })),
  }
}

/** Returns a kcat command that consumes only this record. */
export function kcatCommand(
  bootstrapServers: string,
  { topic, partition, offset }: Pick<RecordDetail, 'topic' | 'partition' | 'offset'>,
  securityFolder?: string,
): string {
  const securityOptions =
    securityFolder === undefined ? '' : ` ${kcatSecurityOptions(securityFolder).join(' ')}`
  return `${formatShellCommand(['kcat', '-C', '-b', bootstrapServers, '-t', topic])} -p ${partition} -o ${offset} -c 1${securityOptions}`
}

function toTextPayload({ kind, text, base64 }: Payload): TextPayload {
  return { kind, text: text ?? base64 ?? '' }
}
