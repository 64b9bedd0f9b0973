/** Judges the rows of the audit statement. An audit passes only if each offset is in a part that is known to be fine. */

import { assert, countOf, MINUTE_MS } from '#broker/base'
import {
  AUDIT_OUTCOMES,
  type AuditedPartition,
  type AuditOptions,
  type AuditOutcome,
  type AuditReport,
  type AuditStep,
  countPart,
  INPUT_OUTCOMES,
  type OffsetPart,
  summarizeAudit,
} from '#broker/model'
import { approximate, type Caveat, mergeCaveats } from '#contract/caveat'
import { countDeleted, SINCE_MARGIN_MS } from './audit-ranges.ts'
import { type AuditQuery, type AuditRows, RAW_OUTCOMES, type RawOutcome, UNNEST } from './audit-statement.ts'
import { type Offsets, offsetOf } from './read-logs.ts'
import { type OffsetSum, toAuditedPartition } from './sum-offsets.ts'

const FINE_PARTS: readonly string[] = [
  'once',
  'dead-letter',
  'paired',
  'skipped',
  'older',
  'marker',
  'aborted',
] satisfies OffsetPart[]
const FAILURES: readonly AuditOutcome[] = ['lost', 'twice', 'out-of-order', 'without-input']
/** What an outcome becomes if it is in doubt. */
const IN_DOUBT: Readonly<Partial<Record<RawOutcome, AuditOutcome>>> = {
  'no-id': 'unknown',
  undecided: 'unknown',
  'output-removed': 'unknown',
  lost: 'unknown',
  twice: 'unknown',
  'without-input': 'unknown-output',
  'unknown-output': 'unknown-output',
}

interface Circumstances {
  readonly options: AuditOptions
  readonly query: AuditQuery
  readonly sums: readonly OffsetSum[]
  /** Null without a group. */
  readonly committed: Offsets | null
  /** What the reads have left out. */
  readonly caveats: readonly Caveat[]
  /** True if an open transaction can hide the outputs of inputs that the application has passed. */
  readonly isOutputHeld: boolean
}

/** The outcomes that the statement must list, so that the report can list those of `options`. */
export function listRawOutcomes(options: AuditOptions): RawOutcome[] {
  const listed = listOutcomes(options)
  return RAW_OUTCOMES.filter((raw) => listed.some((outcome) => outcome === raw || outcome === IN_DOUBT[raw]))
}

export function toReport(rows: AuditRows, circumstances: Circumstances): AuditReport {
  const { options, query, sums } = circumstances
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
  const partitions = sums.map((sum) =>
    toAuditedPartition(sum, (kind) => {
      if (kind === 'paired' || kind === 'skipped' || kind === 'older') return kind
      const outcome = judge(kind)
      assert(outcome !== 'out-of-order', 'an input that is out of order also has another outcome')
      return outcome
    }),
  )
  counts.unknown += countUncommittedDeletions(circumstances)
  counts['unknown-output'] += countLateOutputs(sums)
  const inputCount = INPUT_OUTCOMES.reduce((sum, outcome) => sum + counts[outcome], 0)
  const hasFailed = FAILURES.some((outcome) => counts[outcome] > 0 && !options.allow?.includes(outcome))
  const isWhole =
    inputCount > 0 &&
    (rows.total[0]?.maskedDisorder === 0 || options.allow?.includes('out-of-order') === true) &&
    (counts.unknown === 0 || options.allow?.includes('unknown') === true) &&
    listFineParts(partitions, {
      options,
      query,
      hasUnreadableOutputs: (rows.total[0]?.unreadable ?? 0) > 0,
    }).every(Boolean)
  const skippedCount = rows.total[0]?.skipped ?? 0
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
    verdict: hasFailed ? 'failed' : isWhole ? 'accounted-for' : 'incomplete',
    summary: summarizeAudit({ counts, skippedCount, partitions }),
    inputCount,
    skippedCount,
    counts,
    partitions,
    records,
    stepMs: rows.step[0]?.width ?? 1_000,
    steps: toSteps(rows, judge),
    caveats: [
      ...doubts.map(([outcome, reason]) =>
        approximate(
          'unknown',
          `${countOf(countRaw(outcome), IN_DOUBT[outcome] === 'unknown-output' ? 'output' : 'input')} ${reason}`,
        ),
      ),
      ...listLimits(rows, { counts, partitions }, circumstances).map((text) => approximate('unknown', text)),
      ...mergeCaveats(circumstances.caveats),
    ],
  }
}

/** Says for each part of each partition whether it is fine, or allowed. */
function listFineParts(
  partitions: readonly AuditedPartition[],
  {
    options,
    query,
    hasUnreadableOutputs,
  }: Pick<Circumstances, 'options' | 'query'> & { readonly hasUnreadableOutputs: boolean },
): boolean[] {
  const allowed: readonly string[] = options.allow ?? []
  const removedCount = countPart(
    partitions.filter(({ role }) => role === 'input'),
    'removed',
  )
  // A removed input can have had a list of any length, or duplicates that are allowed.
  const isUnbounded = allowed.includes('twice') || query.match.pairs.some(({ input }) => UNNEST.test(input))
  const mayBeOfRemovedInputs =
    removedCount > 0 &&
    !hasUnreadableOutputs &&
    (isUnbounded || countPart(partitions, 'unknown-output') <= removedCount * query.outputsPerInput)
  return partitions.flatMap(({ role, parts }) => {
    const otherExcuses: Readonly<Record<string, readonly string[]>> = {
      // A missing output makes its input unknown, so a removed output can hide only a duplicate.
      removed: role === 'input' ? ['unknown'] : ['unknown', 'twice'],
      'unknown-output': mayBeOfRemovedInputs ? ['removed', 'unknown'] : ['unknown'],
      open: ['not-yet'],
      unread: ['unknown'],
    }
    return Object.keys(parts).map(
      (part) =>
        FINE_PARTS.includes(part) ||
        [part, ...(otherExcuses[part] ?? [])].some((each) => allowed.includes(each)),
    )
  })
}

/** Counts the deleted input offsets that the group had not committed. */
function countUncommittedDeletions({ sums, committed }: Circumstances): number {
  return sums.reduce((total, { range }) => {
    if (committed === null || range.role !== 'input') return total
    return total + Math.min(countDeleted(range), Math.max(0, range.keptStart - offsetOf(committed, range)))
  }, 0)
}

function countLateOutputs(sums: readonly OffsetSum[]): number {
  return sums.reduce((total, { others }) => total + others['unknown-output'], 0)
}

function listOutcomes({ list }: AuditOptions): readonly AuditOutcome[] {
  return AUDIT_OUTCOMES.filter((outcome) => list?.includes(outcome) ?? outcome !== 'once')
}

/** The first reason for each outcome. A reason continues the words "3 inputs". */
function findDoubts({ total }: AuditRows, { options, query, sums }: Circumstances): [RawOutcome, string][] {
  const { shared = 0, matched = 0, outputs = 0, unreadable = 0 } = total[0] ?? {}
  const outputSums = sums.filter(({ range }) => range.role !== 'input')
  const compactedOutput = outputSums.find(({ gapCount }) => gapCount > 0)?.range.topic
  const unreadCount = outputSums.reduce((sum, { others }) => sum + others.unread, unreadable)
  const isInputPartial = sums.some(
    ({ range, others }) => range.role === 'input' && others.removed + others.older + others.unread > 0,
  )
  const isIdReused = shared > 0 || query.match.inputColumns.every((name) => name.toLowerCase() === '_key')
  const wrongRule =
    matched === 0 && outputs > 0 && 'could not be paired, and neither could any other. Check the match.'
  const olderInput =
    'may belong to input that was removed or is older than the audit. The cause may be a replay.'
  const reasons: [RawOutcome, string | false][] = [
    [
      'no-id',
      'had no id: the key, header or field of the match is missing or masked, its list is empty, or the value is a tombstone or cannot be decoded.',
    ],
    [
      'undecided',
      `had no output, and the condition is NULL for them, for example because a field is missing. To leave them out, write (CONDITION) IS TRUE.${query.isMasked ? ' A condition that reads a masked field is always NULL.' : ''}`,
    ],
    ['unknown-output', 'had no id that Loupe can read, or the condition of the match is NULL for them.'],
    ['output-removed', 'had no output, but retention may have removed it.'],
    [
      'lost',
      wrongRule ||
        (compactedOutput !== undefined &&
          `had no output, but compaction of ${compactedOutput} may have removed it.`) ||
        (unreadCount > 0 &&
          `had no output, but the id of ${countOf(unreadCount, 'output')} could not be read.`),
    ],
    [
      'twice',
      isInputPartial &&
        isIdReused &&
        !options.allow?.includes('twice') &&
        `had more outputs than expected, which ${olderInput}`,
    ],
    ['without-input', wrongRule || (isInputPartial && olderInput)],
  ]
  return reasons.flatMap(([outcome, reason]) => (reason === false ? [] : [[outcome, reason]]))
}

function listLimits(
  { total }: AuditRows,
  { counts, partitions }: Pick<AuditReport, 'counts' | 'partitions'>,
  circumstances: Circumstances,
): string[] {
  const { options, committed, sums } = circumstances
  const sharedCount = total[0]?.shared ?? 0
  const maskedDisorder = total[0]?.maskedDisorder ?? 0
  const inputs = partitions.filter(({ role }) => role === 'input')
  const outputs = partitions.filter(({ role }) => role !== 'input')
  const uncommittedCount = countUncommittedDeletions(circumstances)
  const remedy =
    options.sinceMs === undefined ? 'audit only newer records with --since' : 'choose a later --since'
  return [
    sharedCount > 0 &&
      `${countOf(sharedCount, 'input')} share their id with another input. For these inputs, Loupe compares only the numbers of inputs and outputs. A duplicate can then hide a loss, the listed offsets are guesses, and the order is not checked. Match by a unique value.`,
    maskedDisorder > 0 &&
      `${countOf(maskedDisorder, 'input')} may be out of order. Masking hides the keys, so Loupe cannot tell. Audit without masking to find out.`,
    uncommittedCount > 0 &&
      `Retention removed up to ${countOf(uncommittedCount, 'input')} that ${options.group} had not committed. They count as unknown.`,
    countPart(inputs, 'removed') > uncommittedCount &&
      `Retention or compaction removed up to ${countOf(countPart(inputs, 'removed') - uncommittedCount, 'input')}, which Loupe cannot check. Either ${remedy}, or accept this gap with --allow removed.`,
    countPart(outputs, 'removed') > 0 &&
      `Retention or compaction removed up to ${countOf(countPart(outputs, 'removed'), 'output')}, which can hide duplicates. Either ${remedy}, or accept this gap with --allow removed.`,
    countPart(partitions, 'unread') > 0 &&
      `${countOf(countPart(partitions, 'unread'), 'record')} could not be read. With --since, that happens to a record without a valid timestamp.`,
    countLateOutputs(sums) > 0 &&
      `${countOf(countLateOutputs(sums), 'output')} from before --since came after newer outputs, and late inputs do not explain all of them. The cause may be a replay. Choose an earlier --since to see them.`,
    countPart(inputs, 'open') > 0 && 'An open transaction hides the newest inputs.',
    countPart(outputs, 'open') > 0 &&
      !circumstances.isOutputHeld &&
      'An open transaction hides the newest outputs, which may include duplicates.',
    circumstances.isOutputHeld &&
      'An open transaction hides the newest outputs, so missing outputs are not reported as lost.',
    committed !== null &&
      inputs.every((each) => offsetOf(committed, each) < 0) &&
      `The group ${options.group} has no committed offset for the input, so no record is reported as lost.`,
    options.group === undefined &&
      counts['not-yet'] > 0 &&
      'The inputs without an output may be unread or lost. Specify the consumer group to find out.',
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
