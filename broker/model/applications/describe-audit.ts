/** The words for an audit, which the app, the command and the test kits share. */

import { countOf } from '../../base/index.ts'
import type { AuditedPartition, AuditOutcome, AuditReport, AuditRule, OffsetPart } from './audit.ts'
import type { SurvivalRun } from './fault.ts'

/** Each label follows a number. */
export const OUTCOME_LABELS: Readonly<Record<AuditOutcome, string>> = {
  lost: 'lost',
  twice: 'twice',
  'out-of-order': 'out of order',
  'not-yet': 'not yet',
  unknown: 'unknown',
  'dead-letter': 'in dead letters',
  once: 'once',
  'without-input': 'without input',
  'unknown-output': 'of unknown input',
}

const PART_LABELS: Readonly<Record<OffsetPart, string>> = {
  ...OUTCOME_LABELS,
  paired: 'paired with an input',
  skipped: 'left out by the condition',
  older: 'left out as too old',
  marker: 'of transaction markers',
  aborted: 'aborted',
  removed: 'removed',
  open: 'behind an open transaction',
  unread: 'that could not be read',
}

/** Adds up one part of some partitions. */
export function countPart(partitions: readonly AuditedPartition[], part: OffsetPart): number {
  return partitions.reduce((sum, { parts }) => sum + (parts[part] ?? 0), 0)
}

/** Returns one sentence for each topic, such as `orders has 10 offsets: 1 once, 9 left out by the condition.` */
export function describeOffsets(partitions: readonly AuditedPartition[]): string[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, own]) => {
    const total = own.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0)
    // The cast is safe, because the labels have a key for each part.
    const parts = listParts(own, Object.keys(PART_LABELS) as OffsetPart[])
    return `${topic} has ${countOf(total, 'offset')}${parts.length === 0 ? '' : `: ${parts.join(', ')}`}.`
  })
}

/** Names the offsets that an audit could not see, such as `3 removed`. */
export function listUnseenOffsets(partitions: readonly AuditedPartition[]): string[] {
  return listParts(partitions, ['removed', 'open', 'unread'])
}

function listParts(partitions: readonly AuditedPartition[], parts: readonly OffsetPart[]): string[] {
  return parts.flatMap((part) => {
    const count = countPart(partitions, part)
    return count === 0 ? [] : `${count.toLocaleString('en')} ${PART_LABELS[part]}`
  })
}

/** For example `28 lost, 53 twice, 2,590 once.` */
export function summarizeAudit({
  counts,
  skippedCount,
  partitions,
}: Pick<AuditReport, 'counts' | 'skippedCount' | 'partitions'>): string {
  const listCounts = (outcomes: readonly AuditOutcome[], format: (count: number) => string) =>
    outcomes.flatMap((outcome) =>
      counts[outcome] > 0 ? `${format(counts[outcome])} ${OUTCOME_LABELS[outcome]}` : [],
    )
  const inputs = listCounts(
    ['lost', 'twice', 'out-of-order', 'not-yet', 'unknown', 'dead-letter', 'once'],
    (count) => count.toLocaleString('en'),
  )
  const outputs = listCounts(['without-input', 'unknown-output'], (count) => countOf(count, 'output'))
  const unseen = listUnseenOffsets(partitions).join(', ')
  return [
    inputs.join(', ') || 'There is no input to account for',
    outputs.join(', '),
    skippedCount === 0 ? '' : `${countOf(skippedCount, 'input')} ${PART_LABELS.skipped}`,
    unseen && `Offsets not seen: ${unseen}`,
  ]
    .flatMap((part) => (part === '' ? [] : `${part}.`))
    .join(' ')
}

/** For example `orders → invoices by in.id = out.orderId`. */
export function describeAuditRule({
  from,
  to,
  match = 'key',
  where,
  outputsPerInput = 1,
}: AuditRule): string {
  return [
    `${from.join(', ')} → ${to.join(', ')} by ${match}`,
    ...(where ? [`where ${where}`] : []),
    ...(outputsPerInput > 1 ? [`${outputsPerInput} outputs each`] : []),
  ].join(', ')
}

/** A run can have read records without masking. Only its counts and offsets are safe to show. */
export function hideRecordContent(run: SurvivalRun): SurvivalRun {
  const { audit } = run
  return {
    ...run,
    audit: audit && {
      ...audit,
      caveats: [],
      rule: { ...audit.rule, where: audit.rule.where?.replace(/'(?:[^']|'')*'/g, "'…'") },
    },
    rows: run.rows.map((row) => ({
      ...row,
      audit: row.audit && {
        ...row.audit,
        records: row.audit.records.map((record) => ({ ...record, key: null, id: null })),
      },
    })),
  }
}
