import type { AppReader } from '#contract'
import { AppError } from '#contract/errors'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import type { LinkedRecord } from './app-link.ts'

/**
 * Reads the record of a link as the link's page does, which lists only committed records unless `hasUncommitted`.
 * @throws AppError with the reason why the page cannot show it.
 */
export async function readLinkedRecord(
  client: AppReader,
  {
    hasUncommitted,
    formats,
    ...address
  }: LinkedRecord & {
    readonly connectionId: ConnectionId
    readonly hasUncommitted: boolean
    readonly formats?: PayloadFormats
  },
  signal: AbortSignal,
): Promise<RecordPreview> {
  const { isTransactional } = await client.messages.get(address, { signal })
  const { connectionId, topic, partition, offset } = address
  const events = client.messages.scan(
    {
      connectionId,
      topic,
      from: { type: 'offset', offset },
      to: { type: 'offset', offset: offset + 1 },
      order: 'oldest',
      partitions: [partition],
      limit: 1,
      readLimit: null,
      filters: [],
      predicate: '',
      isolation: hasUncommitted ? 'readUncommitted' : 'readCommitted',
      ...(formats && { formats }),
    },
    { signal },
  )
  for await (const event of events) {
    const row = event.type === 'records' && event.records.find((record) => record.offset === offset)
    if (row) return row
  }
  const reason = isTransactional
    ? 'belongs to a transaction that was aborted, or that is not visible yet'
    : 'comes after a transaction that is still open'
  throw new AppError(
    'not-found',
    `The record ${reason}. To see it, turn on “Show uncommitted records” in Options.`,
  )
}
