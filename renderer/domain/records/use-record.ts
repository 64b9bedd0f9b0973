import { useQuery } from '@tanstack/react-query'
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
  readonly formats: PayloadFormats
}

export function formatLocation({
  topic,
  partition,
  offset,
}: Pick<RecordLocation, 'topic' | 'partition' | 'offset'>): string {
  return `${topic}, partition ${partition}, offset ${offset}`
}

/** Loads a record. Of a large value, only the beginning is loaded. */
export function useRecord({ connectionId, topic, topicId, partition, offset, formats }: RecordLocation) {
  return useQuery({
    ...contractQuery(useClient(), 'messages.get', {
      connectionId,
      topic,
      topicId,
      partition,
      offset,
      formats,
    }),
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
    meta: HAS_RECORDS_META,
  })
}
