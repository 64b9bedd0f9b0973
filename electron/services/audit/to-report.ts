/** Judges the rows of the audit statement. What the records cannot prove becomes unknown, with a note. */

import {
  AUDIT_OUTCOMES,
  type AuditOptions,
  type AuditOutcome,
  type AuditReport,
  type AuditStep,
  INPUT_OUTCOMES,
} from '#broker/applications/model/audit'
import { summarizeAudit } from '#broker/applications/model/describe-audit'
import { countOf } from '#broker/base/count-of'
import { MINUTE_MS } from '#broker/base/units'
import { type AuditQuery, type AuditRows, type RawOutcome, SINCE_MARGIN_MS } from './audit-statement.ts'
import type { Removals } from './find-removals.ts'

const FAILURES: readonly AuditOutcome[] = ['lost', 'twice', 'out-of-order', 'without-input']
const GAPS: readonly AuditOutcome[] = ['not-yet', 'unknown']
/** What an outcome becomes if it is in doubt. */
const IN_DOUBT: Readonly<Partial<Record<RawOutcome, AuditOutcome>>> = {
  'no-id': 'unknown',
  'output-removed': 'unknown',
  lost: 'unknown',
  twice: 'unknown',
  'without-input': 'unknown-output',
}

interface Circumstances {
  readonly options: AuditOptions
  readonly query: AuditQuery
  readonly removals: Removals
  /** The notes of the SQL engine. */
  readonly notes: readonly string[]
  readonly hasNoCommit: boolean
  /** An open transaction hides records. */
  readonly isInputHeld: boolean
  readonly isOutputHeld: boolean
}

/** The outcomes that the statement must list, so that the report can list those of `options`. */
export function listRawOutcomes(options: AuditOptions): RawOutcome[] {
  const listed = listOutcomes(options)
  return [...AUDIT_OUTCOMES, 'no-id' as const, 'output-removed' as const].filter((raw) =>
    listed.some((outcome) => outcome === raw || outcome === IN_DOUBT[raw]),
  )
}

export function toReport(rows: AuditRows, circumstances: Circumstances): AuditReport {
  const { options, query, removals } = circumstances
  const countRaw = (outcome: RawOutcome) => rows.count.find((row) => row.outcome === outcome)?.n ?? 0
  const doubts = findDoubts(rows, circumstances).filter(([outcome]) => countRaw(outcome) > 0)
  const judge = (raw: RawOutcome): AuditOutcome =>
    AUDIT_OUTCOMES.find((outcome) => outcome === raw && !doubts.some(([each]) => each === raw)) ??
    IN_DOUBT[raw] ??
    'unknown'
  // The cast is safe, because there is an entry for each outcome.
  const counts = Object.fromEntries(AUDIT_OUTCOMES.map((outcome) => [outcome, 0])) as Record<
    AuditOutcome,
    number
  >
  for (const { outcome, n } of rows.count) counts[judge(outcome)] += n
  counts.unknown += removals.unreadInputCount
  const inputCount = INPUT_OUTCOMES.reduce((sum, outcome) => sum + counts[outcome], 0)
  const isAllowed = (outcome: AuditOutcome) => options.allow?.includes(outcome) === true
  const has = (outcomes: readonly AuditOutcome[]) =>
    outcomes.some((each) => counts[each] > 0 && !isAllowed(each))
  const compactedOutput = options.to.find((topic) => removals.compactedTopics.includes(topic))
  const hasBlindSpot =
    (compactedOutput !== undefined && !isAllowed('twice') && !isAllowed('unknown')) ||
    (circumstances.isInputHeld && !isAllowed('not-yet'))
  const isIncomplete = has(GAPS) || inputCount === 0 || hasBlindSpot
  const records = listOutcomes(options).flatMap((outcome) =>
    rows.record
      .filter((row) => judge(row.outcome) === outcome)
      .toSorted((a, b) => a.source - b.source || a.part - b.part || a.pos - b.pos)
      .slice(0, query.limit)
      .map(({ source, part, pos, ms, key, id, outputs }) => ({
        outcome,
        topic: query.sources[source]?.topic ?? '',
        partition: part,
        offset: pos,
        timestampMs: ms,
        key,
        id,
        outputCount: outputs,
      })),
  )
  return {
    verdict: has(FAILURES) ? 'failed' : isIncomplete ? 'incomplete' : 'accounted-for',
    summary: summarizeAudit(counts),
    inputCount,
    skippedCount: rows.total[0]?.skipped ?? 0,
    counts,
    records,
    stepMs: rows.step[0]?.width ?? 1_000,
    steps: toSteps(rows, judge),
    notes: [
      ...doubts.map(
        ([outcome, reason]) =>
          `${countOf(countRaw(outcome), outcome === 'without-input' ? 'output' : 'input')} ${reason}`,
      ),
      ...listLimits(rows, counts, circumstances),
      ...circumstances.notes,
    ],
  }
}

function listOutcomes({ list }: AuditOptions): readonly AuditOutcome[] {
  return AUDIT_OUTCOMES.filter((outcome) => list?.includes(outcome) ?? outcome !== 'once')
}

/** The first reason for each outcome. A reason continues the words "3 inputs". */
function findDoubts(
  { total }: AuditRows,
  { options, query, removals }: Circumstances,
): [RawOutcome, string][] {
  const { shared = 0, matched = 0, outputs = 0, unreadable = 0 } = total[0] ?? {}
  const findCompacted = (topics: readonly string[]) =>
    topics.find((topic) => removals.compactedTopics.includes(topic))
  const compactedOutput = findCompacted([...options.to, ...(options.deadLetters ?? [])])
  const isInputPartial =
    removals.removedInputCount > 0 ||
    findCompacted(options.from) !== undefined ||
    options.sinceMs !== undefined
  const isIdReused = shared > 0 || query.match.inputColumns.every((name) => name.toLowerCase() === '_key')
  const wrongRule =
    matched === 0 && outputs > 0 && 'could not be paired, and neither could any other. Check the match.'
  const olderInput = 'may belong to input that is removed, or older than the audit.'
  const reasons: [RawOutcome, string | false][] = [
    [
      'no-id',
      'had no id: the key, header or field of the match is missing or masked, or the value cannot be decoded.',
    ],
    ['output-removed', 'had no output, but retention may have removed it.'],
    [
      'lost',
      wrongRule ||
        (compactedOutput !== undefined &&
          `had no output, but compaction of ${compactedOutput} may have removed it.`) ||
        (unreadable > 0 &&
          `had no output, but the id of ${countOf(unreadable, 'output')} could not be read.`),
    ],
    ['twice', isInputPartial && isIdReused && `had more outputs than expected, which ${olderInput}`],
    ['without-input', wrongRule || (isInputPartial && olderInput)],
  ]
  return reasons.flatMap(([outcome, reason]) => (reason === false ? [] : [[outcome, reason]]))
}

function listLimits(
  { total }: AuditRows,
  counts: AuditReport['counts'],
  circumstances: Circumstances,
): string[] {
  const { options, removals } = circumstances
  const sharedCount = total[0]?.shared ?? 0
  const compactedOutputs = options.to.filter((topic) => removals.compactedTopics.includes(topic))
  const compactedInputs = options.from.filter((topic) => removals.compactedTopics.includes(topic))
  return [
    sharedCount > 0 &&
      `${countOf(sharedCount, 'input')} share their id with another. Among them, a loss and a duplicate cancel out, the listed offsets are guesses, and the order is not checked. Match by something unique.`,
    removals.unreadInputCount > 0 &&
      `Retention removed up to ${countOf(removals.unreadInputCount, 'input')} that ${options.group} had not committed. They count as unknown.`,
    removals.removedInputCount > removals.unreadInputCount &&
      options.sinceMs === undefined &&
      `What became of up to ${countOf(removals.removedInputCount - removals.unreadInputCount, 'older input')} is unknown, because they are deleted.`,
    ...compactedInputs.map(
      (topic) => `What became of the inputs that compaction removed from ${topic} is unknown.`,
    ),
    ...compactedOutputs.map((topic) => `${topic} is compacted, so duplicates may have been removed.`),
    ...removals.uncheckedTopics.map(
      (topic) => `Loupe may not read the config of ${topic}, and assumes that it is not compacted.`,
    ),
    circumstances.isInputHeld && 'An open transaction hides the newest inputs.',
    circumstances.isOutputHeld &&
      'An open transaction hides the newest outputs, so the missing ones are not called lost.',
    circumstances.hasNoCommit &&
      `The group ${options.group} has no committed offset for the input, so no record is called lost.`,
    options.group === undefined &&
      counts['not-yet'] > 0 &&
      'The inputs that are not yet out may be unread or lost. Name the consumer group to find out.',
    options.sinceMs !== undefined &&
      counts.lost > 0 &&
      `Outputs whose timestamp is over ${SINCE_MARGIN_MS / MINUTE_MS} minutes before the start were not read.`,
  ].filter((note) => note !== false)
}

function toSteps(rows: AuditRows, judge: (raw: RawOutcome) => AuditOutcome): AuditStep[] {
  const steps = new Map<number, Record<string, number>>()
  for (const { ms, outcome, n } of rows.step.toSorted((a, b) => a.ms - b.ms)) {
    const counts = steps.get(ms) ?? {}
    steps.set(ms, { ...counts, [judge(outcome)]: (counts[judge(outcome)] ?? 0) + n })
  }
  return [...steps].map(([atMs, counts]) => ({ atMs, counts }))
}
