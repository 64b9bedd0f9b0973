/** The manifest of a `.loupe` file: everything but the records. It is data only, and names no file and no class. */
import { z } from 'zod'
import { GIB, MIB } from '../../base/index.ts'
import { RegistryConfig, StoredSchema } from '../../client/index.ts'
import { validateValue } from '../config/definition.ts'
import { topicConfigs } from '../config/topic-configs.ts'
import { MAX_BLOCK_BYTES } from './copy-block.ts'

/** The most bytes of record batches in one copy. */
export const MAX_COPY_BYTES = 4 * GIB
/** The most partitions of all topics in one copy. */
export const MAX_COPY_PARTITIONS = 5_000
/** The most schema versions in one copy. */
export const MAX_COPY_SCHEMAS = 20_000

/** The local cluster would run what these topics contain, such as connectors and queries, or take it for its own state. */
const SERVICE_TOPIC = /^(__|_schemas$|_loupe-|connect-(configs|offsets|status)$)/
/** These configs name brokers, storage or plugins of the source. */
const SITE_CONFIG = /^(confluent|remote|local|internal|loupe)\.|\.throttled\.replicas$/

/** False for the topics in which Kafka and the services keep their state. */
export function canCopyTopic(name: string): boolean {
  return /^[\w.-]{1,249}$/.test(name) && !/^\.\.?$/.test(name) && !SERVICE_TOPIC.test(name)
}

/** True if the local cluster accepts this topic config, and it means the same there. */
export function canCopyConfig(name: string, value: string): boolean {
  const definition = topicConfigs.get(name)
  return definition !== undefined && !SITE_CONFIG.test(name) && validateValue(definition, value) === null
}

const Count = z.int().min(0)
const Text = z.string().max(32_767)
const Place = z.object({ topic: Text, partition: Count, offset: Count })

const Block = z.object({
  position: Count,
  storedBytes: z
    .int()
    .min(1)
    .max(MAX_BLOCK_BYTES + MIB),
  sizeBytes: z.int().min(1).max(MAX_BLOCK_BYTES),
  crc: Count,
})

const Partition = z
  .object({ startOffset: Count, endOffset: Count, recordCount: Count, blocks: z.array(Block) })
  .refine(({ startOffset, endOffset }) => startOffset <= endOffset, 'the log ends before it starts')

const Topic = z.object({
  name: z.string().refine(canCopyTopic, 'a copy cannot contain a topic of this name'),
  replicationFactor: z.int().min(1),
  configs: z
    .record(z.string(), Text)
    .refine(
      (configs) => Object.entries(configs).every(([name, value]) => canCopyConfig(name, value)),
      'a copy cannot contain one of these configs',
    ),
  partitions: z.array(Partition).min(1),
})

/** The content of a `.loupe` file of version 1. */
export const CopyManifest = z.object({
  createdAtMs: Count,
  sourceName: Text,
  /** The record around which the copy was made, or at which its group is furthest behind. */
  focus: Place.nullable(),
  group: z
    .object({
      id: Text,
      isShare: z.boolean(),
      offsets: z
        .array(Place.extend({ offset: z.union([Count, z.string().regex(/^\d{16,19}$/)]), metadata: Text }))
        .max(MAX_COPY_PARTITIONS),
    })
    .nullable(),
  topics: z.array(Topic).min(1).max(MAX_COPY_PARTITIONS),
  registry: z.object({
    schemas: z.array(StoredSchema).max(MAX_COPY_SCHEMAS),
    /** A null subject stands for the whole registry. */
    configs: z.array(z.object({ subject: Text.nullable(), config: RegistryConfig })).max(MAX_COPY_SCHEMAS),
    /** The highest id in the records, so that no new schema gets an id that was unknown in the source. */
    highestId: Count,
  }),
  /** Null if nothing was masked. The patterns are only counted, because a pattern can be the secret itself. */
  masking: z
    .object({
      fieldRules: z.array(Text),
      patternCount: Count,
      maskedFields: z.array(Text),
      unmaskedFields: z.array(Text),
      /** A file of Loupe 0.3.0 lacks these four. */
      partlyMaskedFields: z.array(Text).optional(),
      keptNames: z.array(Text).optional(),
      exceptFields: z.array(Text).nullable().optional(),
      masksNames: z.boolean().optional(),
      checkedCount: Count,
      maskedCount: Count,
      undecodableCount: Count,
      undecodable: z.array(Place.extend({ reason: Text })),
      keepsUndecodable: z.boolean(),
    })
    .nullable(),
  /** What the copy lacks, and where it differs from its source. */
  notes: z.array(Text),
})
export type CopyManifest = z.infer<typeof CopyManifest>
