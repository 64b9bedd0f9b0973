import { useQuery } from '@tanstack/react-query'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { HAS_RECORDS_META } from './use-masking.ts'

/** Identifies a record of any connection. */
export interface RecordLocation {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly topicId: string | null
  readonly partition: number
  readonly offset: number
  readonly timestampMs?: RecordPreview['timestampMs'] | undefined
  readonly formats: PayloadFormats
}

/** After a restore or a truncation, another record can have the offset of a row. Its timestamp tells them apart. */
export function toRecordIdentity(
  row: Pick<RecordPreview, 'topicId' | 'partition' | 'offset' | 'timestampMs'>,
) {
  const { topicId, partition, offset, timestampMs } = row
  // The row of a record that was just sent has no topic id, and may lack the time that the broker has set.
  return { topicId, partition, offset, ...(topicId !== null && { timestampMs }) }
}

export function formatLocation({
  topic,
  partition,
  offset,
}: Pick<RecordLocation, 'topic' | 'partition' | 'offset'>): string {
  return `${topic}, partition ${partition}, offset ${offset}`
}

/** Loads a record. Of a large value, only the beginning is loaded. */
export function useRecord({
  connectionId,
  topic,
  topicId,
  partition,
  offset,
  timestampMs,
  formats,
}: RecordLocation) {
  return useQuery({
    ...contractQuery(useClient(), 'messages.get', {
      connectionId,
      topic,
      topicId,
      partition,
      offset,
      timestampMs,
      formats,
    }),
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
    meta: HAS_RECORDS_META,
  })
}
