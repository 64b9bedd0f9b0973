/** The schema registry of a connection: subjects, versions, compatibility, and the effect of a new version. */

import { z } from 'zod'
import { COMPATIBILITY_LEVELS } from '#broker/model'
import { Caveats } from '../caveat.ts'
import { query, stream } from '../define.ts'
import { ConnectionId, GroupId } from '../values.ts'

/** Maximum number of characters of a schema. */
export const MAX_SCHEMA_CHARACTERS = 2_000_000

/**
 * Maximum number of topics that Loupe samples to find records that use a subject's schemas. Sampling is needed only if
 * the subject name does not contain a topic name.
 */
export const MAX_SAMPLED_TOPICS = 100

/** The format of a schema, as in `schemaType` of the registry's REST API. */
export const SchemaType = z.enum(['AVRO', 'JSON', 'PROTOBUF'])
export type SchemaType = z.infer<typeof SchemaType>

/** The compatibility levels. The non-transitive levels compare a new schema only with the latest registered version. */
export const CompatibilityLevel = z.enum(COMPATIBILITY_LEVELS)
export type CompatibilityLevel = z.infer<typeof CompatibilityLevel>

/**
 * The registry mode: read-write, read-only or import. In import mode, the client specifies the schema ids. That mode is
 * used to migrate from another registry.
 */
export const RegistryMode = z.enum(['READWRITE', 'READONLY', 'IMPORT'])
export type RegistryMode = z.infer<typeof RegistryMode>

/** The name of a subject. A name that starts with `:.NAME:` belongs to the context `.NAME`. */
export const SubjectName = z.string().min(1).max(2_000)
export type SubjectName = z.infer<typeof SubjectName>

/**
 * A reference to a schema in another subject. `name` is the name that the schema text uses for the referenced schema,
 * such as an import path.
 */
export const SchemaReference = z.object({
  name: z.string().min(1).max(2_000),
  subject: SubjectName,
  version: z.number().int().min(1),
})
export type SchemaReference = z.infer<typeof SchemaReference>

/** The text of a schema: a registered version, or a draft that the user is editing. */
export const SchemaText = z.object({
  type: SchemaType,
  text: z.string().max(MAX_SCHEMA_CHARACTERS),
  references: z.array(SchemaReference).max(1_000),
})
export type SchemaText = z.infer<typeof SchemaText>

/** Fields of a registry's object by their names in its REST API, also those that Loupe does not know. */
export const RegistryFields = z.record(z.string(), z.unknown())

/** Maximum number of subjects in one call for summaries or details. */
export const MAX_DESCRIBED_SUBJECTS = 1_000_000

/** What a registry can tell about many subjects with few requests. */
export const SubjectSummary = z.object({
  subject: SubjectName,
  type: SchemaType,
  latestVersion: z.number().int(),
  latestId: z.number().int(),
  /** Null if it was not requested. */
  versionCount: z.number().int().nullable(),
  /** The effective compatibility level. Null if the user may not read it, or if it was not requested. */
  compatibility: CompatibilityLevel.nullable(),
  /** True when the subject has no compatibility level of its own and uses the registry's default. */
  isCompatibilityInherited: z.boolean(),
  /** True after a soft delete of all versions. */
  isDeleted: z.boolean(),
  /** Reason why the subject could not be read, for example a missing reference; null otherwise. */
  error: z.string().nullable(),
})
export type SubjectSummary = z.infer<typeof SubjectSummary>

/** A row of the subject list. */
export const SubjectDetails = SubjectSummary.extend({
  versionCount: z.number().int(),
  /**
   * The topics that the subject is named after. Such a subject name has the form `TOPIC-key`, `TOPIC-value` or
   * `TOPIC-RECORD`.
   */
  topics: z.array(z.string()),
  /** Number of schemas that reference the latest version. */
  referencedByCount: z.number().int(),
})
export type SubjectDetails = z.infer<typeof SubjectDetails>

/** A version of a subject. */
export const SchemaVersion = SchemaText.extend({
  version: z.number().int(),
  id: z.number().int(),
  isDeleted: z.boolean(),
})
export type SchemaVersion = z.infer<typeof SchemaVersion>

/** One field of a schema. */
export const SchemaField = z.object({
  /** The dotted path, for example `address.zip`. Empty when the whole schema is one value. */
  path: z.string(),
  /** For example `long`, `string or null`, `decimal(12, 2)` or `enum of 3`. */
  type: z.string(),
  doc: z.string().nullable(),
  /** The default value as JSON; null without a default. */
  defaultValue: z.string().nullable(),
})
export type SchemaField = z.infer<typeof SchemaField>

/** A change to one field between two versions of a schema. */
export const FieldChange = z.object({
  path: z.string(),
  change: z.enum(['added', 'removed', 'renamed', 'number', 'type', 'default', 'doc']),
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** The path of the record or message that is added or removed as a whole, and contains this field. */
  partOf: z.string().optional(),
})
export type FieldChange = z.infer<typeof FieldChange>

/** A line and column in the schema text. Both start at 1. */
export const TextPosition = z.object({ line: z.number().int(), column: z.number().int() })
export type TextPosition = z.infer<typeof TextPosition>

/** Replaces the text between two positions. An insertion has the same start and end. */
export const TextEdit = z.object({ start: TextPosition, end: TextPosition, text: z.string() })
export type TextEdit = z.infer<typeof TextEdit>

/** A reason why a draft violates a compatibility level. */
export const CompatibilityProblem = z.object({
  /** The registered version that the draft was compared with. */
  version: z.number().int(),
  /**
   * `backward`: the draft cannot read data written with this version. `forward`: this version cannot read data written
   * with the draft.
   */
  direction: z.enum(['backward', 'forward']),
  /**
   * The type of incompatibility, as Confluent Schema Registry names it, for example
   * `READER_FIELD_MISSING_DEFAULT_VALUE`.
   */
  kind: z.string(),
  /** The path in the reader schema, for example `/fields/2`. */
  path: z.string(),
  /** The position in the draft; null if the element exists only in the registered version. */
  position: TextPosition.nullable(),
  message: z.string(),
  /** An edit of the draft that fixes the problem; null when there is no safe fix. */
  fix: z.object({ label: z.string(), edit: TextEdit }).nullable(),
})
export type CompatibilityProblem = z.infer<typeof CompatibilityProblem>

/** Maximum number of problems per compatibility level in a `DraftCheck`. */
export const MAX_PROBLEMS_PER_LEVEL = 100

/** The result of checking a draft against one compatibility level. */
export const CompatibilityLevelCheck = z.object({
  level: CompatibilityLevel,
  /** Total number of problems; 0 when the draft satisfies the level. */
  problemCount: z.number().int(),
  /** At most `MAX_PROBLEMS_PER_LEVEL` problems. Conflicts with the latest version come first. */
  problems: z.array(CompatibilityProblem),
  /** Total number of harmful or unchecked changes that the level allows. They do not change the verdict. */
  warningCount: z.number().int(),
  /** At most `MAX_PROBLEMS_PER_LEVEL` of these changes. */
  warnings: z.array(CompatibilityProblem),
})
export type CompatibilityLevelCheck = z.infer<typeof CompatibilityLevelCheck>

/** The result of checking a draft against all registered versions. */
export const DraftCheck = z.discriminatedUnion('type', [
  /** The draft is not a valid schema. */
  z.object({ type: z.literal('invalid'), message: z.string(), position: TextPosition.nullable() }),
  z.object({
    type: z.literal('valid'),
    /** The effective compatibility level, or null if the user may not read it. */
    level: CompatibilityLevel.nullable(),
    /** The answer of the registry, which decides. `levels` only explains it. Null if the registry gives none. */
    verdict: z.object({ isAccepted: z.boolean(), reasons: z.array(z.string()) }).nullable(),
    /** The registered version that is identical to the draft; null if there is none. */
    sameAsVersion: z.number().int().nullable(),
    /** One entry per level, in the order of `CompatibilityLevel`. */
    levels: z.array(CompatibilityLevelCheck),
    /**
     * Why a merge must stop even if the registry accepts the draft: stored values change their meaning, Loupe cannot check a
     * change, libraries refuse the schema, or the subject is not the intended one. At most `MAX_PROBLEMS_PER_LEVEL`.
     */
    objections: z.array(
      z.object({
        version: z.number().int().nullable(),
        position: TextPosition.nullable(),
        message: z.string(),
        /** What to change in the draft. */
        remedy: z.string().optional(),
        isAboutSubject: z.boolean().optional(),
      }),
    ),
    /** The fields in which the draft differs from the latest version. */
    changes: z.array(FieldChange),
    /** Set if the subject has no version, so that nothing was compared. */
    isNewSubject: z.boolean().optional(),
    /** All references of the draft, if it has inherited some or has `latestReferences`. */
    inheritedReferences: z.array(SchemaReference).optional(),
    caveats: Caveats.optional(),
  }),
])
export type DraftCheck = z.infer<typeof DraftCheck>

/**
 * The result of decoding records with a draft schema. The records are the newest records in the topics that use the
 * subject.
 */
export const DraftImpact = z.object({
  topics: z.array(z.string()),
  readCount: z.number().int(),
  /** Number of records that cannot be read with the draft. `failure` is the error of the first such record. */
  failedCount: z.number().int(),
  failure: z.string().nullable(),
  fields: z.array(
    z.object({
      path: z.string(),
      /**
       * `lost`: the draft lacks a field that the records contain. `defaulted`: the records lack a field of the draft,
       * so its default is used. `missingWithoutDefault`: the records lack a field that has no default. `misread`: the
       * draft reads a different value from the one that was written.
       */
      effect: z.enum(['lost', 'defaulted', 'missingWithoutDefault', 'misread']),
      records: z.number().int(),
      /** A value from a record, or the default value; null when there is none. */
      example: z.string().nullable(),
    }),
  ),
})
export type DraftImpact = z.infer<typeof DraftImpact>

/** A consumer group with lag on the topics that use a subject. */
export const LaggingGroup = z.object({
  groupId: GroupId,
  topic: z.string(),
  /** Lag in records. */
  lagRecords: z.number(),
  /**
   * Estimated number of unread records by schema version. The estimate is based on a sample of the unread records.
   * Empty if no sampled record uses a version of the subject.
   */
  versions: z.array(z.object({ version: z.number().int(), records: z.number() })),
})
export type LaggingGroup = z.infer<typeof LaggingGroup>

/** Maximum number of files that are checked together. */
export const MAX_CHECKED_FILES = 2_000

/** A schema file. `path` is absolute and has forward slashes. Without `subject`, Loupe looks for the file's subjects. */
export const SchemaFile = SchemaText.omit({ references: true }).extend({
  path: z.string().min(1).max(4_096),
  subject: SubjectName.optional(),
})
export type SchemaFile = z.infer<typeof SchemaFile>

const SubjectsInput = z.object({
  connectionId: ConnectionId,
  subjects: z.array(SubjectName).max(MAX_DESCRIBED_SUBJECTS),
})
const SubjectInput = z.object({ connectionId: ConnectionId, subject: SubjectName })

/**
 * The `schemas` service. If the registry returns an error, `AppError.detail.registryError` contains its `error_code`.
 */
export const schemas = {
  list: query({
    doc: 'The names of all subjects, sorted, and the default compatibility level of the registry (null if the user may not read it). Fails with `unsupported` when the connection has no schema registry.',
    input: z.object({ connectionId: ConnectionId, withDeleted: z.boolean() }),
    output: z.object({
      subjects: z.array(SubjectName),
      caveats: Caveats,
      compatibility: CompatibilityLevel.nullable(),
      url: z.string(),
    }),
  }),
  summaries: query({
    doc: 'The latest version of each subject, in the requested order. A subject that cannot be read has an `error`. `withCompatibility` costs a request for each subject, except at the built-in registry.',
    input: SubjectsInput.extend({ withVersionCount: z.boolean(), withCompatibility: z.boolean() }),
    output: z.array(SubjectSummary),
  }),
  details: query({
    doc: 'The details of each subject, in the requested order. A subject that cannot be read has an `error`.',
    input: SubjectsInput,
    output: z.array(SubjectDetails),
  }),
  search: query({
    doc: 'Finds the subjects in which `text` matches a field name or a schema id.',
    input: z.object({ connectionId: ConnectionId, text: z.string().min(1).max(500) }),
    output: z.array(z.object({ subject: SubjectName, match: z.string() })),
  }),
  subjectOf: query({
    doc: 'The subject with which the keys or values of a topic are written: that of its association, or else the default. It need not exist.',
    input: z.object({ connectionId: ConnectionId, topic: z.string(), part: z.enum(['key', 'value']) }),
    output: z.string(),
  }),
  versions: query({
    doc: 'All versions of a subject, newest first, including soft-deleted versions. With `only`, just that version, if it is active.',
    input: SubjectInput.extend({ only: z.union([z.number().int(), z.literal('latest')]).optional() }),
    output: z.array(SchemaVersion),
  }),
  compare: query({
    doc: 'Returns the fields of version `to`, and the changes since version `from`. If `from` is null, version `to` is compared with an empty schema.',
    input: SubjectInput.extend({ from: z.number().int().nullable(), to: z.number().int() }),
    output: z.object({
      fields: z.array(SchemaField),
      changes: z.array(FieldChange),
      caveats: Caveats.optional(),
    }),
  }),
  usage: query({
    doc: 'Returns where a subject is used: the schemas that it references, the schemas that reference it, its topics, and the consumer groups that have lag on those topics.',
    input: SubjectInput,
    output: z.object({
      references: z.array(SchemaReference),
      referencedBy: z.array(z.object({ subject: SubjectName, version: z.number().int() })),
      topics: z.array(z.string()),
      groups: z.array(LaggingGroup),
      caveats: Caveats.optional(),
    }),
  }),
  check: query({
    doc: 'Asks the registry whether it accepts a draft, and checks the draft against all versions of the subject, at every compatibility level. Nothing is registered. A subject that does not exist is treated as having no versions.',
    input: SubjectInput.extend({
      draft: SchemaText,
      /** If true, a draft that lacks references gets them from the latest version whose references fit. */
      mayInheritReferences: z.boolean().optional(),
      /** More references, each to the latest version of its subject. */
      latestReferences: z
        .array(SchemaReference.omit({ version: true }))
        .max(1_000)
        .optional(),
      /**
       * Schemas that will be registered first, in this order. A reference can name one by the version number that it will get.
       * The registry cannot judge such a draft, so `verdict` is null.
       */
      earlierDrafts: z
        .array(z.object({ subject: SubjectName, schema: SchemaText }))
        .max(MAX_CHECKED_FILES)
        .optional(),
    }),
    output: DraftCheck,
  }),
  checkFiles: query({
    doc: 'Checks files that can import each other, each against every subject that it belongs to. An import is resolved among the files first, and then in the registry. Nothing is registered. `subject` is null if a file matches no subject, which is an objection unless another file imports it.',
    input: z.object({ connectionId: ConnectionId, files: z.array(SchemaFile).min(1).max(MAX_CHECKED_FILES) }),
    output: z.array(z.object({ path: z.string(), subject: SubjectName.nullable(), check: DraftCheck })),
  }),
  impact: stream({
    doc: 'Uses a draft schema to decode the newest records in the topics that use the subject. Streams intermediate results several times per second.',
    input: SubjectInput.extend({ draft: SchemaText, recordCount: z.number().int().min(1).max(10_000) }),
    item: DraftImpact,
  }),
  inferSchema: query({
    doc: 'Infers a draft schema from the newest records of a topic.',
    input: z.object({ connectionId: ConnectionId, topic: z.string(), type: SchemaType }),
    output: SchemaText,
  }),
} as const
