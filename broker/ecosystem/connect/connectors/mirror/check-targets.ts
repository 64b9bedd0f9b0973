/**
 * Refuses an existing target before the first record of a partition. Kafka copies into any topic. Loupe does not, because a copy
 * cannot be taken back. A mirror that has crashed before its first commit finds its own copies, so records alone prove nothing.
 */
import { ConnectError } from '../../../../serde/model/data-error.ts'
import { MAX_TIMESTAMP } from '../../../../wire/special-timestamps.ts'
import { ALLOW_SETTING, offerAllowance } from './mirror-settings.ts'
import { LOOKUP_TIMEOUT_MS, type Mirror } from './mirror-sides.ts'
import { readConfigs } from './remote-topics.ts'
import type { CopiedPartition } from './start-offsets.ts'

/** Takes the partitions without a stored position. @throws ConnectError. */
export async function checkTargets(mirror: Mirror, partitions: readonly CopiedPartition[]): Promise<void> {
  if (partitions.length === 0) return
  const allowed = mirror.settings.list(ALLOW_SETTING)
  if (!allowed.includes('moved-keys')) await checkPartitionCounts(mirror, partitions)
  if (!allowed.includes('outdated')) await checkNewerValues(mirror, partitions)
}

async function checkPartitionCounts({ source, target }: Mirror, partitions: readonly CopiedPartition[]) {
  const [from, to] = await Promise.all([source.readMetadata(), target.readMetadata()])
  for (const { topic, remoteTopic } of partitions) {
    const remoteCount = to.topics.get(remoteTopic)?.partitions.length ?? 0
    const count = from.topics.get(topic)?.partitions.length || remoteCount
    if (remoteCount > count)
      throw new ConnectError(
        `${remoteTopic} has ${remoteCount} partitions, but ${topic} has ${count}. A copy keeps its partition, so producers on ${target.label} would put its key elsewhere. Give both topics the same number of partitions. ${offerAllowance('moved-keys')}`,
      )
  }
}

/** A copy keeps its timestamp, so a record that is newer than every record of the source is no copy. */
async function checkNewerValues(mirror: Mirror, partitions: readonly CopiedPartition[]) {
  const { source, target, context } = mirror
  const configs = await readConfigs(mirror, target, [
    ...new Set(partitions.map(({ remoteTopic }) => remoteTopic)),
  ])
  const compacted = partitions.filter(({ remoteTopic }) => {
    const read = (name: string) => configs.get(remoteTopic)?.find((config) => config.name === name)?.value
    return read('cleanup.policy')?.includes('compact') && read('message.timestamp.type') !== 'LogAppendTime'
  })
  if (compacted.length === 0) return
  const options = { signal: context.signal, timeoutMs: LOOKUP_TIMEOUT_MS }
  const newest = await source.client.admin.listOffsets(
    compacted.map(({ topic, partition }) => ({ topic, partition, timestampMs: MAX_TIMESTAMP })),
    options,
  )
  const queries = compacted.flatMap(({ remoteTopic: topic, partition }, index) => {
    const timestampMs = newest[index]?.error === null ? Number(newest[index].timestampMs) : -1
    return timestampMs < 0 || !Number.isSafeInteger(timestampMs)
      ? []
      : { topic, partition, timestampMs: timestampMs + 1 }
  })
  const results = await target.client.admin.listOffsets(queries, options)
  const newer = results.find(({ error, offset }) => error === null && offset >= 0)
  if (newer !== undefined)
    throw new ConnectError(
      `${newer.topic} is compacted, and has newer records than its source, which the copies could replace. Mirror into an empty topic. ${offerAllowance('outdated')}`,
    )
}
