/** The traffic of a broker, in total and by topic, as in Kafka's `BrokerTopicMetrics`. */
import type { Clock } from '../base/clock.ts'
import type { MBeanRegistry } from './mbean-registry.ts'
import { Meter } from './meter.ts'

const NAMES = [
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

/** The name of a meter without `PerSec`. */
export type TopicMeterName = (typeof NAMES)[number]

/** The MBean of a topic appears with its first event, as in Kafka. */
export class TopicMetrics {
  readonly #clock: Clock
  readonly #meters: ReadonlyMap<
    TopicMeterName,
    { readonly total: Meter; readonly topics: Map<string, Meter> }
  >

  constructor(clock: Clock) {
    this.#clock = clock
    this.#meters = new Map(NAMES.map((name) => [name, { total: new Meter(clock), topics: new Map() }]))
  }

  /** `topic` is an existing topic, so that clients cannot create meters. Null counts only in the total. */
  mark(name: TopicMeterName, topic: string | null, count = 1): void {
    const meters = this.#meters.get(name)
    if (meters === undefined) return
    meters.total.count += count
    if (topic === null) return
    let meter = meters.topics.get(topic)
    if (meter === undefined) {
      meter = new Meter(this.#clock)
      meters.topics.set(topic, meter)
    }
    meter.count += count
  }

  /** Updates the rates. Call it every second: `mark` runs for each partition of a request, so it does not read the clock. */
  tick(): void {
    const nowMs = this.#clock.monotonicMs()
    for (const { total, topics } of this.#meters.values()) {
      total.mark(0, nowMs)
      for (const meter of topics.values()) meter.mark(0, nowMs)
    }
  }

  removeTopic(topic: string): void {
    for (const { topics } of this.#meters.values()) topics.delete(topic)
  }

  register(registry: MBeanRegistry): void {
    for (const [name, { total, topics }] of this.#meters) {
      const eventType = /Bytes|Messages/.exec(name)?.[0].toLowerCase() ?? 'requests'
      const prefix = `kafka.server:type=BrokerTopicMetrics,name=${name}PerSec`
      registry.add(prefix, () => total.attributes(eventType))
      registry.addEach(
        prefix,
        () => [...topics].map(([topic, meter]) => [{ topic }, meter] as const),
        (meter) => meter.attributes(eventType),
      )
    }
  }
}
