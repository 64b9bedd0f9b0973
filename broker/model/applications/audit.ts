import { type PlainCaveat } from '../caveat.ts'
/** An audit compares the committed input of an application with its committed output. */

/** What became of an input. Each input has exactly one outcome. */
export const INPUT_OUTCOMES = ['once', 'dead-letter', 'lost', 'twice', 'not-yet', 'unknown'] as const

/** One of `INPUT_OUTCOMES`. `twice` means more often than expected. */
export type InputOutcome = (typeof INPUT_OUTCOMES)[number]

/** An input that is `out-of-order` also has one of `INPUT_OUTCOMES`. The last two are about outputs. */
export const AUDIT_OUTCOMES = [...INPUT_OUTCOMES, 'out-of-order', 'without-input', 'unknown-output'] as const

/** One of `AUDIT_OUTCOMES`. */
export type AuditOutcome = (typeof AUDIT_OUTCOMES)[number]

/** What `allow` can name. `removed` stands for records that retention or compaction has removed, and for their outputs. */
export const ALLOWABLE_OUTCOMES = [...AUDIT_OUTCOMES, 'removed'] as const

/** The use of a topic in an audit. */
export type AuditRole = 'input' | 'output' | 'dead-letter'

/** What an offset is. An input that counts as several, because the match names a list, has the worst of their outcomes. */
export type OffsetPart =
  | Exclude<AuditOutcome, 'out-of-order'>
  | 'paired' // an output or a dead letter that has an input
  | 'skipped' // a condition is false
  | 'older' // before `sinceMs`
  | 'marker'
  | 'aborted'
  | 'removed' // by retention or compaction
  | 'open' // at or after the start of an open transaction
  | 'unread'

/** The offsets of one partition in an audit. */
export interface AuditedPartition {
  readonly topic: string
  readonly partition: number
  readonly role: AuditRole
  readonly startOffset: number
  /** Exclusive. */
  readonly endOffset: number
  /** The parts that are not 0. They add up to `endOffset - startOffset`. */
  readonly parts: Readonly<Partial<Record<OffsetPart, number>>>
}

/** Says which outputs belong to an input. */
export interface AuditRule {
  readonly from: readonly string[]
  readonly to: readonly string[]
  /** `key`, `header:NAME`, a field, or SQL such as `in.id = out.orderId`. Join several with AND. Default: `key`. */
  readonly match?: string | undefined
  /** A SQL condition for the inputs that should give output. */
  readonly where?: string | undefined
  /** Topics that receive copies of the inputs that have failed. */
  readonly deadLetters?: readonly string[] | undefined
  /** The outputs of one input, in all topics of `to` together. Default: 1. */
  readonly outputsPerInput?: number | undefined
  /** The consumer group of the application. Its commits tell a lost record from one that is not read yet. */
  readonly group?: string | undefined
}

/** A position in a partition. */
export interface AuditPosition {
  readonly topic: string
  readonly partition: number
  readonly offset: number
}

/** A rule, and the records that it is checked on. */
export interface AuditOptions extends AuditRule {
  /** Only records from this time on. */
  readonly sinceMs?: number | undefined
  /** Only records from these offsets on, of inputs and outputs. */
  readonly startOffsets?: readonly AuditPosition[] | undefined
  /** How long an output may take after the application has passed its input. Default: 10 s. */
  readonly graceMs?: number | undefined
  /** How long to wait for inputs that the application has not reached. Default: 0. */
  readonly waitMs?: number | undefined
  /** Outcomes that do not fail the audit, such as `twice` for at-least-once. */
  readonly allow?: readonly (typeof ALLOWABLE_OUTCOMES)[number][] | undefined
  /** The outcomes whose records are listed. Default: all but `once`. */
  readonly list?: readonly AuditOutcome[] | undefined
  /** The most records listed for each outcome. Default: 100. */
  readonly limit?: number | undefined
}

/** An input, or for `without-input` and `unknown-output` an output. */
export interface AuditRecord extends AuditPosition {
  readonly outcome: AuditOutcome
  readonly timestampMs: number | null
  readonly key: string | null
  /** The value that the rule compares. */
  readonly id: string | null
  /** The outputs and dead letters with this id. */
  readonly outputCount: number
}

/** The inputs whose timestamps are in one period. */
export interface AuditStep {
  readonly atMs: number
  readonly counts: Readonly<Partial<Record<InputOutcome, number>>>
}

/** The result of an audit. */
export interface AuditReport {
  /** `incomplete`: nothing is known to be wrong, but some inputs or outputs are not accounted for. */
  readonly verdict: 'accounted-for' | 'failed' | 'incomplete'
  readonly summary: string
  /** The inputs that should give output. */
  readonly inputCount: number
  /** The inputs for which `where` is false. */
  readonly skippedCount: number
  readonly counts: Readonly<Record<AuditOutcome, number>>
  readonly partitions: readonly AuditedPartition[]
  readonly records: readonly AuditRecord[]
  readonly stepMs: number
  readonly steps: readonly AuditStep[]
  /** Why something is unknown, and what the counts cannot show. */
  readonly caveats: readonly PlainCaveat[]
}

/** A rule that fits the records that an application has processed so far, or why there is none. */
export type LearnedRule =
  | { readonly rule: AuditRule & { readonly match: string }; readonly recordCount: number }
  | {
      readonly rule: null
      readonly reason: string
      /** True if a match was found, but some inputs have no output, and no field says why. */
      readonly hasUnexplainedInputs?: boolean
    }

/** The topics, and the records to learn from. */
export type LearnOptions = AuditRule & Pick<AuditOptions, 'startOffsets' | 'graceMs'>

/** Audits the topics of one cluster. */
export interface Auditor {
  audit(options: AuditOptions, signal: AbortSignal): Promise<AuditReport>
  /** Fills in the match, the filter and the number of outputs. */
  learn(options: LearnOptions, signal: AbortSignal): Promise<LearnedRule>
}
