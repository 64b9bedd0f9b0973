/** The checks after the faults and the writes have ended. They read every replica completely. */
import { assert } from '../../../base/assert.ts'
import { isCrcValid } from '../../../protocol/record-batch.ts'
import { decodeRecords } from '../../../protocol/record-batch-records.ts'
import type { PartitionLog } from '../../../server/log/partition-log.ts'
import type { PartitionImage } from '../../../server/metadata/topics.ts'
import type { Partition } from '../../../server/replication/partition.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import type { CommittedLog } from './committed-log.ts'
import { readBatches, type StoredBatch } from './read-batches.ts'

/** The indexes are checked with every this many batches. */
const LOOKUP_STEP = 5

/** Returns a node that is down or behind, or a partition that lacks an in-sync replica. */
export function findUnhealthyPart(cluster: SimulatedCluster): string | undefined {
  for (const { host, running, parts } of cluster.nodes) {
    if (running === null) return `${host} is down`
    const isBehind = [parts.image, parts.controller?.image].some(
      (image) => image !== undefined && image.lastOffset !== cluster.image.lastOffset,
    )
    if (isBehind) return `${host} has old metadata`
  }
  return listPartitions(cluster).find(
    ({ image, replicas }) =>
      image.addingReplicas.length + image.removingReplicas.length > 0 ||
      image.inSyncReplicas.length < image.replicas.length ||
      replicas.length < image.replicas.length,
  )?.committed.name
}

/** Returns a partition with an open transaction, or with records that some replica has not committed. */
export function findUnsettledPartition(cluster: SimulatedCluster): string | undefined {
  return listPartitions(cluster).find(({ replicas }) => {
    const endOffset = Math.max(...replicas.map(({ log }) => log.logEndOffset))
    // The loss of a marker leaves a transaction open, as in Kafka.
    return replicas.some(
      ({ log }) => (cluster.ledger.mayHaveLoss ? log.highWatermark : log.lastStableOffset) < endOffset,
    )
  })?.committed.name
}

/** Checks the images, logs, indexes and producer states of a healthy, settled cluster. */
export function checkStoredState(cluster: SimulatedCluster): void {
  for (const { host, parts } of cluster.nodes) {
    for (const image of [parts.image, parts.controller?.image])
      if (image) cluster.quorumChecks.compareImage(host, image)
  }
  for (const { committed, replicas } of listPartitions(cluster)) {
    const commonStartOffset = Math.max(...replicas.map(({ log }) => log.tiers.localStartOffset))
    const contents = new Set<string>()
    for (const { log } of replicas) {
      const batches = readBatches(log, { from: 0, to: log.logEndOffset })
      checkBatches(log, batches)
      if (!committed.mayHaveLoss) checkRecords(log, batches, committed)
      const commonBatches = batches.filter(({ header }) => header.baseOffset >= commonStartOffset)
      contents.add(
        commonBatches
          .map(({ header }) => `${header.baseOffset}/${header.partitionLeaderEpoch}/${header.crc}`)
          .join(),
      )
    }
    // Each replica is compacted at its own pace.
    assert(contents.size === 1 || committed.isCompacted, 'all replicas have the same batches', {
      log: committed.name,
    })
  }
}

function listPartitions({
  image,
  brokers,
  ledger,
}: SimulatedCluster): { image: PartitionImage; committed: CommittedLog; replicas: Partition[] }[] {
  return [...image.topics.all()].flatMap(({ name, topicId, partitions }) =>
    partitions.map((partition) => ({
      image: partition,
      committed: ledger.logOf(name, partition.partition, topicId),
      replicas: brokers.flatMap(({ parts }) => parts.replicas?.find(name, partition.partition) ?? []),
    })),
  )
}

/** Checks what a log derives from its batches. */
function checkBatches(log: PartitionLog, batches: readonly StoredBatch[]): void {
  const { directory } = log
  for (const [index, { header, bytes }] of batches.entries()) {
    const { baseOffset, lastOffset } = header
    const where = { directory, baseOffset }
    assert(isCrcValid(bytes, header), 'every stored batch has a valid CRC', where)
    assert(
      log.leaderEpochOf(lastOffset) === header.partitionLeaderEpoch,
      'the epoch checkpoint matches the batches',
      where,
    )
    if (index % LOOKUP_STEP > 0) continue
    const [found] = readBatches(log, { from: lastOffset, to: lastOffset + 1 })
    assert(found?.header.baseOffset === baseOffset, 'the offset index leads to the batch', where)
  }
  const states = log.producerStates()
  for (const [producerId, header] of new Map(
    batches.map((batch) => [batch.header.producerId, batch.header]),
  )) {
    if (producerId === -1) continue
    const state = states.find((candidate) => candidate.producerId === producerId)
    const isEqual =
      state?.producerEpoch === header.producerEpoch &&
      (header.baseSequence < 0 || state.lastSequence === header.baseSequence + header.lastOffsetDelta)
    assert(isEqual, 'the producer state matches the last batch', { directory, producerId, state })
  }
}

function checkRecords(log: PartitionLog, batches: readonly StoredBatch[], committed: CommittedLog): void {
  const records = batches
    .flatMap(({ header, bytes }) => decodeRecords(bytes, header))
    .filter(({ offset }) => offset >= log.tiers.localStartOffset)
  const offsets = new Set(records.map(({ offset }) => offset))
  const missing = committed
    .requiredRecords()
    .find(({ offset }) => !offsets.has(offset) && !log.tiers.isRemote(offset))
  assert(missing === undefined, 'every replica keeps all records that have not expired', {
    log: committed.name,
    missing,
  })
  const abortedRanges = log.abortedTransactions(log.tiers.localStartOffset, log.logEndOffset)
  for (const [index, { offset, value, timestampMs }] of records.entries()) {
    const record = committed.records.get(offset)
    // A marker is no record, but a lookup by time can find it, as in Kafka.
    if (record === undefined) continue
    const where = { log: committed.name, offset }
    assert(record.value === (value?.toString('latin1') ?? ''), 'a stored record is the committed one', where)
    const isIndexed = abortedRanges.some(
      ({ producerId, firstOffset, lastOffset }) =>
        producerId === record.producerId && firstOffset <= offset && offset < lastOffset,
    )
    assert(
      isIndexed === (record.state === 'aborted'),
      'the transaction index lists exactly the aborted records',
      where,
    )
    if (index % LOOKUP_STEP > 0) continue
    const expectedOffset = records.find((other) => other.timestampMs >= timestampMs)?.offset
    assert(
      log.findOffsetByTimestamp(timestampMs)?.offset === expectedOffset,
      'the time index leads to the first record',
      where,
    )
  }
}
