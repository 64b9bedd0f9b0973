/** The exact local copy: the same offsets, schema ids and group position, in a `.loupe` file or a new local cluster. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import {
  Confirmation,
  ConnectionId,
  GroupId,
  Offset,
  PartitionIndex,
  SizeBytes,
  TimestampMs,
  TopicName,
} from '../values.ts'
import { LocalClusterStatus } from './local-cluster.ts'

/** The offsets before and after a position that a copy takes by default. */
export const DEFAULT_RANGE = { beforeCount: 100, afterCount: 1_000 }
/** The most offsets on one side of a position. */
export const MAX_RANGE_COUNT = 1_000_000_000
const MAX_TOPICS = 1_000
const MAX_NAMED_FIELDS = 1_000
const MAX_FIELD_LENGTH = 500

const Count = z.int().min(0)
const Topics = z.array(TopicName).max(MAX_TOPICS).default([])
const FilePath = z.string().min(1).max(4_096)

/** The place of a record. */
export const CopyPlace = z.object({ topic: TopicName, partition: PartitionIndex, offset: Offset.min(0) })
export type CopyPlace = z.infer<typeof CopyPlace>

/** What to copy. The range is the period if there is one, else around the record, else around the group's position. */
export const ExactCopySpec = z.object({
  /** Its topics and its committed offsets are copied. */
  groupId: GroupId.min(1).nullable().default(null),
  record: CopyPlace.nullable().default(null),
  period: z
    .object({ fromMs: TimestampMs.min(0), toMs: TimestampMs.min(0).nullable() })
    .nullable()
    .default(null),
  /** Ends the period at its first later record, without searching the rest of the log for late records. */
  skipsLate: z.boolean().default(false),
  beforeCount: Count.max(MAX_RANGE_COUNT).default(DEFAULT_RANGE.beforeCount),
  /** Counts the record at the position. */
  afterCount: Count.min(1).max(MAX_RANGE_COUNT).default(DEFAULT_RANGE.afterCount),
  /** Further topics. Compacted ones are copied whole. */
  topics: Topics,
  wholeTopics: Topics,
  /** Compacted topics that the group reads, and that are not to be copied whole. */
  partialTopics: Topics,
  /** Adds the changelogs and other internal topics of a Kafka Streams application. */
  hasInternalTopics: z.boolean().default(false),
  /** Starts the group at the record or the period, instead of at its committed offsets. */
  rewindsGroup: z.boolean().default(false),
})
export type ExactCopySpec = z.infer<typeof ExactCopySpec>

const PlannedTopic = z.object({
  name: z.string(),
  isWhole: z.boolean(),
  isCompacted: z.boolean(),
  isReadByGroup: z.boolean(),
  /** Estimated from a sample, like `sizeBytes`. */
  recordCount: Count,
  sizeBytes: SizeBytes,
  partitions: z.array(
    z.object({
      partition: PartitionIndex,
      startOffset: Offset,
      /** Exclusive. */
      endOffset: Offset,
      /** The offset around which the range lies. */
      position: Offset.nullable(),
      hasEarlier: z.boolean(),
      hasLater: z.boolean(),
    }),
  ),
})

/** The ranges of a copy. They do not follow the group. Only the range of a period can grow, to include late records. */
export const ExactCopyPlan = z.object({
  id: z.string(),
  /** The record of the spec, or the one at which the group is furthest behind. */
  focus: CopyPlace.nullable(),
  topics: z.array(PlannedTopic),
  /** The internal topics of the group, if it is a Kafka Streams application. */
  internalTopics: z.array(z.string()),
  recordCount: Count,
  sizeBytes: SizeBytes,
  schemaCount: Count,
  /** What Loupe could not see, and where the copy differs from its source. */
  caveats: Caveats,
})
export type ExactCopyPlan = z.infer<typeof ExactCopyPlan>

/** How an exact copy is masked, besides the masking rules of the settings. */
export const MaskingChoices = z.object({
  keepsUndecodable: z.boolean().default(false),
  /** Masks everything except these fields, such as `order.id`, `key` or `header trace`. With null, only the rules mask. */
  exceptFields: z
    .array(z.string().min(1).max(MAX_FIELD_LENGTH))
    .max(MAX_NAMED_FIELDS)
    .nullable()
    .default(null),
  /** With `exceptFields`, also replaces the names of fields and headers that no schema defines. */
  masksNames: z.boolean().default(false),
})
export type MaskingChoices = z.infer<typeof MaskingChoices>

/** What masking does to each field of some records. A field is `TOPIC:PATH`, and can be in several lists. */
export const MaskedFields = z.object({
  /** Masking changes at least one value of each. */
  maskedFields: z.array(z.string()),
  /** At least one value of each stays readable, whole or in part. */
  unmaskedFields: z.array(z.string()),
  /** A rule has hit a part of a value, and the rest stays readable. These fields are also in both lists above. */
  partlyMaskedFields: z.array(z.string()),
  /** The other fields and headers whose names stay readable, and are not defined by a schema. */
  keptNames: z.array(z.string()),
})
export type MaskedFields = z.infer<typeof MaskedFields>

/** What masking does to some records. */
export const MaskingReport = MaskedFields.extend({
  checkedCount: Count,
  maskedCount: Count,
  undecodableCount: Count,
  /** The first 10,000 of them. */
  undecodable: z.array(z.object({ topic: z.string(), partition: Count, offset: Count, reason: z.string() })),
})
export type MaskingReport = z.infer<typeof MaskingReport>

/** A report on the records from the positions on. */
export const MaskingPreview = MaskingReport.extend({
  /** False if the range has more records than were checked. */
  isComplete: z.boolean(),
  caveats: Caveats,
  /** The fields of the focus record. While masking is on, `source` is null for a masked field. */
  sample: z.array(
    z.object({ field: z.string(), source: z.string().nullable(), copy: z.string(), isMasked: z.boolean() }),
  ),
})
export type MaskingPreview = z.infer<typeof MaskingPreview>

/** What a `.loupe` file contains. */
export const CopySummary = z.object({
  path: z.string(),
  fileBytes: SizeBytes,
  createdAtMs: TimestampMs,
  sourceName: z.string(),
  groupId: z.string().nullable(),
  focus: z.object({ topic: z.string(), partition: Count, offset: Count }).nullable(),
  topics: z.array(z.string()),
  recordCount: Count,
  schemaCount: Count,
  /** Null if nothing was masked. */
  masking: MaskingReport.extend(MaskingChoices.required().shape).nullable(),
  /** The file stores them as text. */
  notes: z.array(z.string()),
})
export type CopySummary = z.infer<typeof CopySummary>

const OfPlan = MaskingChoices.extend({ sourceId: ConnectionId, planId: z.string() })

/** The `exactCopy` service. */
export const exactCopy = {
  plan: query({
    doc: 'Finds the ranges and estimates their size. Loupe keeps the last few plans for an hour.',
    input: ExactCopySpec.extend({ sourceId: ConnectionId }),
    output: ExactCopyPlan,
  }),
  preview: query({
    doc: 'Masks some megabytes of a plan. The copy does not read them again.',
    input: OfPlan,
    output: MaskingPreview,
  }),
  start: mutation({
    doc: 'Starts a job that reads the ranges of a plan into a file, or without one into a new local cluster.',
    effect: 'local-setting',
    input: OfPlan.extend({
      /** A relative path is in the folder Downloads. */
      file: z.object({ path: FilePath, overwrites: z.boolean() }).nullable(),
      /** False is refused while masking is on. */
      isMasked: z.boolean().default(true),
    }),
    output: z.object({ jobId: z.string() }),
  }),
  result: query({
    doc: 'What a job that is done has made.',
    input: z.object({ jobId: z.string() }),
    output: z.object({ summary: CopySummary, cluster: LocalClusterStatus.nullable() }),
  }),
  describe: query({
    doc: 'Checks a `.loupe` file on the machine where Loupe runs.',
    input: z.object({ path: FilePath }),
    output: CopySummary,
  }),
  open: mutation({
    doc: 'Starts a new local cluster from a `.loupe` file. The cluster keeps its own copy of the file.',
    effect: 'local-setting',
    input: z.object({ path: FilePath }),
    output: LocalClusterStatus,
  }),
  origin: query({
    doc: 'The file from which a local cluster was started, or null.',
    input: z.object({ connectionId: ConnectionId }),
    output: CopySummary.nullable(),
  }),
  startAgain: mutation({
    doc: 'Deletes all data of such a cluster, and loads its file again.',
    effect: 'destroys-data',
    input: z.object({ connectionId: ConnectionId, confirmation: Confirmation }),
    label: (_input, connectionName) => ({ action: 'start again', objectName: connectionName }),
    output: LocalClusterStatus,
  }),
} as const

/** End the entries of a list of masked or readable fields that are no field, so that no rule can name them. */
export const NO_FIELD_LABELS = {
  unknownBytes: '(unknown bytes)',
  notDecoded: '(not decoded)',
  connectSchema: '(Connect schema)',
  offsetMetadata: '(metadata of the committed offset)',
} as const
