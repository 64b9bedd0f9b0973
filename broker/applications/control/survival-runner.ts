/** "Does it survive?": causes one fault after another, and compares the counters of the application around each. */
import { delay } from '../../base/clock.ts'
import { MINUTE_MS, SECOND_MS } from '../../base/units.ts'
import { listFixes } from '../findings/fixes.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import { countOf } from '../model/describe-fault.ts'
import {
  FaultError,
  type NewFaultRule,
  SURVIVAL_FAULTS,
  SURVIVAL_UNKNOWNS,
  type SurvivalFault,
  type SurvivalOptions,
  type SurvivalRow,
  type SurvivalRun,
} from '../model/fault.ts'
import type { TallyKind } from '../model/messages.ts'
import type { Observers } from './observers.ts'
import type { RuleBook } from './rule-book.ts'
import { CAUSE_FAULT, type Stage } from './survival-faults.ts'

const DEFAULT_TIMEOUT_MS = 2 * MINUTE_MS
const POLL_INTERVAL_MS = 100
/** Repeats can follow the first success. */
const SETTLE_MS = 2 * SECOND_MS
const MAX_REPEAT_WAIT_MS = 15 * SECOND_MS
const LEAD_MS = 10 * SECOND_MS
const TIMELINE_STEPS = 40

interface RunnerOptions extends SurvivalOptions, Pick<Stage, 'act' | 'writeNewSchema'> {
  readonly application: ApplicationRecord
  readonly observers: Observers
  readonly rules: RuleBook
}

/** One run. */
export class SurvivalRunner {
  readonly #options: RunnerOptions
  readonly #stop = new AbortController()
  readonly #startedAtMs: number
  #rows: SurvivalRow[]
  #isRunning = true
  /** Why the run has ended early. */
  #interruption: string | null = null

  constructor(options: RunnerOptions) {
    this.#options = options
    this.#startedAtMs = this.#nowMs
    this.#rows = SURVIVAL_FAULTS.filter((fault) => options.faults?.includes(fault) ?? true).map((fault) => ({
      fault,
      verdict: 'waiting',
      done: '',
      seen: '',
      duplicateCount: 0,
      readAgainCount: 0,
      recoveryMs: null,
      period: null,
      timeline: [],
      fixes: [],
      cause: null,
    }))
  }

  get report(): SurvivalRun {
    const rows = this.#rows
    const progress = {
      verdict: 'running',
      summary: rows.some(({ verdict }) => verdict === 'running')
        ? 'Running one fault at a time.'
        : 'Waiting for the application to write or read.',
    } as const
    return {
      client: this.#options.application.name,
      startedAtMs: this.#startedAtMs,
      ...(this.#isRunning ? progress : summarize(rows, this.#interruption)),
      rows,
      unknowns: SURVIVAL_UNKNOWNS,
    }
  }

  stop(): void {
    this.#stop.abort()
  }

  async run(): Promise<SurvivalRun> {
    const { rules, application } = this.#options
    try {
      await rules.pauseFor(application.name)
      await this.#runFaults()
    } catch (error) {
      if (!this.#stop.signal.aborted) throw error
      this.#interruption = 'the run was stopped'
    } finally {
      this.#rows = this.#rows.map((row) =>
        row.verdict === 'waiting' || row.verdict === 'running' ? { ...row, verdict: 'not-run' } : row,
      )
      await rules.pauseFor(null)
      this.#isRunning = false
    }
    return this.report
  }

  async #runFaults(): Promise<void> {
    const { application } = this.#options
    for (const { fault } of this.#rows) {
      const countTraffic = () => this.#countSuccesses('write') + this.#countSuccesses('delivered')
      const countBefore = countTraffic()
      if (!(await this.#waitUntil(() => countTraffic() > countBefore))) {
        this.#interruption = application.isConnected
          ? 'the application wrote and read nothing'
          : 'the application is no longer connected'
        return
      }
      this.#update(fault, { verdict: 'running' })
      const result = await this.#runFault(fault).catch((error: unknown) => {
        if (!(error instanceof FaultError) || this.#stop.signal.aborted) throw error
        return { verdict: 'not-tested', seen: error.message } as const
      })
      this.#update(fault, result)
      if (result.verdict === 'never-recovered') return
    }
  }

  async #runFault(fault: SurvivalFault): Promise<Partial<SurvivalRow>> {
    const { application, observers, act, writeNewSchema } = this.#options
    const { tallies } = application
    const measure = (kind: TallyKind) => {
      const before = tallies.total(kind).amount
      return () => tallies.total(kind).amount - before
    }
    const counts = {
      duplicate: measure('duplicate'),
      readAgain: measure('readAgain'),
      unanswered: measure('unanswered'),
    }
    const fromMs = this.#nowMs
    const { recovery, ...caused } = await CAUSE_FAULT[fault]({
      client: application.name,
      tallies,
      hasRegistryCalls: observers.ledger.registryCalls.length > 0,
      applyRule: (rule, provoke) => this.#applyRule(rule, provoke),
      writeNewSchema,
      act,
    })
    this.#update(fault, caused)
    const endedAtMs = this.#nowMs
    await observers.sync()
    let hasRecovered = true
    for (const kind of recovery) {
      const countBefore = this.#countSuccesses(kind)
      hasRecovered &&= await this.#waitUntil(() =>
        kind === 'assigned' ? this.#hasRejoined(fromMs) : this.#countSuccesses(kind) > countBefore,
      )
    }
    const recoveryMs = this.#nowMs - endedAtMs
    if (hasRecovered) {
      const hasRepeated = () =>
        counts.duplicate() >= counts.unanswered() && (fault !== 'redelivery' || counts.readAgain() > 0)
      await this.#waitUntil(hasRepeated, MAX_REPEAT_WAIT_MS)
      await delay(observers.clock, SETTLE_MS, this.#stop.signal)
      hasRecovered = await this.#waitUntil(
        () => application.isConnected || this.#countSuccesses('singleWrite') > 0,
      )
    }
    const toMs = this.#nowMs
    const facts = {
      duplicateCount: counts.duplicate(),
      readAgainCount: counts.readAgain(),
      recoveryMs: hasRecovered ? recoveryMs : null,
    }
    return {
      ...facts,
      ...judge({
        ...facts,
        fault,
        unansweredCount: counts.unanswered(),
        isConnected: application.isConnected,
      }),
      fixes: facts.duplicateCount > 0 ? listFixes('duplicates', application) : [],
      period: { fromMs, toMs },
      timeline: application.timeline.read({
        toMs,
        periodMs: toMs - fromMs + LEAD_MS,
        maxCount: TIMELINE_STEPS,
      }).steps,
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
            ({ identity, sinceMs }) => identity.name === application.name && sinceMs >= fromMs,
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

function judge(
  facts: Pick<SurvivalRow, 'fault' | 'duplicateCount' | 'readAgainCount' | 'recoveryMs'> & {
    readonly unansweredCount: number
    readonly isConnected: boolean
  },
): Pick<SurvivalRow, 'verdict' | 'seen'> {
  if (facts.recoveryMs === null)
    return {
      verdict: 'never-recovered',
      seen: facts.isConnected
        ? 'It is connected, but did not continue in time.'
        : 'All its connections closed, and it did not come back.',
    }
  if (facts.duplicateCount > 0)
    return { verdict: 'duplicates', seen: `It sent ${countOf(facts.duplicateCount, 'record')} again.` }
  if (facts.readAgainCount > 0)
    return {
      verdict: 'cannot-tell',
      seen: `It fetched ${countOf(facts.readAgainCount, 'record')} again, which can include unused prefetches.`,
    }
  if (facts.unansweredCount > 0)
    return {
      verdict: 'cannot-tell',
      seen: 'It is not idempotent, and sent no equal record again. It may take the write for failed.',
    }
  if (facts.fault === 'redelivery')
    return {
      verdict: 'cannot-tell',
      seen: 'It joined again, but fetched no record that the brokers had seen it read.',
    }
  if (facts.fault === 'registry-outage')
    return {
      verdict: 'cannot-tell',
      seen: 'It continued. It may have skipped the records whose schema it could not get.',
    }
  return { verdict: 'survived', seen: 'It continued, and repeated nothing.' }
}

function summarize(
  rows: readonly SurvivalRow[],
  interruption: string | null,
): Pick<SurvivalRun, 'verdict' | 'summary'> {
  const countRows = (verdict: SurvivalRow['verdict']) => rows.filter((row) => row.verdict === verdict).length
  const duplicateCount = rows.reduce((sum, row) => sum + row.duplicateCount, 0)
  const fatal = rows.find(({ verdict }) => verdict === 'never-recovered')
  const damage = [
    duplicateCount > 0 && `wrote ${countOf(duplicateCount, 'duplicate')}`,
    fatal && `never came back after the ${fatal.fault.replace('-', ' ')}`,
  ].filter(Boolean)
  if (damage.length > 0) return { verdict: 'not-safe', summary: `Not safe: it ${damage.join(', and ')}.` }
  if (interruption !== null || countRows('not-tested') === rows.length)
    return { verdict: 'incomplete', summary: `Incomplete: ${interruption ?? 'no fault could be tested'}.` }
  const untested =
    countRows('not-tested') > 0 ? ` ${countOf(countRows('not-tested'), 'fault')} could not be tested.` : ''
  return countRows('cannot-tell') > 0
    ? {
        verdict: 'cannot-tell',
        summary: `It recovered, but for ${countOf(countRows('cannot-tell'), 'fault')} the broker cannot tell the damage.${untested}`,
      }
    : { verdict: 'survived', summary: `It survived ${countOf(countRows('survived'), 'fault')}.${untested}` }
}
