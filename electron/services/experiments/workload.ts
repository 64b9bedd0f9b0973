/** A producer that writes numbered records at a fixed rate, and a consumer that follows it. */

import { delay, describeError, SECOND_MS } from '#broker/base'
import { KafkaClient, type Producer } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import type { Load } from '#contract/kafka/experiments'
import type { TrackedRecord } from './count-records.ts'

export const TOPIC = 'experiment'

/** Kafka's default of 30 s would outlast most faults. This value suits the short timeouts of the cluster. */
const REQUEST_TIMEOUT_MS = 3 * SECOND_MS
const SEND_INTERVAL_MS = 10
const RETRY_DELAY_MS = 100
const ACKS = { '0': 0, '1': 1, all: -1 } as const
const MARKER = { topic: TOPIC, key: null, value: null }

const { clock } = systemRuntime

export function openClient(bootstrap: string): KafkaClient {
  return new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'loupe-experiment',
    runtime: systemRuntime,
    requestTimeoutMs: REQUEST_TIMEOUT_MS,
  })
}

/** Runs until its thread ends. */
export class Workload {
  /** By record number. */
  readonly records: TrackedRecord[] = []
  readonly readTimesMs: number[] = []
  sendError: string | null = null
  // Separate clients, so that the consumer does not tell the producer about a new leader.
  readonly #writer: KafkaClient
  readonly #reader: KafkaClient
  readonly #producer: Producer
  #startedAtMs = 0
  #stopSending: (() => void) | null = null

  constructor(bootstrap: string, { acks, isIdempotent }: Load) {
    this.#writer = openClient(bootstrap)
    this.#reader = openClient(bootstrap)
    this.#producer = this.#writer.producer({ acks: ACKS[acks], isIdempotent, lingerMs: 0 })
  }

  get elapsedMs(): number {
    return Math.round(clock.monotonicMs() - this.#startedAtMs)
  }

  async start(recordsPerSec: number): Promise<void> {
    await this.#writer.producer().send(MARKER) // waits until the followers fetch
    await this.#producer.send(MARKER)
    this.#startedAtMs = clock.monotonicMs()
    this.#stopSending = clock.every(SEND_INTERVAL_MS, () => {
      const dueCount = (this.elapsedMs * recordsPerSec) / SECOND_MS
      while (this.records.length < dueCount) this.#send()
    })
    void this.#follow()
  }

  /** Resolves when every record is acknowledged or has failed. */
  async stop(): Promise<void> {
    this.#stopSending?.()
    await this.#producer.flush()
    this.#stopSending = null
  }

  /** Reads the whole log, and sets the `copyCount` of the records. */
  async countCopies(): Promise<void> {
    // Once a later record is committed, a record that is still being replicated cannot be taken for lost.
    const { offset: endOffset } = await this.#writer.producer({ isIdempotent: false }).send(MARKER)
    const consumer = this.#writer.consumer()
    consumer.assign([{ topic: TOPIC, partition: 0, offset: 0 }])
    while ((consumer.position(TOPIC, 0) ?? 0) <= endOffset)
      for (const { value } of await consumer.poll()) {
        const record = value === null ? undefined : this.records[Number(value.toString())]
        if (record !== undefined) record.copyCount += 1
      }
  }

  #send(): void {
    const record: TrackedRecord = { sentAtMs: this.elapsedMs, acknowledgedAtMs: null, copyCount: 0 }
    this.#producer.send({ topic: TOPIC, key: null, value: Buffer.from(String(this.records.length)) }).then(
      () => (record.acknowledgedAtMs = this.elapsedMs),
      (error: unknown) => (this.sendError ??= describeError(error)),
    )
    this.records.push(record)
  }

  async #follow(): Promise<void> {
    const consumer = this.#reader.consumer()
    consumer.assign([{ topic: TOPIC, partition: 0, offset: 0 }])
    while (this.#stopSending !== null) {
      try {
        if ((await consumer.poll()).length > 0) this.readTimesMs.push(this.elapsedMs)
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        await delay(clock, RETRY_DELAY_MS) // the report shows the failure as an outage
      }
    }
  }
}
