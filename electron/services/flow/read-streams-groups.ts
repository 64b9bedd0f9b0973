import type { GroupDescription, KafkaClient } from '#broker/client'
import { COORDINATOR_TIMEOUT_MS } from '../../engines/cluster/index.ts'

/** Describes the Streams groups (KIP-1071) of the brokers that answer. A group that cannot be read has an error. */
export async function readStreamsGroups(
  { admin }: KafkaClient,
  signal: AbortSignal,
): Promise<readonly GroupDescription[]> {
  const options = { signal, timeoutMs: COORDINATOR_TIMEOUT_MS }
  const { groups } = await admin.listGroups(options)
  return admin.describeGroups(
    groups.filter(({ groupType }) => groupType.toLowerCase() === 'streams').map(({ groupId }) => groupId),
    options,
  )
}
