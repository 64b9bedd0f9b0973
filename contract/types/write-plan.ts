/**
 * What Loupe has learned from the newest records of a topic, and will do to the records that it writes there. A service makes
 * the plan from one sample. Whoever shows it passes it on to the send, which then writes exactly that and reads nothing.
 * A plan leaves the service, so it contains no key and no value of a record.
 */
import { z } from 'zod'
import { ALLOWANCE_LABELS } from '#broker/model'
import type { Choice } from '../errors.ts'
import { FormatName } from '../payload-formats.ts'
import { MAX_VALUE_BYTES, PartitionIndex } from '../values.ts'

/**
 * The ways in which clients choose the partition of a key: Java (and KafkaJS 2, franz-go and kafka-python), librdkafka, Sarama
 * (and kafka-go), Kafka Streams for a windowed key, and KafkaJS 1. The first is Kafka's default.
 */
export const Partitioner = z.enum(['murmur2', 'crc32', 'fnv1a', 'streams-window', 'kafkajs-legacy'])
export type Partitioner = z.infer<typeof Partitioner>

/** A partitioner, or `auto` for that of the topic's producers. */
export const PartitionerChoice = z.enum(['auto', ...Partitioner.options])
export type PartitionerChoice = z.infer<typeof PartitionerChoice>

/** A guarantee that the user gives up for one write. The cast is safe, because the names are the keys of the type. */
export const Allowance = z.enum(Object.keys(ALLOWANCE_LABELS) as (keyof typeof ALLOWANCE_LABELS)[])
export type Allowance = z.infer<typeof Allowance>

/** The field `allow` of a write. A confirmation never stands for an allowance. */
export const Allowances = z.array(Allowance).optional()

/** Returns the choice of a refusal that gives an allowance. */
export function allowChoice(allowance: Allowance): Choice {
  return { label: ALLOWANCE_LABELS[allowance], option: 'allow', value: allowance }
}

/** Returns `allow` with the allowance of a choice, if it gives one. */
export function withAllowance(
  allow: readonly Allowance[] | undefined,
  { option, value }: Choice,
): Allowance[] {
  return [...(allow ?? []), ...(option === 'allow' ? [Allowance.parse(value)] : [])]
}

/** The configs of a topic by name. Empty if the login may not read them. */
export const TopicConfigs = z.record(z.string(), z.string())
export type TopicConfigs = Readonly<z.infer<typeof TopicConfigs>>

/** The headers in which Spring names a class, and the kinds of JSON that have had them. */
export const SpringType = z.object({
  headers: z.array(z.object({ key: z.string(), text: z.string() })),
  kinds: z.array(z.string()),
  /** The fields that all its records have. They tell it from the other classes of the topic. */
  fields: z.array(z.string()),
})
export type SpringType = z.infer<typeof SpringType>

/** What happens to the keys or to the values. */
export const PartPlan = z.object({
  /** Set if the format or the schema comes from the newest record, and neither from the user nor from the topic's subject. */
  guess: z.object({ format: FormatName, hasSchema: z.boolean(), description: z.string() }).nullable(),
  /** What nearly all payloads are. `schema` means that they start with the id of one. */
  kind: z.enum(['json', 'schema', 'bytes']).nullable(),
  /** This field and the next two apply to text in the format `auto`. */
  integerFormat: z.enum(['int32', 'int64']).nullable(),
  /** The model is the newest envelope of Connect, without its payload. */
  envelope: z.object({ model: z.string().max(MAX_VALUE_BYTES), hasNumericDecimals: z.boolean() }).nullable(),
  springTypes: z.array(SpringType),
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
  /** True if the topic has keys, and keeps each of them in one partition. */
  hasKeys: z.boolean(),
  /**
   * The sampled keys whose newest value is not where the partitioner puts it. A tombstone always follows such a key. A value
   * does too, unless `hasMoved` says that the producers themselves now use the partitioner's place.
   */
  strayKeys: z.array(z.object({ digest: z.string(), partition: PartitionIndex, hasMoved: z.boolean() })),
})
export type Placement = z.infer<typeof Placement>

/** See the top of this file. */
export const WritePlan = z.object({
  topic: z.string(),
  configs: TopicConfigs,
  key: PartPlan,
  value: PartPlan,
  /** True if the records are CloudEvents in the binary mode. */
  hasEvents: z.boolean(),
  /** True if no record could be read, as with a login that may only write. */
  isBlind: z.boolean(),
  isEmpty: z.boolean(),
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
