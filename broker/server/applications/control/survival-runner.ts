/** "Does it survive?": causes one fault after another, and audits the records of the application after each. */
import { delay, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import {
  FaultError,
  type NewFaultRule,
  SURVIVAL_FAULTS,
  SURVIVAL_UNKNOWNS,
  type SurvivalFault,
  type SurvivalOptions,
  type SurvivalRow,
  type SurvivalRun,
  type TallyKind,
} from '../../../model/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import type { Disturbance } from '../ledger/ledger.ts'
import { type FaultFacts, judgeFault, summarizeRun } from './judge-run.ts'
import type { Observers } from './observers.ts'
import type { RuleBook } from './rule-book.ts'
import { type RunAuditor } from './run-auditor.ts'
import { CAUSE_FAULT, type Stage } from './survival-faults.ts'
import { watchPartitions } from './watch-partitions.ts'

const DEFAULT_TIMEOUT_MS = 2 * MINUTE_MS
const POLL_INTERVAL_MS = 100
/** Repeats can follow the first success. */
const SETTLE_MS = 2 * SECOND_MS
const MAX_REPEAT_WAIT_MS = 15 * SECOND_MS
const MAX_KILL_WAIT_MS = 15 * SECOND_MS
/** A partition counts as moving if the application has read or committed in it this shortly before the run. */
const MOVING_PERIOD_MS = MINUTE_MS
const LEAD_MS = 10 * SECOND_MS
const TIMELINE_STEPS = 40

interface RunnerOptions extends SurvivalOptions, Pick<Stage, 'act' | 'writeNewSchema'> {
  readonly application: ApplicationRecord
  readonly observers: Observers
  readonly rules: RuleBook
  readonly auditor: RunAuditor
  readonly openClient: () => KafkaClient
}

/** One run. */
export class SurvivalRunner {
  readonly #options: RunnerOptions
  readonly #stop = new AbortController()
  readonly #startedAtMs: number
  #rows: SurvivalRow[]
  /** Tells the findings what Loupe itself has caused. */
  readonly #disturbance: Disturbance
  #isRunning = true
  #isCrashDue = false
  /** When the newest fault began, or the application was killed. Only members from then on show a recovery. */
  #faultAtMs = 0
  #whenCrashed: Promise<unknown> = Promise.resolve()
  /** Why the run has ended early. */
  #interruption: string | null = null

  constructor(options: RunnerOptions) {
    this.#options = options
    this.#startedAtMs = this.#nowMs
    this.#disturbance = options.observers.ledger.addDisturbance(options.application, this.#startedAtMs)
    this.#rows = SURVIVAL_FAULTS.filter((fault) => options.faults?.includes(fault) ?? true).map((fault) => ({
      fault,
      verdict: 'waiting',
      done: '',
      seen: '',
      duplicateCount: 0,
      readAgainCount: 0,
      audit: null,
      loss: null,
      recoveryMs: null,
      period: null,
      timeline: [],
      fixes: [],
      cause: null,
    }))
  }

  get application(): ApplicationRecord {
    return this.#options.application
  }

  get report(): SurvivalRun {
    const rows = this.#rows
    const { audit, uncheckedReason, isLearning } = this.#options.auditor
    const progress = {
      verdict: 'running',
      summary: rows.some(({ verdict }) => verdict === 'running')
        ? 'Running one fault at a time.'
        : isLearning
          ? 'Learning from calm traffic how its outputs match its inputs.'
          : 'Waiting for the application to write or read.',
    } as const
    return {
      client: this.#options.application.name,
      startedAtMs: this.#startedAtMs,
      ...(this.#isRunning ? progress : summarizeRun(rows, this.#interruption, this.#options.allow)),
      rows,
      unknowns: SURVIVAL_UNKNOWNS,
      audit,
      uncheckedReason,
      isCrashDue: this.#isCrashDue,
    }
  }

  stop(): void {
    this.#stop.abort()
  }

  /** Resolves when the fault has ended, so that it cannot hit the next process. */
  async confirmCrash(): Promise<void> {
    this.#isCrashDue = false
    await this.#whenCrashed
  }

  async run(): Promise<SurvivalRun> {
    const { rules, application, auditor } = this.#options
    try {
      await rules.pauseFor(application)
      await this.#runFaults()
    } catch (error) {
      if (!this.#stop.signal.aborted) throw error
      this.#interruption = 'the run was stopped'
    } finally {
      this.#rows = this.#rows.map((row) =>
        row.verdict === 'waiting' || row.verdict === 'running' ? { ...row, verdict: 'not-run' } : row,
      )
      this.#disturbance.toMs = this.#nowMs
      await rules.pauseFor(null)
      await auditor.close()
      this.#isRunning = false
    }
    return this.report
  }

  async #runFaults(): Promise<void> {
    const { application, auditor, timeoutMs = DEFAULT_TIMEOUT_MS } = this.#options
    for (const [index, { fault }] of this.#rows.entries()) {
      const countTraffic = () => this.#countSuccesses('write') + this.#countSuccesses('delivered')
      const countBefore = countTraffic()
      if (!(await this.#waitUntil(() => countTraffic() > countBefore))) {
        this.#interruption = application.isConnected
          ? 'the application wrote and read nothing'
          : 'the application is no longer connected'
        return
      }
      if (index === 0) await auditor.prepare({ signal: this.#stop.signal, timeoutMs })
      this.#update(fault, { verdict: 'running' })
      const result = await this.#runFault(fault).catch((error: unknown) => {
        if (!(error instanceof FaultError) || this.#stop.signal.aborted) throw error
        return { verdict: 'not-tested', seen: error.message } as const
      })
      this.#update(fault, result)
      if (result.verdict !== 'not-tested' && result.recoveryMs === null) return
    }
  }

  async #runFault(fault: SurvivalFault): Promise<Partial<SurvivalRow>> {
    const { application, observers, act, writeNewSchema, auditor } = this.#options
    const { tallies } = application
    const measure = (kind: TallyKind) => {
      const before = tallies.total(kind).amount
      return () => tallies.total(kind).amount - before
    }
    const counts = {
      duplicate: measure('duplicate'),
      readAgain: measure('readAgain'),
      unanswered: measure('unanswered'),
      refused: measure('refused'),
      resent: measure('resent'),
    }
    const droppedBefore = countDropped(tallies)
    const fromMs = this.#nowMs
    this.#faultAtMs = fromMs
    const { recovery, ...caused } = await CAUSE_FAULT[fault]({
      client: application.name,
      tallies,
      hasRegistryCalls: observers.ledger.registryCalls.length > 0,
      applyRule: (rule, provoke) => this.#applyRule(rule, provoke),
      crashDuring: (rule, commitWaitMs) => {
        const crash = this.#crashDuring(rule, commitWaitMs)
        this.#whenCrashed = Promise.allSettled([crash])
        return crash
      },
      recover: (kinds) => this.#recover(kinds),
      writeNewSchema,
      act,
    })
    this.#update(fault, caused)
    const endedAtMs = this.#nowMs
    let hasRecovered = recovery !== null && (await this.#recover(recovery))
    const recoveryMs = this.#nowMs - endedAtMs
    if (hasRecovered) {
      const hasRepeated = () =>
        fault === 'crash' ||
        (counts.duplicate() >= counts.unanswered() &&
          counts.resent() >= counts.refused() &&
          (fault !== 'redelivery' || counts.readAgain() > 0))
      await this.#waitUntil(hasRepeated, MAX_REPEAT_WAIT_MS)
      await delay(observers.clock, SETTLE_MS, this.#stop.signal)
      hasRecovered = await this.#waitUntil(
        () => application.isConnected || this.#countSuccesses('singleWrite') > 0,
      )
    }
    const partitions = hasRecovered ? await this.#waitForPartitions() : { stalled: [], idle: [] }
    hasRecovered &&= partitions.stalled.length === 0
    const toMs = this.#nowMs
    const facts = {
      fault,
      application,
      partitions,
      readAgainCount: counts.readAgain(),
      recoveryMs: hasRecovered ? recoveryMs : null,
      faultAtMs: this.#faultAtMs,
      // The audit can take long, and the ledger keeps only the newest.
      progress: [...application.progress.events],
    }
    const audit = await auditor.check({ waits: hasRecovered })
    // The process that Loupe has killed could not send its refused records again.
    for (const [topic, count] of fault === 'crash' ? countDropped(tallies) : [])
      this.#disturbance.killedWrites.set(topic, Math.max(0, count - (droppedBefore.get(topic) ?? 0)))
    return {
      ...judgeFault({
        ...facts,
        audit,
        uncheckedReason: auditor.uncheckedReason,
        hasAuditFailed: auditor.hasFailed,
        duplicateCount: Math.max(0, counts.duplicate()),
        unansweredCount: counts.unanswered(),
        refusedCount: counts.refused(),
        resentCount: counts.resent(),
      }),
      period: { fromMs, toMs },
      timeline: application.timeline.read({
        toMs,
        periodMs: toMs - fromMs + LEAD_MS,
        maxCount: TIMELINE_STEPS,
      }).steps,
    }
  }

  async #waitForPartitions(): Promise<FaultFacts['partitions']> {
    const { application, observers, openClient } = this.#options
    const sinceMs = this.#startedAtMs - MOVING_PERIOD_MS
    const watch = await watchPartitions(application, {
      observers,
      openClient,
      sinceMs,
      faultAtMs: this.#faultAtMs,
      signal: this.#stop.signal,
    })
    const fromMs = observers.clock.nowMs()
    await this.#waitUntil(() => watch.isDone())
    return watch.result(observers.clock.nowMs() - fromMs)
  }

  async #recover(recovery: readonly TallyKind[]): Promise<boolean> {
    await this.#options.observers.sync()
    for (const kind of recovery) {
      // A slow consumer can work on one fetch for minutes, and then only its commits show that it reads.
      const count = () => this.#countSuccesses(kind) + (kind === 'read' ? this.#countSuccesses('commit') : 0)
      const countBefore = count()
      const isDone = () => (kind === 'assigned' ? this.#hasRejoined(this.#faultAtMs) : count() > countBefore)
      if (!(await this.#waitUntil(isDone))) return false
    }
    return true
  }

  async #crashDuring(rule: NewFaultRule, commitWaitMs: number): Promise<void> {
    const { rules } = this.#options
    const { id } = await rules.add(rule, { isOfRun: true })
    try {
      if (!(await this.#waitUntil(() => rules.get(id).hitCount > 0)))
        throw new FaultError('not-found', 'No Produce request came while Loupe waited.')
      const commitCount = this.#countSuccesses('commit')
      await this.#waitUntil(() => this.#countSuccesses('commit') > commitCount, commitWaitMs)
      this.#isCrashDue = true
      if (!(await this.#waitUntil(() => !this.#isCrashDue, MAX_KILL_WAIT_MS)))
        throw new FaultError('not-found', 'Nobody killed it. Use loupe clients survive with --command.')
      this.#faultAtMs = this.#nowMs
    } finally {
      this.#isCrashDue = false
      await rules.remove(id)
    }
  }

  async #applyRule(rule: NewFaultRule, provoke?: () => Promise<void>): Promise<number> {
    const { rules } = this.#options
    const { id } = await rules.add(rule, { isOfRun: true })
    try {
      await provoke?.()
      await this.#waitUntil(() => rules.get(id).state === 'ended')
      const { hitCount } = rules.get(id)
      if (hitCount === 0)
        throw new FaultError('not-found', `No ${rule.match.api} request came while Loupe waited.`)
      return hitCount
    } finally {
      await rules.remove(id)
    }
  }

  /** Returns false after the time limit. */
  async #waitUntil(
    isDone: () => boolean,
    timeoutMs = this.#options.timeoutMs ?? DEFAULT_TIMEOUT_MS,
  ): Promise<boolean> {
    const { observers } = this.#options
    for (
      const deadlineMs = this.#nowMs + timeoutMs;
      ;
      await delay(observers.clock, POLL_INTERVAL_MS, this.#stop.signal)
    ) {
      await observers.sync()
      this.#stop.signal.throwIfAborted()
      if (isDone()) return true
      if (this.#nowMs >= deadlineMs) return false
    }
  }

  /** The other members also get assignments, so only a new member shows that the removed one is alive. */
  #hasRejoined(fromMs: number): boolean {
    const { application, observers } = this.#options
    return application.tallies
      .list('assigned')
      .some(
        ({ subject, lastAtMs }) =>
          lastAtMs >= fromMs &&
          [...(observers.ledger.groups.get(subject)?.members.values() ?? [])].some(
            ({ identity, sinceMs }) => application.parts.has(identity.part) && sinceMs >= fromMs,
          ),
      )
  }

  #countSuccesses(kind: TallyKind): number {
    return this.#options.application.tallies
      .list(kind)
      .reduce((sum, { detail, count }) => sum + (detail === 'failed' ? 0 : count), 0)
  }

  #update(fault: SurvivalFault, change: Partial<SurvivalRow>): void {
    this.#rows = this.#rows.map((row) => (row.fault === fault ? { ...row, ...change } : row))
  }

  get #nowMs(): number {
    return this.#options.observers.clock.nowMs()
  }
}

/** Returns, by topic, the number of refused records that were not sent again. */
function countDropped(tallies: ApplicationRecord['tallies']): Map<string, number> {
  return new Map(
    tallies
      .subjects('refused')
      .map((topic) => [
        topic,
        tallies.total('refused', topic).amount - tallies.total('resent', topic).amount,
      ]),
  )
}
