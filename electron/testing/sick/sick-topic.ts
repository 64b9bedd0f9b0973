/** The records, transactions and groups that the jobs of `sick-jobs.ts` read, on a simulated or a real cluster. */
import type { KafkaClient, SentRecord } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'

export const TOPIC = 'prod.eu-west-1.checkout.customer-order-placed.v1'
export const GROUP_IDS = Array.from({ length: 6 }, (_, index) => `prod.billing-service.listener-${index}`)
export const COMMITTED_OFFSET = 2

export type Truth = Awaited<ReturnType<SickTopic['readTruth']>>

export class SickTopic {
  /** It is beside the brokers, so no fault of a laptop affects it. */
  readonly operator: KafkaClient
  readonly partitionCount: number
  readonly #committedRecords: SentRecord[] = []
  #recordCount = 0

  constructor(operator: KafkaClient, partitionCount: number) {
    this.operator = operator
    this.partitionCount = partitionCount
  }

  /** Leaves a committed, an aborted and perhaps an open transaction in each partition of the topic, which must exist. */
  async fill(leavesOpen: () => boolean): Promise<void> {
    const { operator } = this
    await this.write(3)
    const producer = operator.transactionalProducer({
      transactionalId: 'checkout',
      transactionTimeoutMs: 600_000,
    })
    await producer.init()
    for (const ending of ['commit', 'abort', ...(leavesOpen() ? [null] : [])] as const) {
      await producer.begin()
      const sent = await Promise.all(
        this.partitions.map((partition) => producer.send(this.#createRecord(partition))),
      )
      if (ending === 'commit') this.#committedRecords.push(...sent)
      if (ending !== null) await producer[ending]()
    }
    const offsets = this.partitions.map((partition) => ({
      topic: TOPIC,
      partition,
      offset: COMMITTED_OFFSET,
    }))
    for (const groupId of GROUP_IDS) throwFirstError(await operator.admin.alterGroupOffsets(groupId, offsets))
  }

  get partitions(): number[] {
    return Array.from({ length: this.partitionCount }, (_, partition) => partition)
  }

  /** Writes `count` records to each partition, and waits for all in-sync replicas. */
  async write(count: number): Promise<void> {
    const producer = this.operator.producer({ lingerMs: 0 })
    const records = this.partitions.flatMap((partition) =>
      Array.from({ length: count }, () => this.#createRecord(partition)),
    )
    this.#committedRecords.push(...(await Promise.all(records.map((record) => producer.send(record)))))
    await producer.close()
  }

  #createRecord(partition: number) {
    this.#recordCount += 1
    const value = Buffer.from(JSON.stringify({ total: this.#recordCount }))
    return { topic: TOPIC, partition, key: Buffer.from(`order-${this.#recordCount}`), value }
  }

  /** Returns the acknowledged records that a committed read must find, and what the leaders say. */
  async readTruth() {
    const { operator } = this
    const listEnds = async (isolation: 'readCommitted' | 'readUncommitted') => {
      const queries = this.partitions.map((partition) => ({ topic: TOPIC, partition, timestampMs: -1 }))
      return throwFirstError(await operator.admin.listOffsets(queries, { isolation })).map(
        ({ offset }) => offset,
      )
    }
    const [endOffsets, stableOffsets] = await Promise.all([
      listEnds('readUncommitted'),
      listEnds('readCommitted'),
    ])
    const places = this.#committedRecords.filter(
      ({ partition, offset }) => offset < (stableOffsets[partition] ?? 0),
    )
    const descriptions = await operator.admin.describeGroups(GROUP_IDS)
    const coordinatorIds = new Map(descriptions.map(({ groupId, coordinatorId }) => [groupId, coordinatorId]))
    return { endOffsets, places, coordinatorIds }
  }
}
