import { queryOptions } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import type { Payload, PayloadFormats, RecordDetail, ValuePart } from '#contract/messages'
import type { ConnectionId } from '#contract/values'
import { connectionKey } from '../../../domain/queries.ts'
import { HAS_RECORDS } from '../../../domain/use-masking.ts'
import { nextFrame } from '../../../lib/next-frame.ts'

export interface RecordAddress {
  readonly topic: string
  readonly topicId: string | null
  readonly partition: number
  readonly offset: number
  readonly formats: PayloadFormats
}

/** Records never change, so they are cached without expiry. The topic id distinguishes recreated topics. */
const OPTIONS = {
  staleTime: Number.POSITIVE_INFINITY,
  gcTime: 60_000,
  retry: false,
  meta: HAS_RECORDS,
} as const

/** A record with only the beginning of a large value. */
export function recordStartQuery(client: AppClient, connectionId: ConnectionId, address: RecordAddress) {
  return queryOptions({
    ...OPTIONS,
    queryKey: [...connectionKey(connectionId), 'record-start', address],
    queryFn: ({ signal }) => client.messages.get({ connectionId, ...address }, { signal }),
  })
}

/** A record with its complete value. */
export function recordQuery(client: AppClient, connectionId: ConnectionId, address: RecordAddress) {
  return queryOptions({
    ...OPTIONS,
    queryKey: [...connectionKey(connectionId), 'record', address],
    queryFn: async ({ client: queries, signal }): Promise<RecordDetail> => {
      const record = await queries.ensureQueryData(recordStartQuery(client, connectionId, address))
      if (record.value.isPartial !== true) return record
      const parts: ValuePart[] = []
      for await (const part of client.messages.readValue({ connectionId, ...address }, { signal })) {
        parts.push(part)
        // Yield after each part. The browser handles queued messages before it paints, so a fast stream would freeze
        // the page.
        await nextFrame()
      }
      signal.throwIfAborted()
      const value = joinParts(record.value, parts)
      await nextFrame() // joining and rendering are both slow, so do them in separate frames
      return { ...record, value }
    },
  })
}

function joinParts({ sizeBytes, schema }: Payload, parts: readonly ValuePart[]): Payload {
  const [first] = parts
  return {
    sizeBytes,
    ...(schema === undefined ? {} : { schema }),
    kind: first?.kind ?? 'binary',
    undecodedReason: first?.undecodedReason ?? null,
    text: first === undefined || first.text === null ? null : parts.map(({ text }) => text).join(''),
    // Unlike `join`, `+` does not copy the parts until the text is used.
    base64: parts.reduce((text, { base64 }) => text + base64, ''),
  }
}
