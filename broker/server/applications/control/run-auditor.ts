/** The audits of one run. Each covers all inputs since the start, so a fault's damage is the difference of two. */

import { type Clock, countOf, delay, describeError, SECOND_MS } from '../../../base/index.ts'
import { type KafkaClient, throwFirstError } from '../../../client/index.ts'
import {
  AUDIT_OUTCOMES,
  type AuditOutcome,
  type Auditor,
  type AuditPosition,
  type AuditRecord,
  type AuditReport,
  type AuditRule,
  countPart,
  DEAD_LETTER_TOPIC,
  type FaultAudit,
  FaultError,
  listUnseenOffsets,
  OUTCOME_LABELS,
  type RunAudit,
  STREAMS_TOPIC,
} from '../../../model/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import { findGroup, REDELIVERED_RECORDS } from './survival-faults.ts'

/** How long an output may take after its input was committed. */
const GRACE_MS = 15 * SECOND_MS
const MAX_LEARNING_MS = 45 * SECOND_MS
/** On a busy machine, one attempt can take most of that time. */
const MIN_LEARNING_ATTEMPTS = 5
const LEARNING_PAUSE_MS = 2 * SECOND_MS
const MAX_COMPARED_RECORDS = 10_000
const MAX_LISTED_RECORDS = 100

/** A row counts these outcomes in its own fields. Any other outcome is a problem. */
const COUNTED_OUTCOMES: readonly string[] = ['once', 'dead-letter', 'lost', 'twice']

/** An auditor for one run. */
export interface OpenAuditor extends Auditor {
  close(): Promise<void>
}

interface Options {
  readonly application: ApplicationRecord
  readonly cluster: { openClient(): KafkaClient; openAuditor(): Promise<OpenAuditor | null> }
  readonly clock: Clock
  readonly given: Partial<AuditRule>
}

interface Limits {
  readonly signal: AbortSignal
  readonly timeoutMs: number
}

/** Without a rule that explains the calm traffic, it checks nothing and says why. */
export class RunAuditor {
  audit: RunAudit | null = null
  uncheckedReason: string | null = null
  /** True if the audit should have run, but has failed, or has found inputs without output in calm traffic. */
  hasFailed = false
  isLearning = false
  readonly #options: Options
  #auditor: OpenAuditor | null = null
  #runAudit: ((waits: boolean, list?: readonly AuditOutcome[]) => Promise<AuditReport>) | null = null
  #last: AuditReport | null = null
  /** The first row reports them. */
  #calmProblems: string[] = []
  #calmNotes: readonly string[] = []
  #signal: AbortSignal | null = null
  /** A redelivery can write a lost record after all. For the run, it stays lost. */
  readonly #lost = new Map<string, AuditRecord>()

  constructor(options: Options) {
    this.#options = options
  }

  /** @throws FaultError if the audit refuses a rule that the caller has given. */
  async prepare(limits: Limits): Promise<void> {
    this.isLearning = true
    this.#signal = limits.signal
    try {
      this.uncheckedReason = await this.#prepare(limits)
    } catch (cause) {
      limits.signal.throwIfAborted()
      if (Object.keys(this.#options.given).length > 0)
        throw new FaultError('invalid-input', `The audit cannot run. ${describeError(cause)}`, { cause })
      this.uncheckedReason = `The audit has failed. ${describeError(cause)}`
      this.hasFailed = true
    } finally {
      this.isLearning = false
    }
  }

  /** Returns what has changed since the last audit, or null. */
  async check({ waits }: { readonly waits: boolean }): Promise<FaultAudit | null> {
    const before = this.#last
    if (this.#runAudit === null || before === null) return null
    try {
      const after = await this.#runAudit(waits)
      this.uncheckedReason = null
      this.hasFailed = false
      this.#keep(after)
      const audit = compareAudits(before, after, this.audit?.rule.outputsPerInput ?? 1)
      return { ...audit, problems: [...this.#calmProblems.splice(0), ...audit.problems] }
    } catch (error) {
      this.#signal?.throwIfAborted()
      this.uncheckedReason = `The audit has failed. ${describeError(error)}`
      this.hasFailed = true
      return null
    }
  }

  async close(): Promise<void> {
    await this.#auditor?.close()
  }

  /** Returns why loss cannot be checked, or null. */
  async #prepare({ signal, timeoutMs }: Limits): Promise<string | null> {
    const { application, cluster, clock, given } = this.#options
    const startedAtMs = clock.nowMs()
    const findRule = () => {
      const { from, to, deadLetters = [], ...rest } = { ...findTopics(application), ...given }
      const isOther = (topic: string) => !from.includes(topic) && !to.includes(topic)
      return { ...rest, from, to, deadLetters: deadLetters.filter(isOther) }
    }
    // An application that has just started has read, but not yet written.
    for (const endMs = clock.nowMs() + Math.min(timeoutMs, GRACE_MS); clock.nowMs() < endMs;) {
      if (findRule().from.length === 0 || application.tallies.list('write').length > 0) break
      await delay(clock, LEARNING_PAUSE_MS, signal)
    }
    const topics = findRule()
    if (topics.from.length === 0)
      return 'The application reads no topic written by others, so its expected output is unknown.'
    if (topics.to.length === 0)
      return 'The application writes no output to Kafka. It may write to a database, or use a client that is not assigned to it.'
    const auditor = await cluster.openAuditor()
    this.#auditor = auditor
    if (auditor === null) return 'This cluster runs without the SQL engine.'
    const starts = await readStartOffsets(cluster.openClient(), topics)
    let learned =
      given.match === undefined ? await auditor.learn({ ...topics, graceMs: GRACE_MS }, signal) : null
    let unexplained: string | null = null
    // The older records can have the damage of an earlier run.
    for (let attempt = 1; learned?.rule === null; attempt += 1) {
      const limitMs = attempt < MIN_LEARNING_ATTEMPTS ? timeoutMs : Math.min(timeoutMs, MAX_LEARNING_MS)
      if (learned.hasUnexplainedInputs === true) unexplained = learned.reason
      if (clock.nowMs() - startedAtMs >= limitMs) {
        this.hasFailed = unexplained !== null
        return unexplained ?? learned.reason
      }
      await delay(clock, LEARNING_PAUSE_MS, signal)
      learned = await auditor.learn({ ...topics, graceMs: GRACE_MS, startOffsets: starts }, signal)
      if (learned.rule !== null) break
      // An input that was in progress at the start has its output before the start offsets, and then looks lost.
      const whole = await auditor.learn({ ...topics, graceMs: GRACE_MS }, signal)
      if (whole.rule !== null) learned = whole
    }
    const rule = { ...(learned?.rule ?? topics), ...(given.to && { to: given.to }) }
    const startOffsets = starts.map((start) =>
      rule.from.includes(start.topic)
        ? { ...start, offset: Math.max(0, start.offset - REDELIVERED_RECORDS) }
        : start,
    )
    this.#runAudit = (waits, list = ['lost', 'twice']) =>
      auditor.audit(
        {
          ...rule,
          // A fault can cause the first dead letter.
          deadLetters: findRule().deadLetters,
          startOffsets,
          graceMs: GRACE_MS,
          waitMs: waits ? timeoutMs : 0,
          list,
          limit: MAX_COMPARED_RECORDS,
        },
        signal,
      )
    const calm = await this.#runAudit(true, ['lost', 'twice', 'out-of-order'])
    // Older inputs can have the damage of an earlier run, and the end of that run causes duplicates in newer ones.
    const startOf = ({ topic, partition }: AuditPosition) =>
      starts.find((each) => each.topic === topic && each.partition === partition)?.offset ?? 0
    const damaged = calm.records.filter(
      (record) => record.outcome !== 'twice' && record.offset >= startOf(record),
    )
    this.#calmProblems = [...Map.groupBy(damaged, ({ outcome }) => outcome)].map(
      ([outcome, { length }]) =>
        `${countOf(length, 'input')} ${OUTCOME_LABELS[outcome]} before the first fault`,
    )
    this.audit = {
      rule,
      learnedFromCount: learned?.recordCount ?? null,
      counts: calm.counts,
      steps: [],
      stepMs: 0,
      caveats: [],
    }
    if (calm.verdict === 'failed')
      this.#calmNotes = [`Before the first fault, the audit already found: ${calm.summary}`]
    this.#keep({ ...calm, records: calm.records.filter(({ outcome }) => outcome !== 'out-of-order') })
    return null
  }

  #keep(report: AuditReport): void {
    this.#last = report
    const lost = new Map(
      report.records.filter(({ outcome }) => outcome === 'lost').map((each) => [placeOf(each), each]),
    )
    const counts = { ...report.counts }
    const steps = report.steps.map(({ atMs, counts: stepCounts }) => ({ atMs, counts: { ...stepCounts } }))
    for (const [place, { timestampMs }] of this.#lost) {
      const step = steps.findLast(({ atMs }) => atMs <= (timestampMs ?? 0))?.counts
      if (lost.has(place) || !step?.once) continue
      for (const each of [counts, step])
        Object.assign(each, { once: (each.once ?? 0) - 1, lost: (each.lost ?? 0) + 1 })
    }
    for (const [place, record] of lost) this.#lost.set(place, record)
    this.audit &&= {
      ...this.audit,
      counts,
      steps,
      stepMs: report.stepMs,
      caveats: [
        ...this.#calmNotes.map((message) => ({ code: 'unknown', effect: 'approximate', message }) as const),
        ...report.caveats,
      ],
    }
  }
}

/** A topic that the application both writes and reads is neither input nor output, such as a retry topic. */
function findTopics({ tallies }: ApplicationRecord): AuditRule {
  const read = tallies.subjects('read').filter((topic) => !STREAMS_TOPIC.test(topic))
  const written = tallies.subjects('write').filter((topic) => !STREAMS_TOPIC.test(topic))
  const deadLetters = written.filter((topic) => DEAD_LETTER_TOPIC.test(topic))
  return {
    from: read.filter((topic) => !written.includes(topic) && tallies.total('read', topic).amount > 0),
    to: written.filter((topic) => !read.includes(topic) && !deadLetters.includes(topic)),
    deadLetters,
    group: findGroup(tallies) ?? tallies.subjects('commit')[0],
  }
}

/** Returns the committed offsets of the inputs, and the ends of all other partitions. */
async function readStartOffsets(client: KafkaClient, rule: AuditRule): Promise<AuditPosition[]> {
  try {
    const { topics } = await client.metadata({
      topics: [...rule.from, ...rule.to, ...(rule.deadLetters ?? [])],
    })
    const queries = [...topics.values()].flatMap(({ name, partitions }) =>
      partitions.map(({ partition }) => ({ topic: name, partition, timestampMs: -1 })),
    )
    const groups =
      rule.group === undefined ? [] : throwFirstError(await client.admin.listGroupOffsets([rule.group]))
    const committed = groups.flatMap(({ partitions }) => partitions).filter(({ offset }) => offset >= 0)
    return throwFirstError(await client.admin.listOffsets(queries)).map(({ topic, partition, offset }) => ({
      topic,
      partition,
      offset: Number(
        committed.find((each) => each.topic === topic && each.partition === partition)?.offset ?? offset,
      ),
    }))
  } finally {
    await client.close()
  }
}

function compareAudits(before: AuditReport, after: AuditReport, outputsPerInput: number): FaultAudit {
  const known = new Map(before.records.map((record) => [placeOf(record), record]))
  const records = after.records.filter((record) => {
    const earlier = known.get(placeOf(record))
    return record.outcome === 'lost'
      ? earlier?.outcome !== 'lost'
      : record.outputCount > Math.max(outputsPerInput, earlier?.outputCount ?? 0)
  })
  const growthOf = (outcome: keyof AuditReport['counts']) =>
    Math.max(0, after.counts[outcome] - before.counts[outcome])
  // The lists are exact, but have a limit.
  const countNew = (outcome: 'lost' | 'twice') =>
    Math.max(growthOf(outcome), records.filter((record) => record.outcome === outcome).length)
  const [lostCount, twiceCount] = [countNew('lost'), countNew('twice')]
  const openCount = after.counts['not-yet'] + growthOf('unknown')
  const inputCount = after.inputCount - before.inputCount + before.counts['not-yet']
  // Damage can also hit inputs that the earlier audit has counted.
  const newDamageCount = records.filter(
    (record) => record.outcome === 'lost' || !known.has(placeOf(record)),
  ).length
  return {
    inputCount: Math.max(inputCount, lostCount + twiceCount),
    onceCount: Math.max(0, inputCount - openCount - growthOf('dead-letter') - newDamageCount),
    lostCount,
    twiceCount,
    outOfOrderCount: growthOf('out-of-order'),
    openCount,
    problems: listProblems(before, after),
    records: records.slice(0, MAX_LISTED_RECORDS),
  }
}

/** Inputs that wait, and offsets that cannot be seen now, are a problem also if the earlier audit had them too. */
function listProblems(before: AuditReport, after: AuditReport): string[] {
  const outcomes = AUDIT_OUTCOMES.filter((outcome) => !COUNTED_OUTCOMES.includes(outcome)).flatMap(
    (outcome) => {
      const count = after.counts[outcome] - (outcome === 'not-yet' ? 0 : before.counts[outcome])
      const noun = outcome === 'without-input' || outcome === 'unknown-output' ? 'output' : 'input'
      return count > 0 ? `${countOf(count, noun)} ${OUTCOME_LABELS[outcome]}` : []
    },
  )
  const hasNewRemovals = countPart(after.partitions, 'removed') > countPart(before.partitions, 'removed')
  const partitions = after.partitions.map((each) => ({
    ...each,
    parts: { ...each.parts, ...(!hasNewRemovals && { removed: 0 }) },
  }))
  return [...outcomes, ...listUnseenOffsets(partitions).map((text) => `offsets not seen: ${text}`)]
}

function placeOf({ topic, partition, offset }: AuditPosition): string {
  return `${topic} ${partition} ${offset}`
}
