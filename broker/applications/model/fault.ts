/** Fault rules, one-time faults, and the runs of "Does it survive?". */
import type { Fix, TrafficStep } from './application.ts'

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
  'leader-change',
  'failed-commit',
  'rebalance',
  'redelivery',
  'registry-outage',
] as const

/** One of `SURVIVAL_FAULTS`. */
export type SurvivalFault = (typeof SURVIVAL_FAULTS)[number]

/** What a run changes. Show it before the run starts. */
export const SURVIVAL_NOTICE =
  'A run moves committed offsets back, and its duplicates stay in the topics. The registry outage repeats one record with a new schema id. Leader changes and registry outages also reach other applications.'

/** What no run can tell. */
export const SURVIVAL_UNKNOWNS: readonly string[] = [
  'What your code did with the records that it read again.',
  'Whether a repeat with a new id is a duplicate. Only an equal key and value after a missed answer count.',
  'Why an application stopped. Its own log may say.',
]

/** The result of one fault. */
export interface SurvivalRow {
  readonly fault: SurvivalFault
  readonly verdict:
    | 'waiting'
    | 'running'
    | 'survived'
    | 'duplicates'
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
}

/** The options of a run. */
export interface SurvivalOptions {
  /** Default: all. */
  readonly faults?: readonly SurvivalFault[] | undefined
  /** How long to wait for traffic, and for each recovery. Default: 2 minutes. */
  readonly timeoutMs?: number | undefined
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
