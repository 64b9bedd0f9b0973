/**
 * A share group member for tests. It sends heartbeats to the coordinator, opens one share session with each partition
 * leader, and acknowledges every record. It also collects error codes, and detects redelivery of acknowledged records.
 */
import { metadata } from '#broker/protocol/generated/metadata'
import { shareAcknowledge } from '#broker/protocol/generated/share-acknowledge'
import { shareFetch } from '#broker/protocol/generated/share-fetch'
import { shareGroupHeartbeat } from '#broker/protocol/generated/share-group-heartbeat'
import { splitBatches } from '#broker/protocol/record-batch'
import { decodeRecords } from '#broker/protocol/record-batch-records'
import { findCoordinatorAddress, responseErrorName, type Topic } from './raw-calls.ts'
import { ConnectionClosedError, RawClient } from './raw-client.ts'

const HEARTBEAT_INTERVAL_MS = 100
const ACCEPT = 1
const GAP = 0

/** The combined results of all members of a group. */
export class ShareGroupResults {
  /** Values that were acknowledged successfully. */
  readonly acknowledgedValues = new Set<string>()
  /** Number of deliveries per value. */
  readonly deliveryCounts = new Map<string, number>()
  /** Values that were delivered again after a successful acknowledgement. */
  readonly redeliveredAcknowledgedValues: string[] = []
  /** The names of all top-level and partition-level errors in the responses. */
  readonly errors = new Set<string>()

  countDelivery(value: string): void {
    this.deliveryCounts.set(value, (this.deliveryCounts.get(value) ?? 0) + 1)
    if (this.acknowledgedValues.has(value)) this.redeliveredAcknowledgedValues.push(value)
  }
}

/** A share session with a partition leader. */
interface Session {
  readonly client: RawClient
  epoch: number
}

interface AcquiredRange {
  readonly partition: number
  readonly firstOffset: number
  readonly lastOffset: number
  /** Values by offset. Control records have no entry. */
  readonly values: ReadonlyMap<number, string>
}

export class ShareReader {
  readonly results: ShareGroupResults
  readonly #options: { readonly group: string; readonly topic: Topic; readonly memberId: string }
  readonly #getBrokerAddresses: () => readonly string[]
  readonly #sessions = new Map<string, Session>()
  #coordinator: RawClient | null = null
  #memberEpoch = 0
  #lastHeartbeatAtMs = 0
  #isRunning = true
  assignedPartitions: readonly number[] = []
  readonly #whenStopped: Promise<void>

  /** @param bootstrap returns the broker addresses. The first address must be reachable. */
  constructor(
    options: { readonly group: string; readonly topic: Topic; readonly memberId: string },
    results: ShareGroupResults,
    bootstrap: () => readonly string[],
  ) {
    this.#options = options
    this.results = results
    this.#getBrokerAddresses = bootstrap
    this.#whenStopped = this.#run()
  }

  async stop(): Promise<void> {
    this.#isRunning = false
    await this.#whenStopped
  }

  async #run(): Promise<void> {
    while (this.#isRunning) {
      await this.#resetConnectionsOnError(() => this.#heartbeat())
      await this.#resetConnectionsOnError(() => this.#fetchAndAcknowledge())
      await new Promise((resolve) => setTimeout(resolve, 10))
    }
    this.#memberEpoch = -1
    this.#lastHeartbeatAtMs = 0
    await this.#resetConnectionsOnError(() => this.#heartbeat())
    this.#closeConnections()
  }

  /**
   * Runs `task`. After a connection error or an error response, closes all connections, so that the next attempt looks
   * up the coordinator and the leaders again.
   */
  async #resetConnectionsOnError(task: () => Promise<void>): Promise<void> {
    try {
      await task()
    } catch (error) {
      const isNetworkError = error instanceof Error && 'code' in error
      if (!(error instanceof ConnectionClosedError) && !(error instanceof TypeError) && !isNetworkError)
        throw error
      this.#closeConnections()
    }
  }

  #closeConnections(): void {
    this.#coordinator?.close()
    this.#coordinator = null
    for (const { client } of this.#sessions.values()) client.close()
    this.#sessions.clear()
  }

  async #heartbeat(): Promise<void> {
    if (performance.now() - this.#lastHeartbeatAtMs < HEARTBEAT_INTERVAL_MS) return
    const { group, topic, memberId } = this.#options
    this.#coordinator ??= await this.#withAnyBroker(async (client) =>
      RawClient.connect(await findCoordinatorAddress(client, group)),
    )
    const response = await this.#coordinator.call(
      shareGroupHeartbeat,
      {
        groupId: group,
        memberId,
        memberEpoch: this.#memberEpoch,
        subscribedTopicNames: this.#memberEpoch === 0 ? [topic.name] : null,
      },
      1,
    )
    this.#lastHeartbeatAtMs = performance.now()
    const error = responseErrorName(response)
    this.#collectError(response)
    if (error === 'NONE') {
      this.#memberEpoch = response.memberEpoch
      if (response.assignment !== null)
        this.assignedPartitions = response.assignment.topicPartitions[0]?.partitions ?? []
    } else if (error === 'FENCED_MEMBER_EPOCH' || error === 'UNKNOWN_MEMBER_ID') {
      this.#memberEpoch = 0
      this.assignedPartitions = []
    } else throw new TypeError(`heartbeat: ${error}`)
  }

  async #fetchAndAcknowledge(): Promise<void> {
    if (this.assignedPartitions.length === 0) return
    for (const [address, assignedPartitions] of await this.#groupPartitionsByLeader()) {
      const session = this.#sessions.get(address) ?? {
        client: await RawClient.connect(address),
        epoch: 0,
      }
      this.#sessions.set(address, session)
      for (const range of await this.#fetch(session, assignedPartitions))
        await this.#acknowledge(session, range)
    }
  }

  async #groupPartitionsByLeader(): Promise<Map<string, number[]>> {
    const { topic } = this.#options
    const { brokers, topics } = await this.#withAnyBroker((client) =>
      client.call(metadata, { topics: [{ name: topic.name }], allowAutoTopicCreation: false }, 12),
    )
    const partitionsByAddress = new Map<string, number[]>()
    for (const { partitionIndex, leaderId } of topics[0]?.partitions ?? []) {
      const broker = brokers.find(({ nodeId }) => nodeId === leaderId)
      if (broker === undefined || !this.assignedPartitions.includes(partitionIndex)) continue
      const address = `${broker.host}:${broker.port}`
      partitionsByAddress.set(address, [...(partitionsByAddress.get(address) ?? []), partitionIndex])
    }
    return partitionsByAddress
  }

  async #fetch(session: Session, assignedPartitions: readonly number[]): Promise<AcquiredRange[]> {
    const { group, topic, memberId } = this.#options
    const response = await session.client.call(
      shareFetch,
      {
        groupId: group,
        memberId,
        shareSessionEpoch: session.epoch,
        maxWaitMs: 100,
        minBytes: 1,
        maxBytes: 1_000_000,
        maxRecords: 20,
        batchSize: 20,
        topics: [
          {
            topicId: topic.topicId,
            partitions: assignedPartitions.map((partitionIndex) => ({
              partitionIndex,
              acknowledgementBatches: [],
            })),
          },
        ],
        forgottenTopicsData: [],
      },
      2,
    )
    this.#collectError(response)
    if (response.errorCode !== 0) throw new TypeError(`fetch: ${responseErrorName(response)}`)
    session.epoch += 1
    return response.responses.flatMap((response) =>
      response.partitions.flatMap((partitionResponse) => {
        this.#collectError(partitionResponse)
        const values = decodeValuesByOffset(partitionResponse.records ?? Buffer.alloc(0))
        return partitionResponse.acquiredRecords.map(({ firstOffset, lastOffset }) => ({
          partition: partitionResponse.partitionIndex,
          firstOffset,
          lastOffset,
          values,
        }))
      }),
    )
  }

  async #acknowledge(
    session: Session,
    { partition, firstOffset, lastOffset, values }: AcquiredRange,
  ): Promise<void> {
    const { group, topic, memberId } = this.#options
    const acknowledgeTypes: number[] = []
    for (let offset = firstOffset; offset <= lastOffset; offset += 1) {
      const value = values.get(offset)
      if (value !== undefined) this.results.countDelivery(value)
      acknowledgeTypes.push(value === undefined ? GAP : ACCEPT)
    }
    const response = await session.client.call(
      shareAcknowledge,
      {
        groupId: group,
        memberId,
        shareSessionEpoch: session.epoch,
        topics: [
          {
            topicId: topic.topicId,
            partitions: [
              {
                partitionIndex: partition,
                acknowledgementBatches: [{ firstOffset, lastOffset, acknowledgeTypes }],
              },
            ],
          },
        ],
      },
      2,
    )
    this.#collectError(response)
    if (response.errorCode !== 0) throw new TypeError(`acknowledge: ${responseErrorName(response)}`)
    session.epoch += 1
    const partitionResult = response.responses[0]?.partitions[0]
    if (partitionResult !== undefined) this.#collectError(partitionResult)
    if (partitionResult?.errorCode !== 0) return
    for (let offset = firstOffset; offset <= lastOffset; offset += 1) {
      const value = values.get(offset)
      if (value !== undefined) this.results.acknowledgedValues.add(value)
    }
  }

  #collectError(response: { readonly errorCode: number }): void {
    if (response.errorCode !== 0) this.results.errors.add(responseErrorName(response))
  }

  async #withAnyBroker<Value>(use: (client: RawClient) => Promise<Value>): Promise<Value> {
    const client = await RawClient.connect(this.#getBrokerAddresses()[0] ?? '')
    try {
      return await use(client)
    } finally {
      client.close()
    }
  }
}

function decodeValuesByOffset(records: Buffer): ReadonlyMap<number, string> {
  const values = new Map<number, string>()
  for (const header of splitBatches(records, 'tolerant')) {
    if (header.isControl) continue
    for (const { offset, value } of decodeRecords(records, header)) values.set(offset, String(value))
  }
  return values
}
