/** Lets a read plan the partitions that answer at once, and the others when their broker is back. */
import type { ClusterMetadata } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { type OffsetSource, Outage, outlastOutage, shouldWaitFor } from '../cluster/index.ts'

type Options = ConstructorParameters<typeof Outage>[1]

/** Returns a source that waits for the cluster as a whole. It passes each partition that is worth a wait to `onAwaited`. */
export function withoutPartitionWait(
  client: OffsetSource,
  onAwaited: (topic: string, partition: number, error: KafkaError) => void,
  options: Options,
): OffsetSource {
  const waiting = outlastOutage(client, options)
  const outage = new Outage(() => [client], options)
  const listOffsets: OffsetSource['admin']['listOffsets'] = async (...args) => {
    const results = await outage.outlast(() => client.admin.listOffsets(...args))
    for (const { topic, partition, error } of results)
      if (error !== null && shouldWaitFor(client, { error, failingForMs: 0 }))
        onAwaited(topic, partition, error)
    return results
  }
  return { ...waiting, admin: { ...waiting.admin, listOffsets } }
}

/** Returns a source that waits for these partitions, even if they have lost their leader since they have failed. */
export function withPartitionWait(
  client: OffsetSource,
  isAwaited: (topic: string, partition: number) => boolean,
  options: Options,
): OffsetSource {
  const outage = new Outage(() => [client], options)
  const listErrors = (results: readonly { readonly error: unknown }[]) => results.map(({ error }) => error)
  const lacksLeader = ({ topics }: ClusterMetadata) =>
    [...topics.values()].some(({ name, partitions }) =>
      partitions.some(({ partition, leaderId }) => leaderId < 0 && isAwaited(name, partition)),
    )
  return {
    metadata: (query) =>
      outage.outlast(
        () => client.metadata(outage.hasBegun ? { ...query, fresh: true } : query),
        (metadata) => (lacksLeader(metadata) ? [new KafkaError('LEADER_NOT_AVAILABLE')] : []),
      ),
    admin: {
      listOffsets: (...args) => outage.outlast(() => client.admin.listOffsets(...args), listErrors),
      listGroupOffsets: (...args) => outage.outlast(() => client.admin.listGroupOffsets(...args), listErrors),
    },
  }
}
