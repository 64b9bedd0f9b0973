/** Members of share groups for tests. Each member has its own connection and share session. */
import { assert } from '../base/assert.ts'
import type { ClientConnection } from '../client/connection/client-connection.ts'
import { findCoordinator } from '../protocol/generated/find-coordinator.ts'
import { initializeShareGroupState } from '../protocol/generated/initialize-share-group-state.ts'
import { readShareGroupState } from '../protocol/generated/read-share-group-state.ts'
import { shareAcknowledge } from '../protocol/generated/share-acknowledge.ts'
import { type ShareFetchRequestInput, shareFetch } from '../protocol/generated/share-fetch.ts'
import type { Uuid } from '../protocol/reader.ts'
import type { ClusterFixture } from './cluster-fixture.ts'
import { WAIT_TIMEOUT_MS } from './time-limits.ts'

/** Acknowledgement types for a range of offsets. */
export interface AckInput {
  readonly first: number
  readonly last: number
  readonly types: readonly number[]
}

/** The wire value of each acknowledgement type. */
export const ACK = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const

/** Initializes the state of a share partition, as the group coordinator does for a new subscription. */
export async function initializeShareState(
  cluster: ClusterFixture,
  key: { readonly groupId: string; readonly topicId: Uuid; readonly partition?: number },
  options: { readonly startOffset?: number; readonly stateEpoch?: number; readonly broker?: number } = {},
): Promise<void> {
  const { startOffset = 0, stateEpoch = 0 } = options
  await cluster.until(async () => {
    // The FindCoordinator request makes the broker create `__share_group_state`.
    const coordinatorKeys = [`${key.groupId}:${key.topicId}:${key.partition ?? 0}`]
    await cluster.call(findCoordinator, { keyType: 2, coordinatorKeys }, { version: 6 })
    for (const broker of options.broker === undefined ? cluster.brokerIds : [options.broker]) {
      const { results } = await cluster.call(
        initializeShareGroupState,
        {
          groupId: key.groupId,
          topics: [
            {
              topicId: key.topicId,
              partitions: [{ partition: key.partition ?? 0, stateEpoch, startOffset }],
            },
          ],
        },
        { version: 0, broker },
      )
      if (results[0]?.partitions[0]?.errorCode === 0) return true
    }
    return false
  })
}

/** Reads the stored state of a share partition from its coordinator. */
export async function readStoredState(
  cluster: ClusterFixture,
  key: { readonly groupId: string; readonly topicId: Uuid; readonly partition?: number },
  leaderEpoch = 0,
) {
  for (const broker of cluster.brokerIds) {
    const { results } = await cluster.call(
      readShareGroupState,
      {
        groupId: key.groupId,
        topics: [{ topicId: key.topicId, partitions: [{ partition: key.partition ?? 0, leaderEpoch }] }],
      },
      { version: 0, broker },
    )
    const partitionState = results[0]?.partitions[0]
    if (partitionState?.errorCode === 0) return partitionState
  }
  return null
}

/** Makes the leader load the share partition before the first fetch of a test. */
export async function loadSharePartition(
  cluster: ClusterFixture,
  key: { readonly groupId: string; readonly topicId: Uuid },
): Promise<void> {
  const member = await ShareMember.join(cluster, { ...key, memberId: 'loader' })
  // The first fetch triggers the load. The second fetch is an extra round trip, which ensures that the load has
  // started.
  await member.fetch({ maxRecords: 0 })
  await member.fetch({ maxRecords: 0, maxWaitMs: 0 })
  // Leave the share session open, because the leader unloads the partition when the last session of the group ends.
}

/** A member of a share group with a session on one broker. */
export class ShareMember {
  readonly memberId: string
  readonly #connection: ClientConnection
  readonly #groupId: string
  readonly #topicId: Uuid
  #sessionEpoch = 0

  static async join(
    cluster: ClusterFixture,
    options: {
      readonly groupId: string
      readonly memberId: string
      readonly topicId: Uuid
      readonly broker?: number
    },
  ): Promise<ShareMember> {
    return new ShareMember(await cluster.connect({ broker: options.broker ?? 1 }), options)
  }

  private constructor(
    connection: ClientConnection,
    options: { readonly groupId: string; readonly memberId: string; readonly topicId: Uuid },
  ) {
    this.#connection = connection
    this.#groupId = options.groupId
    this.memberId = options.memberId
    this.#topicId = options.topicId
  }

  /** Sends a ShareFetch request for partition 0. The request also contains the acknowledgements in `acks`. */
  async fetch(
    options: Partial<ShareFetchRequestInput> & {
      readonly acks?: readonly AckInput[]
      readonly version?: number
    } = {},
  ) {
    const { acks = [], version = 2, ...rest } = options
    const response = await this.#connection.send(
      shareFetch,
      {
        groupId: this.#groupId,
        memberId: this.memberId,
        shareSessionEpoch: this.#sessionEpoch,
        maxWaitMs: 0,
        minBytes: 1,
        maxBytes: 1_000_000,
        maxRecords: 500,
        batchSize: 500,
        topics: [
          {
            topicId: this.#topicId,
            partitions: [{ partitionIndex: 0, acknowledgementBatches: acks.map(toAcknowledgementBatch) }],
          },
        ],
        forgottenTopicsData: [],
        ...rest,
      },
      { version, timeoutMs: WAIT_TIMEOUT_MS },
    )
    if (response.errorCode === 0 && rest.shareSessionEpoch === undefined) this.#sessionEpoch += 1
    return response
  }

  /** Sends a ShareFetch request and returns the acquired ranges as `[firstOffset, lastOffset, deliveryCount]`. */
  async acquire(options: Parameters<ShareMember['fetch']>[0] = {}): Promise<[number, number, number][]> {
    const { responses, errorCode } = await this.fetch(options)
    assert(errorCode === 0, 'the ShareFetch request must succeed', { errorCode })
    const partition = responses[0]?.partitions[0]
    assert(
      partition === undefined || partition.errorCode === 0,
      'the partition response must not contain an error',
      {
        errorCode: partition?.errorCode,
      },
    )
    return (partition?.acquiredRecords ?? []).map(({ firstOffset, lastOffset, deliveryCount }) => [
      firstOffset,
      lastOffset,
      deliveryCount,
    ])
  }

  /**
   * Acknowledges records of partition 0. Returns the top-level error code if it is not 0, and otherwise the partition's
   * error code.
   */
  async acknowledge(
    acks: readonly AckInput[],
    options: { readonly epoch?: number; readonly isRenewAck?: boolean } = {},
  ): Promise<number> {
    const response = await this.#connection.send(
      shareAcknowledge,
      {
        groupId: this.#groupId,
        memberId: this.memberId,
        shareSessionEpoch: options.epoch ?? this.#sessionEpoch,
        isRenewAck: options.isRenewAck ?? false,
        topics: [
          {
            topicId: this.#topicId,
            partitions: [{ partitionIndex: 0, acknowledgementBatches: acks.map(toAcknowledgementBatch) }],
          },
        ],
      },
      { version: 2, timeoutMs: WAIT_TIMEOUT_MS },
    )
    if (response.errorCode !== 0) return response.errorCode
    if (options.epoch === undefined) this.#sessionEpoch += 1
    return response.responses[0]?.partitions[0]?.errorCode ?? 0
  }

  /** Closes the connection. */
  disconnect(): void {
    this.#connection.close()
  }
}

function toAcknowledgementBatch({ first, last, types }: AckInput) {
  return { firstOffset: first, lastOffset: last, acknowledgeTypes: [...types] }
}
