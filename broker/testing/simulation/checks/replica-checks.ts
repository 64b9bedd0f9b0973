/** The invariants of replication. They are checked after every event of a broker, and after every change of an ISR. */
import { assert } from '../../../base/assert.ts'
import { decodeMarker } from '../../../protocol/control-record.ts'
import type { ClusterImage } from '../../../server/metadata/cluster-image.ts'
import { featureLevel } from '../../../server/metadata/features.ts'
import type { PartitionImage, TopicImage } from '../../../server/metadata/topics.ts'
import type { Partition } from '../../../server/replication/partition.ts'
import { EVENTS, SCRATCH } from '../scenario.ts'
import type { SimulatedNode } from '../simulated-node.ts'
import type { World } from '../world/world.ts'
import type { CommittedLog } from './committed-log.ts'
import type { Ledger } from './ledger.ts'
import { readBatches, type StoredBatch } from './read-batches.ts'

interface CheckedCluster {
  readonly world: World
  readonly ledger: Ledger
  readonly image: ClusterImage
  readonly brokers: readonly SimulatedNode[]
}

/** A replica at its last check. */
interface ReplicaState {
  /** A move between directories replaces the log, which can change the last stable offset. */
  readonly log: Partition['log']
  readonly image: PartitionImage
  readonly logStartOffset: number
  readonly highWatermark: number
  readonly logEndOffset: number
  /** The uncommitted batches of a leader. */
  readonly tail: readonly StoredBatch[]
}

/** The part of a committed log with which a replica has not been compared. */
interface UncheckedRange {
  readonly committed: CommittedLog
  readonly from: number
}

/** Compares the replicas with the committed logs, and extends these logs when a leader commits records. */
export class ReplicaChecks {
  readonly #cluster: CheckedCluster
  readonly #states = new WeakMap<Partition, ReplicaState>()
  readonly #partitions = new Map<CommittedLog, PartitionImage>()
  /** The broker epoch, a metadata offset, in which a replica last caught up with a leader, by log name and broker id. */
  readonly #joinEpochs = new Map<string, number>()
  /**
   * The last known leaders that have left the eligible replicas, by the same key, until they prove to be complete or
   * catch up. The controller elects them only if no eligible replica is left.
   */
  readonly #uncleanLeaders = new Set<string>()

  constructor(cluster: CheckedCluster) {
    this.#cluster = cluster
  }

  /** Handles a committed change of a partition. */
  onChange(topic: TopicImage, after: PartitionImage): void {
    const { ledger, image } = this.#cluster
    const committed = ledger.logOf(topic.name, after.partition, topic.topicId)
    const before = this.#partitions.get(committed) ?? after
    this.#partitions.set(committed, after)
    const { leaderId } = after
    for (const id of after.lastKnownLeaders)
      if (!after.eligibleLeaderReplicas.includes(id)) this.#uncleanLeaders.add(`${committed.name}/${id}`)
    // The join that completes a reassignment can also take the leadership from a replica that is removed.
    const isHandOver =
      before.removingReplicas.includes(before.leaderId) && !after.replicas.includes(before.leaderId)
    if (leaderId === before.leaderId || isHandOver) {
      const joinedIds = after.inSyncReplicas.filter((id) => !before.inSyncReplicas.includes(id))
      for (const id of joinedIds) {
        this.#joinEpochs.set(`${committed.name}/${id}`, image.brokers.get(id)?.brokerEpoch ?? 0)
        this.#uncleanLeaders.delete(`${committed.name}/${id}`)
      }
    }
    if (leaderId !== before.leaderId && after.inSyncReplicas.includes(leaderId)) {
      assert(after.leaderEpoch > before.leaderEpoch, 'a leader epoch has one leader', { log: committed.name })
      const candidates = [...before.inSyncReplicas, ...before.eligibleLeaderReplicas]
      const isClean = isHandOver || candidates.includes(leaderId)
      const isLastKnown = before.lastKnownLeaders.includes(leaderId)
      if (topic.name === SCRATCH && !isClean && !isLastKnown) this.#allowLoss(topic.name, committed)
      assert(
        isClean || topic.name === SCRATCH || (isLastKnown && after.eligibleLeaderReplicas.length === 0),
        'only the last known leader is elected from outside, and only without eligible replicas',
        { log: committed.name, leaderId, candidates },
      )
    }
    this.#checkCandidates(topic.name, committed)
  }

  inspect(node: SimulatedNode, replica: Partition): void {
    const { log, image } = replica
    const { logStartOffset, highWatermark, logEndOffset } = log
    const before = this.#states.get(replica)
    const isSame =
      before?.image === image &&
      before.log === log &&
      before.logStartOffset === logStartOffset &&
      before.highWatermark === highWatermark &&
      before.logEndOffset === logEndOffset
    if (isSame) return
    const committed = this.#cluster.ledger.logOf(replica.topic, replica.partition, replica.topicId)
    if (log.isClosed || node.process === null) {
      // A leader can commit records and then stop or die within one event. Its log cannot be read any more.
      for (const batch of committed.mayHaveLoss ? [] : (before?.tail ?? []))
        if (batch.header.baseOffset === committed.endOffset && committed.endOffset < highWatermark)
          committed.append(batch)
      return
    }
    const tail = replica.isLeader ? readBatches(log, { from: highWatermark, to: logEndOffset }) : []
    this.#states.set(replica, { image, log, logStartOffset, highWatermark, logEndOffset, tail })
    committed.isCompacted = log.config.cleanupPolicy.isCompact
    const where = { host: node.host, log: committed.name, logStartOffset, highWatermark, logEndOffset }
    this.#cluster.world.trace(
      `${replica.isLeader ? 'leader' : 'follower'} in epoch ${image.leaderEpoch}`,
      where,
    )
    assert(logStartOffset <= highWatermark, 'the log starts at or below the high watermark', where)
    const isNewEpoch = before?.image.leaderEpoch !== image.leaderEpoch
    const from = before?.highWatermark ?? 0
    if (replica.isLeader && isNewEpoch) this.#checkNewLeader(node, replica, { committed, from })
    if (committed.mayHaveLoss) return
    assert(
      highWatermark >= from || !replica.isLeader,
      'the high watermark of a leader never decreases',
      where,
    )
    for (const batch of readBatches(log, { from, to: highWatermark })) {
      const { baseOffset } = batch.header
      if (replica.isLeader && baseOffset >= committed.endOffset) {
        committed.append(batch)
        committed.leaderEpoch = Math.max(committed.leaderEpoch, image.leaderEpoch)
      }
      assert(committed.matches(batch.header), 'replicas are equal below the high watermark', {
        ...where,
        baseOffset,
      })
    }
    this.#checkRetention(replica, committed)
    checkStableOffset(replica, committed)
    this.#checkCandidates(replica.topic, committed)
  }

  #checkNewLeader(node: SimulatedNode, replica: Partition, unchecked: UncheckedRange): void {
    const { committed } = unchecked
    if (committed.mayHaveLoss || replica.leaderEpoch < committed.leaderEpoch) return
    const isComplete = containsAll(replica, unchecked)
    if (!isComplete && this.#mayLackRecords(node, committed)) return this.#allowLoss(replica.topic, committed)
    assert(isComplete, 'a new leader has all committed records', { host: node.host, log: committed.name })
    this.#uncleanLeaders.delete(`${committed.name}/${node.plan.nodeId}`)
  }

  /** Checks the replicas that the controller may elect at any moment. */
  #checkCandidates(topic: string, committed: CommittedLog): void {
    const image = this.#partitions.get(committed)
    if (image === undefined || committed.mayHaveLoss) return
    // If a controller dies in the event of a commit, brokers learn of the change before the checks do.
    const {
      brokers,
      image: { lastOffset },
    } = this.#cluster
    if (brokers.some(({ parts }) => (parts.image?.lastOffset ?? -1) > lastOffset)) return
    for (const id of [...image.inSyncReplicas, ...image.eligibleLeaderReplicas]) {
      const node = this.#cluster.brokers[id - 1]
      const replica = node?.parts.replicas?.find(topic, image.partition)
      if (node === undefined || replica === undefined || replica.log.logEndOffset >= committed.endOffset)
        continue
      if (this.#cluster.ledger.logOf(topic, image.partition, replica.topicId) !== committed) continue
      // A restart removes a broker from the ISR, unless it is the last member.
      const isLastResort = image.inSyncReplicas.length === 1 || !image.inSyncReplicas.includes(id)
      assert(
        isLastResort && this.#mayLackRecords(node, committed),
        'in-sync and eligible replicas have all committed records',
        {
          host: node.host,
          log: committed.name,
          logEndOffset: replica.log.logEndOffset,
          committedEndOffset: committed.endOffset,
        },
      )
    }
  }

  #checkRetention({ log, topic }: Partition, committed: CommittedLog): void {
    if (log.logStartOffset <= committed.startOffset) return
    const where = { log: committed.name, logStartOffset: log.logStartOffset }
    assert(log.logStartOffset <= committed.endOffset, 'retention deletes only committed records', where)
    if (topic === EVENTS && log.config.retentionBytes < 0) {
      const deletedBefore = this.#cluster.ledger.deletedBefore.get(committed) ?? 0
      const isKept = ({ offset }: { readonly offset: number }): boolean =>
        offset < deletedBefore || offset >= log.logStartOffset
      assert(committed.requiredRecords().every(isKept), 'only expired records are deleted', where)
    }
    committed.startOffset = log.logStartOffset
  }

  /**
   * True if the node's disk has lost data since the replica caught up, and Kafka would elect it anyway: as the last
   * known leader, or, without eligible leader replicas, as the last member of the ISR.
   */
  #mayLackRecords(node: SimulatedNode, committed: CommittedLog): boolean {
    const key = `${committed.name}/${node.plan.nodeId}`
    const hasElr = featureLevel(this.#cluster.image, 'eligible.leader.replicas.version') > 0
    const isDamaged = node.damagedAtOffset >= (this.#joinEpochs.get(key) ?? 0)
    return isDamaged && (!hasElr || this.#uncleanLeaders.has(key))
  }

  #allowLoss(topic: string, committed: CommittedLog): void {
    this.#cluster.world.trace(`${committed.name} may lose committed records`)
    committed.mayHaveLoss = true
    if (topic !== SCRATCH) this.#cluster.ledger.mayHaveLoss = true
  }
}

/**
 * A leader that is alone in the ISR raises its high watermark at once, also over a batch whose truncation a power
 * failure has undone. So the comparison starts at the high watermark of the last check.
 */
function containsAll({ log }: Partition, { committed, from }: UncheckedRange): boolean {
  return (
    log.logEndOffset >= committed.endOffset &&
    readBatches(log, { from: Math.min(from, log.highWatermark), to: log.logEndOffset }).every(
      ({ header }) => header.baseOffset >= committed.endOffset || committed.matches(header),
    )
  )
}

/**
 * As in Kafka, a producer snapshot omits transactions whose marker is written but not replicated. Their outcome is
 * decided, so a replica that has loaded a snapshot may show it.
 */
function checkStableOffset({ log }: Partition, committed: CommittedLog): void {
  const { lastStableOffset } = log
  for (const record of committed.openRecords) {
    if (record.offset < committed.startOffset || record.offset >= lastStableOffset) continue
    const marker = readBatches(log, { from: record.offset, to: log.logEndOffset }).find(
      ({ header }) => header.isControl && header.producerId === record.producerId,
    )
    assert(marker !== undefined, 'no open transaction is stable', { log: committed.name, lastStableOffset })
    record.state = decodeMarker(marker.bytes, marker.header)?.isCommit ? 'committed' : 'aborted'
  }
}
