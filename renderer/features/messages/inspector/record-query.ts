import { queryOptions } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import type { Payload, RecordDetail, ValueChunk } from '#contract/kafka/messages'
import type { ConnectionId } from '#contract/values'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import type { RecordLocation } from '../../../domain/records/use-record.ts'
import { nextFrame } from '../../../lib/next-frame.ts'

export type RecordAddress = Omit<RecordLocation, 'connectionId'>

/**
 * Records never change, so a cached record never becomes stale. The query key includes the topic id and the
 * timestamp, because a re-created topic and a restored log reuse offsets.
 */
const RECORD_QUERY_OPTIONS = {
  staleTime: Number.POSITIVE_INFINITY,
  gcTime: 60_000,
  retry: false,
  meta: HAS_RECORDS_META,
} as const

/** Query for one record. If the value is large, the result contains only its beginning. */
export function partialRecordQuery(client: AppReader, connectionId: ConnectionId, address: RecordAddress) {
  return queryOptions({
    ...RECORD_QUERY_OPTIONS,
    queryKey: [...connectionKey(connectionId), 'record-start', address],
    queryFn: ({ signal }) => client.messages.get({ connectionId, ...address }, { signal }),
  })
}

/** Query for one record, including its complete value. */
export function recordQuery(client: AppReader, connectionId: ConnectionId, address: RecordAddress) {
  return queryOptions({
    ...RECORD_QUERY_OPTIONS,
    queryKey: [...connectionKey(connectionId), 'record', address],
    queryFn: async ({ client: queryClient, signal }): Promise<RecordDetail> => {
      const record = await queryClient.ensureQueryData(partialRecordQuery(client, connectionId, address))
      if (record.value.isPartial !== true) return record
      const chunks: ValueChunk[] = []
      for await (const chunk of client.messages.readValue({ connectionId, ...address }, { signal })) {
        chunks.push(chunk)
        // Wait for the next frame after each chunk. The browser handles all queued stream events before it paints, so
        // without this pause a fast stream would freeze the page.
        await nextFrame()
      }
      signal.throwIfAborted()
      const value = joinChunks(record.value, chunks)
      await nextFrame() // joining and rendering are both slow, so do them in separate frames
      return { ...record, value }
    },
  })
}

function joinChunks({ sizeBytes, schema }: Payload, chunks: readonly ValueChunk[]): Payload {
  const [firstChunk] = chunks
  return {
    sizeBytes,
    ...(schema === undefined ? {} : { schema }),
    kind: firstChunk?.kind ?? 'binary',
    undecodedReason: firstChunk?.undecodedReason ?? null,
    text:
      firstChunk === undefined || firstChunk.text === null ? null : chunks.map(({ text }) => text).join(''),
    // Unlike `join`, the `+` operator does not copy the chunks until the text is used.
    base64: chunks.reduce((text, { base64 }) => text + base64, ''),
  }
}
