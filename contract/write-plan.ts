/**
 * What Loupe has learned from the newest records of a topic, and will do to the records that it writes there. A service makes
 * the plan from one sample. Whoever shows it passes it on to the send, which then writes exactly that and reads nothing.
 * A plan leaves the service, so it contains no key and no value of a record.
 */
import { z } from 'zod'
import { FormatName } from './payload-formats.ts'
import { MAX_VALUE_BYTES, PartitionIndex } from './values.ts'

/**
 * The ways in which clients choose the partition of a key: Java (and KafkaJS 2, franz-go and kafka-python), librdkafka, Sarama
 * (and kafka-go), Kafka Streams for a windowed key, and KafkaJS 1. The first is Kafka's default.
 */
export const Partitioner = z.enum(['murmur2', 'crc32', 'fnv1a', 'streams-window', 'kafkajs-legacy'])
export type Partitioner = z.infer<typeof Partitioner>

/** A partitioner, or `auto` for that of the topic's producers. */
export const PartitionerChoice = z.enum(['auto', ...Partitioner.options])
export type PartitionerChoice = z.infer<typeof PartitionerChoice>

/** What happens to the keys or to the values. */
export const PartPlan = z.object({
  /** Set if the format or the schema comes from the newest record, and neither from the user nor from the topic's subject. */
  guess: z.object({ format: FormatName, hasSchema: z.boolean(), description: z.string() }).nullable(),
  /** This field and the next three apply to text in the format `auto`. */
  integerFormat: z.enum(['int32', 'int64']).nullable(),
  /** The model is the newest envelope of Connect, without its payload. */
  envelope: z.object({ model: z.string().max(MAX_VALUE_BYTES), hasNumericDecimals: z.boolean() }).nullable(),
  /** The headers in which Spring names the class, and the kinds of JSON that have had them. */
  springType: z
    .object({ headers: z.array(z.object({ key: z.string(), text: z.string() })), kinds: z.array(z.string()) })
    .nullable(),
  /** What the records show, but Loupe does not follow. */
  doubt: z.enum(['bytes', 'few-envelopes', 'few-types', 'several-types']).nullable(),
  /** For an import: the subjects and Protobuf messages of the records, the newest first. */
  types: z.array(z.object({ subject: z.string().optional(), message: z.string().optional() })).optional(),
})
export type PartPlan = z.infer<typeof PartPlan>

/** Where records with a key go. */
export const Placement = z.object({
  partitionCount: z.number().int().min(1),
  partitioner: Partitioner,
  /** Why this partitioner. Without `chosen` or `detected`, it is Kafka's default. */
  reason: z.enum(['chosen', 'detected', 'default', 'few-keys', 'no-fit']),
  /**
   * The sampled keys whose newest value is not where the partitioner puts it. A tombstone always follows such a key. A value
   * does too, unless `hasMoved` says that the producers themselves now use the partitioner's place.
   */
  strayKeys: z.array(z.object({ digest: z.string(), partition: PartitionIndex, hasMoved: z.boolean() })),
})
export type Placement = z.infer<typeof Placement>

/** See the top of this file. */
export const WritePlan = z.object({
  key: PartPlan,
  value: PartPlan,
  /** True if the records are CloudEvents in the binary mode. */
  hasEvents: z.boolean(),
  /** True if no record could be read, as with a login that may only write. */
  isBlind: z.boolean(),
  placement: Placement,
  /** The id of the key schema, if its subject has earlier versions, in which the topic can have the same key. */
  evolvedKeyId: z.number().int().optional(),
})
export type WritePlan = z.infer<typeof WritePlan>

/** A partitioner that the user has chosen places every key, wherever the topic has it. */
export function withPartitioner(plan: WritePlan, partitioner: PartitionerChoice = 'auto'): WritePlan {
  if (partitioner === 'auto') return plan
  return { ...plan, placement: { ...plan.placement, partitioner, reason: 'chosen', strayKeys: [] } }
}
