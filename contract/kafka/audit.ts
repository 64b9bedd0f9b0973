/** The audit of an application's records, on any cluster. */
import { z } from 'zod'
import { HOUR_MS } from '#broker/base'
import { ALLOWABLE_OUTCOMES, AUDIT_OUTCOMES, type AuditReport, type LearnedRule } from '#broker/model'
import { query, stream } from '../define.ts'
import { ConnectionId, GroupId, TopicName } from '../values.ts'
import { SqlProgress } from './sql.ts'

/** The most records that a report lists for one outcome. */
export const MAX_LISTED_AUDIT_RECORDS = 10_000
const MAX_AUDIT_TOPICS = 16
const MAX_RULE_LENGTH = 2_000

const Topics = z.array(TopicName).max(MAX_AUDIT_TOPICS)
const DurationMs = z.int().min(0).max(HOUR_MS).optional()

/** The fields of an `AuditRule`. */
export const AUDIT_RULE_FIELDS = {
  from: Topics.min(1, 'Name an input topic.').readonly(),
  to: Topics.min(1, 'Name an output topic.').readonly(),
  match: z.string().max(MAX_RULE_LENGTH).optional(),
  where: z.string().max(MAX_RULE_LENGTH).optional(),
  deadLetters: Topics.readonly().optional(),
  outputsPerInput: z.int().min(1).max(1_000).optional(),
  group: GroupId.optional(),
}

/** The fields of `AuditOptions`. */
export const AUDIT_FIELDS = {
  ...AUDIT_RULE_FIELDS,
  sinceMs: z.int().min(0).optional(),
  startOffsets: z
    .array(z.object({ topic: TopicName, partition: z.int().min(0), offset: z.int().min(0) }))
    .readonly()
    .optional(),
  graceMs: DurationMs,
  waitMs: DurationMs,
  allow: z.array(z.enum(ALLOWABLE_OUTCOMES)).readonly().optional(),
  list: z.array(z.enum(AUDIT_OUTCOMES)).readonly().optional(),
  limit: z.int().min(0).max(MAX_LISTED_AUDIT_RECORDS).optional(),
}

/** The `audit` service. */
export const audit = {
  run: stream({
    doc: 'Compares committed input with committed output. Sends progress updates, and then the report.',
    input: z.object({ connectionId: ConnectionId, ...AUDIT_FIELDS }),
    item: z.union([SqlProgress, z.custom<AuditReport>()]),
    maxUnread: 1,
  }),
  learn: query({
    doc: 'Finds the parts that a rule lacks, from the newest records that the application has processed.',
    input: z.object({
      connectionId: ConnectionId,
      ...AUDIT_RULE_FIELDS,
      startOffsets: AUDIT_FIELDS.startOffsets,
      graceMs: DurationMs,
    }),
    output: z.custom<LearnedRule>(),
  }),
} as const
