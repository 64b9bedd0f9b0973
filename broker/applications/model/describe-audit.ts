/** The words for an audit, which the app, the command and the test kits share. */
import { countOf } from '../../base/count-of.ts'
import type { AuditOutcome, AuditReport, AuditRule } from './audit.ts'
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

/** For example `28 lost, 53 twice, 2,590 once.` */
export function summarizeAudit(counts: AuditReport['counts']): string {
  const listCounts = (outcomes: readonly AuditOutcome[], format: (count: number) => string) =>
    outcomes.flatMap((outcome) =>
      counts[outcome] > 0 ? `${format(counts[outcome])} ${OUTCOME_LABELS[outcome]}` : [],
    )
  const inputs = listCounts(
    ['lost', 'twice', 'out-of-order', 'not-yet', 'unknown', 'dead-letter', 'once'],
    (count) => count.toLocaleString('en'),
  )
  const outputs = listCounts(['without-input', 'unknown-output'], (count) => countOf(count, 'output'))
  return [inputs.join(', ') || 'There is no input to account for', outputs.join(', ')]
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
      notes: [],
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
