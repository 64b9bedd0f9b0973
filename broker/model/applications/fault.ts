/** Fault rules, one-time faults, and the runs of "Does it survive?". */
import type { Fix, TrafficStep } from './application.ts'
import type { AuditRecord, AuditReport, AuditRule } from './audit.ts'

/** A request matches if it has every given part. */
export interface FaultMatch {
  /** A client id, or the name of an application. */
  readonly client?: string | undefined
  readonly api?: string | undefined
  readonly topic?: string | undefined
  readonly partition?: number | undefined
  readonly group?: string | undefined
}

/** Selects among the matching requests of all brokers. Without `times`, `every` and `probability`, it selects all. */
export interface FaultTrigger {
  readonly times?: number | undefined
  readonly every?: number | undefined
  readonly probability?: number | undefined
  /** For `probability`. Default: 1. */
  readonly seed?: number | undefined
  /** Ends the rule this long after it was added. */
  readonly forMs?: number | undefined
}

/** `lose-answer` closes the connection after the request has had its effect, and `disconnect` before. */
export type FaultEffect =
  | 'lose-answer'
  | 'disconnect'
  | { readonly error: string }
  | { readonly delayMs: number }
  | { readonly throttleMs: number }
  | { readonly status: number }

/** A rule to add. */
export interface NewFaultRule {
  readonly match: FaultMatch
  readonly trigger?: FaultTrigger | undefined
  readonly effect: FaultEffect
}

/** A rule of a running cluster. */
export interface FaultRule extends NewFaultRule {
  readonly id: number
  /** A rule is `paused` during a run of its application, and `ended` when its trigger is used up. */
  readonly state: 'on' | 'off' | 'paused' | 'ended'
  readonly hitCount: number
  readonly lastHitAtMs: number | null
  /** Says why no request so far would have matched. */
  readonly warning: string | null
}

/** A fault that happens once. `records` counts for each partition. */
export type FaultAction =
  | { readonly action: 'rebalance'; readonly group: string }
  | { readonly action: 'redeliver'; readonly group: string; readonly records: number }
  | { readonly action: 'fence'; readonly transactionalId: string }
  | { readonly action: 'move-leaders'; readonly topic: string }

/** The faults of a run, in their order. */
export const SURVIVAL_FAULTS = [
  'lost-answer',
  'refused-write',
  'leader-change',
  'failed-commit',
  'rebalance',
  'crash',
  'redelivery',
  'registry-outage',
] as const

/** One of `SURVIVAL_FAULTS`. */
export type SurvivalFault = (typeof SURVIVAL_FAULTS)[number]

/** A crash needs a caller that has started the application, and can kill it. */
export const DEFAULT_SURVIVAL_FAULTS: readonly SurvivalFault[] = SURVIVAL_FAULTS.filter(
  (fault) => fault !== 'crash',
)

/** Says what a run of these faults changes. Show it before the run starts. */
export function describeSurvivalEffects(faults: readonly SurvivalFault[]): string {
  const sentences = [
    faults.includes('redelivery') &&
      'The redelivery moves committed offsets back, so the application processes records again. That changes its state, such as counts and database rows, for good.',
    'Duplicates stay in the topics.',
    faults.includes('leader-change') && 'The leader change also reaches other applications.',
    faults.includes('registry-outage') &&
      'The registry outage reaches all applications, and repeats one record with a new schema id.',
  ]
  return sentences.filter(Boolean).join(' ')
}

/** What no run can tell. */
export const SURVIVAL_UNKNOWNS: readonly string[] = [
  'What your code did outside Kafka, for example in a database.',
  'Whether the content of an output is right. The audit only pairs it with its input.',
  'Why an application stopped. Its own log may say.',
]

/** What the audit found for the inputs that a fault could reach. */
export interface FaultAudit {
  readonly inputCount: number
  readonly onceCount: number
  readonly lostCount: number
  /** Inputs that came out more often than before the fault. */
  readonly twiceCount: number
  readonly outOfOrderCount: number
  /** Inputs whose outcome is unknown, or that the application did not reach in time. */
  readonly openCount: number
  /** All else that keeps the audit from passing, such as `3 out of order`. Lost and repeated inputs are not in it. */
  readonly problems: readonly string[]
  /** The first of the lost and repeated inputs. */
  readonly records: readonly AuditRecord[]
}

/** How the first lost record was lost, as the brokers saw it. */
export interface LossExplanation {
  readonly sentence: string
  readonly steps: readonly { readonly atMs: number; readonly text: string; readonly isCause: boolean }[]
  readonly advice: string
}

/** The audit of a whole run. */
export interface RunAudit extends Pick<AuditReport, 'counts' | 'steps' | 'stepMs' | 'caveats'> {
  readonly rule: AuditRule
  /** The number of calm inputs that the rule explains. Null if the caller has given the match. */
  readonly learnedFromCount: number | null
}

/** The result of one fault. */
export interface SurvivalRow {
  readonly fault: SurvivalFault
  readonly verdict:
    | 'waiting'
    | 'running'
    | 'survived'
    | 'lost'
    | 'duplicates'
    | 'audit-failed'
    | 'cannot-tell'
    | 'never-recovered'
    | 'not-tested'
    | 'not-run'
  /** What Loupe did. */
  readonly done: string
  /** What the brokers saw. */
  readonly seen: string
  readonly duplicateCount: number
  readonly readAgainCount: number
  /** Null if loss was not checked. */
  readonly audit: FaultAudit | null
  readonly loss: LossExplanation | null
  /** From the end of the fault to the first success. */
  readonly recoveryMs: number | null
  readonly period: { readonly fromMs: number; readonly toMs: number } | null
  readonly timeline: readonly TrafficStep[]
  readonly fixes: readonly Fix[]
  /** Repeats the fault in a test. */
  readonly cause: NewFaultRule | FaultAction | null
}

/** One run of "Does it survive?". */
export interface SurvivalRun {
  readonly client: string
  readonly startedAtMs: number
  readonly verdict: 'running' | 'survived' | 'not-safe' | 'cannot-tell' | 'incomplete'
  readonly summary: string
  readonly rows: readonly SurvivalRow[]
  readonly unknowns: readonly string[]
  readonly audit: RunAudit | null
  /** Why there is no audit. Null while Loupe still learns the rule. */
  readonly uncheckedReason: string | null
  /** True while the run waits for its caller to kill the application, and to call `confirmCrash`. */
  readonly isCrashDue: boolean
}

/** The options of a run. */
export interface SurvivalOptions {
  /** Default: all but `crash`. */
  readonly faults?: readonly SurvivalFault[] | undefined
  /** How long to wait for traffic, and for each recovery. Default: 2 minutes. */
  readonly timeoutMs?: number | undefined
  /** How outputs match inputs. Loupe learns the missing parts from calm traffic. */
  readonly rule?: Partial<AuditRule> | undefined
  /** With `twice`, an application survives if it loses nothing, as at-least-once code promises. */
  readonly allow?: readonly 'twice'[] | undefined
}

/** A call about clients or faults cannot be served. */
export class FaultError extends Error {
  readonly code: 'invalid-input' | 'not-found' | 'cluster-error'

  constructor(code: FaultError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'FaultError'
    this.code = code
  }
}
