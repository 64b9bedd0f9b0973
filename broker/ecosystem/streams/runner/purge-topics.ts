import type { TopicPartition } from '../../../client/index.ts'
import type { RunContext } from './runner-types.ts'
import type { TaskSet } from './task-set.ts'

/** Deletes the repartitioned records that are committed, and the changelog records that have expired in event time. */
export async function purgeTopics(
  { options, signal }: RunContext,
  { inputs, stores }: TaskSet,
): Promise<void> {
  const { admin } = options.client
  const limits: (TopicPartition & { readonly offset: number })[] = inputs.flatMap(
    ({ topic, partition, queue, committed }) =>
      queue.topic.isInternal && committed !== null ? { topic, partition, offset: committed.offset } : [],
  )
  // The timestamp of such a record is never before the time by which its row expires.
  const queries = stores
    .filter(({ store }) => store.spec.expiresByTimestamp && store.minKeptTimeMs > 1)
    .map(({ topic, partition, store }) => ({ topic, partition, timestampMs: store.minKeptTimeMs - 1 }))
  if (queries.length > 0)
    limits.push(
      ...(await admin.listOffsets(queries, { isolation: 'readCommitted', signal })).filter(
        ({ error }) => error === null,
      ),
    )
  await Promise.all(
    limits
      .filter(({ offset }) => offset > 0)
      .map(({ topic, partition, offset }) => admin.deleteRecords(topic, [{ partition, offset }], { signal })),
  )
}
