import type { SkippedRecord } from '#contract/kafka/copy'
import type { BadRecordError, SourceRecord } from './source-record.ts'
import type { PlanCall } from './worker-contract.ts'

const MAX_REASON_CHARACTERS = 600

export function toSkippedRecord(
  { partition, offset }: SourceRecord,
  { message }: BadRecordError,
  { spec }: PlanCall,
): SkippedRecord {
  return {
    partition: spec.source.type === 'file' ? null : partition,
    offset,
    reason: message.slice(0, MAX_REASON_CHARACTERS),
  }
}

export function describePlace({ partition, offset }: SkippedRecord): string {
  return partition === null ? `line ${offset}` : `offset ${offset} of partition ${partition}`
}
