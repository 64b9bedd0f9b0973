/** The traffic of a broker, in total and by topic, as in Kafka's `BrokerTopicMetrics`. */
import type { Clock } from '../../base/index.ts'
import type { MBeanRegistry } from './mbean-registry.ts'
import { Meter } from './meter.ts'

const METER_NAMES = [
  'MessagesIn',
  'BytesIn',
  'BytesOut',
  'BytesRejected',
  'ReplicationBytesIn',
  'ReplicationBytesOut',
  'ReassignmentBytesIn',
  'ReassignmentBytesOut',
  'TotalProduceRequests',
  'TotalFetchRequests',
  'FailedProduceRequests',
  'FailedFetchRequests',
  'InvalidMagicNumberRecords',
  'InvalidMessageCrcRecords',
  'InvalidOffsetOrSequenceRecords',
  'NoKeyCompactedTopicRecords',
] as const

/** The name of a meter, without the `PerSec` suffix. */
export type TopicMeterName = (typeof METER_NAMES)[number]

/**
 * One meter for the total of all topics, and one meter per topic. As in Kafka, the meter of a topic is created when the
 * first event for that topic is counted.
 */
class PerTopicMeters {
  readonly total: Meter
  readonly topics = new Map<string, Meter>()
  readonly #clock: Clock

  constructor(clock: Clock) {
    this.#clock = clock
    this.total = new Meter(clock)
  }

  /**
   * Counts events. Pass only topics that exist, so that clients cannot create arbitrary meters. If `topic` is null,
   * updates only the total.
   */
  mark(topic: string | null, count = 1): void {
    this.total.count += count
    if (topic === null) return
    let meter = this.topics.get(topic)
    if (meter === undefined) {
      meter = new Meter(this.#clock)
      this.topics.set(topic, meter)
    }
    meter.count += count
  }
}

/** All traffic meters of a broker. */
export class TopicMetrics {
  readonly meters: Readonly<Record<TopicMeterName, PerTopicMeters>>
  /**
   * The next four fields sum up consecutive appends to the same topic. `#updateMeters` adds the sums to the request,
   * message and byte meters.
   */
  #appendedTopic = ''
  #batchCount = 0
  #recordCount = 0
  #sizeBytes = 0

  constructor(clock: Clock) {
    const entries = METER_NAMES.map((name) => [name, new PerTopicMeters(clock)])
    this.meters = Object.fromEntries(entries)
  }

  /** Counts a batch that the leader has appended. */
  countAppend(topic: string, recordCount: number, sizeBytes: number): void {
    if (topic !== this.#appendedTopic) {
      this.#updateMeters()
      this.#appendedTopic = topic
    }
    this.#batchCount += 1
    this.#recordCount += recordCount
    this.#sizeBytes += sizeBytes
  }

  #updateMeters(): void {
    if (this.#batchCount === 0) return
    this.meters.TotalProduceRequests.mark(this.#appendedTopic, this.#batchCount)
    this.meters.MessagesIn.mark(this.#appendedTopic, this.#recordCount)
    this.meters.BytesIn.mark(this.#appendedTopic, this.#sizeBytes)
    this.#batchCount = 0
    this.#recordCount = 0
    this.#sizeBytes = 0
  }

  /**
   * Updates the rates. Call it every second. `mark` does not update the rates, because reading the clock for each
   * partition of a request would be too slow.
   */
  tick(nowMs: number): void {
    this.#updateMeters()
    for (const { total, topics } of Object.values(this.meters)) {
      total.mark(0, nowMs)
      for (const meter of topics.values()) meter.mark(0, nowMs)
    }
  }

  removeTopic(topic: string): void {
    this.#updateMeters()
    for (const { topics } of Object.values(this.meters)) topics.delete(topic)
  }

  register(registry: MBeanRegistry): void {
    for (const [name, { total, topics }] of Object.entries(this.meters)) {
      const eventType = /Bytes|Messages/.exec(name)?.[0].toLowerCase() ?? 'requests'
      const prefix = `kafka.server:type=BrokerTopicMetrics,name=${name}PerSec`
      registry.addFamily(
        prefix,
        () => {
          this.#updateMeters()
          return [[{}, total] as const, ...[...topics].map(([topic, meter]) => [{ topic }, meter] as const)]
        },
        (meter) => meter.attributes(eventType),
      )
    }
  }
}
