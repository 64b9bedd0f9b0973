/**
 * A fetch of a share group member. It waits until one of the requested partitions has records to acquire.
 * Records are acquired only when the response is built, so a waiting fetch or a disconnected client holds no
 * locks.
 */
import type { Allocate } from '../base/buffer-pool.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { MAX_PARTITION_READ_BYTES } from './limits.ts'
import { type AcquiredRecords, NO_RECORDS, type SharePartition } from './share-partition.ts'
import type { SharePartitions } from './share-partitions.ts'
import type { SessionMember, SessionPartition } from './share-sessions.ts'

/** A ShareFetch request. */
export interface ShareFetchOptions {
  readonly member: SessionMember
  /** The broker reads the partitions in this order. */
  readonly partitions: readonly SessionPartition[]
  readonly maxWaitMs: number
  readonly minBytes: number
  readonly maxBytes: () => number
  readonly maxRecords: number
  readonly batchSize: number
  readonly isRecordLimitMode: boolean
  readonly allocate: Allocate
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal
}

/** The result for one partition of a fetch. */
export interface ShareFetchResult extends AcquiredRecords {
  readonly partition: SessionPartition
  readonly error: KafkaError | null
}

interface FetchTarget {
  readonly partition: SessionPartition
  /** Null if the partition cannot be read on this broker. */
  readonly sharePartition: SharePartition | null
  readonly error: KafkaError | null
}

/** Fetches and acquires records. One result per partition, in the requested order. */
export function fetchShared(
  partitions: SharePartitions,
  replicas: Pick<ReplicaManager, 'wait'>,
  options: ShareFetchOptions,
): Promise<ShareFetchResult[]> {
  const targets = options.partitions.map((partition) =>
    openTarget(partitions, options.member.groupId, partition),
  )
  const watchedPartitions = targets.flatMap(({ sharePartition: shared }) => shared?.partition ?? [])
  return new Promise((resolve) => {
    const complete = () => resolve(options.signal.aborted ? [] : acquireAll(targets, options))
    const check = () => isReady(targets, options)
    if (options.maxRecords <= 0 || check()) complete()
    else {
      replicas.wait(
        { check, complete },
        { partitions: watchedPartitions, maxWaitMs: options.maxWaitMs, signal: options.signal },
      )
    }
  })
}

function openTarget(partitions: SharePartitions, groupId: string, partition: SessionPartition): FetchTarget {
  try {
    return { partition, sharePartition: partitions.open({ groupId, ...partition }), error: null }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { partition, sharePartition: null, error }
  }
}

/** True when enough records are available, or all partitions have failed. */
function isReady(targets: readonly FetchTarget[], options: ShareFetchOptions): boolean {
  if (targets.every((target) => errorOf(target) !== null)) return true
  const readyPartitions = targets.flatMap(({ sharePartition: shared }) =>
    shared?.canAcquire === true ? [shared] : [],
  )
  if (readyPartitions.length === 0) return false
  if (options.minBytes <= 1) return true
  let bytes = 0
  for (const sharePartition of readyPartitions) {
    bytes += readableBytesOf(sharePartition, Math.min(options.maxBytes(), MAX_PARTITION_READ_BYTES))
    if (bytes >= Math.min(options.minBytes, options.maxBytes())) return true
  }
  return false
}

function readableBytesOf(sharePartition: SharePartition, maxBytes: number): number {
  try {
    return sharePartition.readableBytes(maxBytes)
  } catch (error) {
    // Complete the fetch now. The actual read will hit the same error and return it to the client.
    if (error instanceof KafkaError) return Number.POSITIVE_INFINITY
    throw error
  }
}

function acquireAll(targets: readonly FetchTarget[], options: ShareFetchOptions): ShareFetchResult[] {
  let remainingBytes = options.maxBytes()
  let remainingRecords = options.maxRecords
  let hasRecords = false
  return targets.map((target) => {
    const error = errorOf(target)
    const { partition, sharePartition: shared } = target
    if (error !== null || shared === null) return { ...NO_RECORDS, partition, error }
    if (remainingRecords <= 0 || (remainingBytes <= 0 && hasRecords))
      return { ...NO_RECORDS, partition, error: null }
    try {
      const result = shared.acquire({
        memberId: options.member.memberId,
        maxBytes: Math.max(0, Math.min(remainingBytes, MAX_PARTITION_READ_BYTES)),
        minOneMessage: !hasRecords,
        maxRecords: remainingRecords,
        batchSize: options.batchSize,
        isRecordLimitMode: options.isRecordLimitMode,
        allocate: options.allocate,
      })
      remainingBytes -= result.records.length
      for (const { first, last } of result.acquired) remainingRecords -= last - first + 1
      hasRecords ||= result.acquired.length > 0
      return { ...result, partition, error: null }
    } catch (failure) {
      if (!(failure instanceof KafkaError)) throw failure
      return { ...NO_RECORDS, partition, error: failure }
    }
  })
}

function errorOf({ sharePartition: shared, error }: FetchTarget): KafkaError | null {
  return error ?? shared?.failure ?? null
}
