/**
 * Handles a fetch request from a share group member. The fetch waits until one of the requested partitions has records
 * to acquire. Records are acquired only when the response is built, so a waiting fetch or a disconnected client holds
 * no locks.
 */
import { type Allocate, KafkaError } from '../../protocol/index.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import { MAX_PARTITION_READ_BYTES } from './limits.ts'
import { type AcquiredRecords, NO_RECORDS, type SharePartition } from './share-partition.ts'
import type { SharePartitionManager } from './share-partition-manager.ts'
import type { SessionMember, SessionPartition } from './share-sessions.ts'

/** The parameters of a ShareFetch request. */
export interface ShareFetchOptions {
  readonly member: SessionMember
  /** The partitions to fetch. The broker reads them in this order. */
  readonly partitions: readonly SessionPartition[]
  readonly maxWaitMs: number
  readonly minBytes: number
  readonly maxBytes: () => number
  readonly maxRecords: number
  readonly batchSize: number
  readonly isRecordLimitMode: boolean
  readonly allocate: Allocate
  /** This signal is aborted when the client disconnects. */
  readonly signal: AbortSignal
}

/** The result for one partition of a fetch. */
export interface ShareFetchResult extends AcquiredRecords {
  readonly partition: SessionPartition
  readonly error: KafkaError | null
}

interface OpenedPartition {
  readonly partition: SessionPartition
  /** Null if the partition cannot be read on this broker. */
  readonly sharePartition: SharePartition | null
  readonly error: KafkaError | null
}

/** Fetches and acquires records. Returns one result per partition, in the requested order. */
export function fetchAndAcquire(
  sharePartitions: SharePartitionManager,
  replicas: Pick<ReplicaManager, 'wait'>,
  options: ShareFetchOptions,
): Promise<ShareFetchResult[]> {
  const openedPartitions = options.partitions.map((partition) =>
    openPartition(sharePartitions, options.member.groupId, partition),
  )
  const watchedPartitions = openedPartitions.flatMap(({ sharePartition }) => sharePartition?.partition ?? [])
  return new Promise((resolve) => {
    const complete = () => resolve(options.signal.aborted ? [] : acquireAll(openedPartitions, options))
    const canComplete = () => canCompleteFetch(openedPartitions, options)
    if (options.maxRecords <= 0 || canComplete()) complete()
    else {
      replicas.wait(
        { canComplete, complete },
        { partitions: watchedPartitions, maxWaitMs: options.maxWaitMs, signal: options.signal },
      )
    }
  })
}

function openPartition(
  sharePartitions: SharePartitionManager,
  groupId: string,
  partition: SessionPartition,
): OpenedPartition {
  try {
    return { partition, sharePartition: sharePartitions.open({ groupId, ...partition }), error: null }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { partition, sharePartition: null, error }
  }
}

/** True when enough records are available, or all partitions have failed. */
function canCompleteFetch(openedPartitions: readonly OpenedPartition[], options: ShareFetchOptions): boolean {
  if (openedPartitions.every((openedPartition) => partitionError(openedPartition) !== null)) return true
  const readyPartitions = openedPartitions.flatMap(({ sharePartition }) =>
    sharePartition?.canAcquire === true ? [sharePartition] : [],
  )
  if (readyPartitions.length === 0) return false
  if (options.minBytes <= 1) return true
  let availableBytes = 0
  for (const sharePartition of readyPartitions) {
    availableBytes += measureReadableBytes(
      sharePartition,
      Math.min(options.maxBytes(), MAX_PARTITION_READ_BYTES),
    )
    if (availableBytes >= Math.min(options.minBytes, options.maxBytes())) return true
  }
  return false
}

function measureReadableBytes(sharePartition: SharePartition, maxBytes: number): number {
  try {
    return sharePartition.readableSizeBytes(maxBytes)
  } catch (error) {
    // Report unlimited bytes, so that the fetch completes immediately. The actual read then fails with the same error,
    // which the client receives.
    if (error instanceof KafkaError) return Number.POSITIVE_INFINITY
    throw error
  }
}

function acquireAll(
  openedPartitions: readonly OpenedPartition[],
  options: ShareFetchOptions,
): ShareFetchResult[] {
  let remainingBytes = options.maxBytes()
  let remainingRecords = options.maxRecords
  let hasRecords = false
  return openedPartitions.map((openedPartition) => {
    const error = partitionError(openedPartition)
    const { partition, sharePartition } = openedPartition
    if (error !== null || sharePartition === null) return { ...NO_RECORDS, partition, error }
    if (remainingRecords <= 0 || (remainingBytes <= 0 && hasRecords))
      return { ...NO_RECORDS, partition, error: null }
    try {
      const acquiredRecords = sharePartition.acquire({
        memberId: options.member.memberId,
        maxBytes: Math.max(0, Math.min(remainingBytes, MAX_PARTITION_READ_BYTES)),
        minOneMessage: !hasRecords,
        maxRecords: remainingRecords,
        batchSize: options.batchSize,
        isRecordLimitMode: options.isRecordLimitMode,
        allocate: options.allocate,
      })
      remainingBytes -= acquiredRecords.records.length
      for (const { first, last } of acquiredRecords.acquiredRanges) remainingRecords -= last - first + 1
      hasRecords ||= acquiredRecords.acquiredRanges.length > 0
      return { ...acquiredRecords, partition, error: null }
    } catch (acquireError) {
      if (!(acquireError instanceof KafkaError)) throw acquireError
      return { ...NO_RECORDS, partition, error: acquireError }
    }
  })
}

function partitionError({ sharePartition, error }: OpenedPartition): KafkaError | null {
  return error ?? sharePartition?.failure ?? null
}
