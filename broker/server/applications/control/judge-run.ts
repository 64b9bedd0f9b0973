/** The verdicts of a run. "Survived" needs evidence: an audit, or for a refused write the records that came again. */
import { assert, countOf } from '../../../base/index.ts'
import type { LossExplanation, SurvivalOptions, SurvivalRow, SurvivalRun } from '../../../model/index.ts'
import { type FixTarget, listFixes } from '../findings/fixes.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import type { ProgressEvent } from '../ledger/progress.ts'

/** What the brokers and the audit saw around one fault. */
export interface FaultFacts
  extends Pick<SurvivalRow, 'fault' | 'audit' | 'duplicateCount' | 'readAgainCount' | 'recoveryMs'> {
  readonly application: FixTarget & Pick<ApplicationRecord, 'isConnected'>
  readonly uncheckedReason: string | null
  /** True if there is no audit although the application has inputs and outputs that match. */
  readonly hasAuditFailed: boolean
  /** Partitions that moved before the fault. Records wait in a stalled one, and no record came to an idle one. */
  readonly partitions: Readonly<Record<'stalled' | 'idle', readonly string[]>>
  readonly unansweredCount: number
  readonly refusedCount: number
  readonly resentCount: number
  readonly faultAtMs: number
  readonly progress: readonly ProgressEvent[]
}

/** Returns the fields of a row that the facts decide. */
export function judgeFault(facts: FaultFacts): Omit<SurvivalRow, 'done' | 'cause' | 'period' | 'timeline'> {
  const { fault, audit, application, readAgainCount, recoveryMs } = facts
  const isExactlyOnce = application.tallies.list('request', 'TxnOffsetCommit').length > 0
  const isExcused = fault === 'redelivery' && isExactlyOnce
  const duplicateCount = Math.max(facts.duplicateCount, isExcused ? 0 : (audit?.twiceCount ?? 0))
  const loss = explainLoss(facts)
  const duplicateCause = facts.duplicateCount > 0 ? 'duplicates' : 'reprocessed'
  return {
    fault,
    audit,
    duplicateCount,
    readAgainCount,
    recoveryMs,
    loss,
    ...decide({ ...facts, duplicateCount }),
    fixes: [
      ...(loss === null
        ? []
        : listFixes(fault === 'refused-write' ? 'refused-not-resent' : 'commits-early', application)),
      // No setting of Kafka prevents the duplicates of a redelivery.
      ...(duplicateCount > 0 && fault !== 'redelivery' ? listFixes(duplicateCause, application) : []),
    ],
  }
}

function decide(facts: FaultFacts): Pick<SurvivalRow, 'verdict' | 'seen'> {
  const { audit, duplicateCount, partitions } = facts
  const problems = audit?.problems.length ? `The audit found ${audit.problems.join(', ')}.` : ''
  const failure = facts.recoveryMs === null && describeFailure(facts)
  if (audit !== null && audit.lostCount > 0) {
    const duplicates = duplicateCount > 0 ? `, and wrote ${countOf(duplicateCount, 'duplicate')}` : ''
    return {
      verdict: 'lost',
      seen: `It lost ${countOf(audit.lostCount, 'record')}${duplicates}. ${failure || ''}`.trim(),
    }
  }
  if (failure) return { verdict: 'never-recovered', seen: failure }
  if (duplicateCount > 0) {
    const rest = audit === null ? ' Loss was not checked.' : audit.openCount === 0 ? ' It lost none.' : ''
    return {
      verdict: 'duplicates',
      seen: `It sent ${countOf(duplicateCount, 'record')} again.${rest} ${problems}`.trim(),
    }
  }
  if (audit === null && facts.hasAuditFailed)
    return { verdict: 'audit-failed', seen: facts.uncheckedReason ?? '' }
  if (audit === null) return decideWithoutAudit(facts)
  if (problems !== '') return { verdict: 'audit-failed', seen: problems }
  if (audit.inputCount === 0)
    return { verdict: 'cannot-tell', seen: 'It recovered, but no input came that could have been lost.' }
  assert(audit.openCount === 0, 'an application survives only if each input is accounted for')
  const sentences = [
    `All ${countOf(audit.inputCount, 'input')} came out.`,
    audit.twiceCount > 0 &&
      `${audit.twiceCount} came out again because Loupe moved the offsets, which exactly-once does not prevent.`,
    describeIdle(partitions.idle),
  ]
  return { verdict: 'survived', seen: sentences.filter(Boolean).join(' ') }
}

function describeFailure({ application, partitions: { stalled } }: FaultFacts): string {
  if (!application.isConnected) return 'All its connections closed, and it did not come back.'
  return stalled.length === 0
    ? 'It is connected, but did not continue in time.'
    : `It is connected, but did not continue in ${stalled.join(', ')}, where records wait.`
}

function describeIdle(idle: readonly string[]): string {
  return idle.length === 0
    ? ''
    : `No new record came to ${idle.join(', ')}, so Loupe has not seen it continue there.`
}

function decideWithoutAudit(facts: FaultFacts): Pick<SurvivalRow, 'verdict' | 'seen'> {
  const { fault, refusedCount, resentCount, readAgainCount } = facts
  if (fault === 'refused-write' && refusedCount > 0 && resentCount >= refusedCount)
    return { verdict: 'survived', seen: `It sent all ${countOf(refusedCount, 'refused record')} again.` }
  const sentences = [
    'It recovered. Loss was not checked.',
    facts.uncheckedReason,
    describeIdle(facts.partitions.idle),
    resentCount < refusedCount &&
      `It did not send ${countOf(refusedCount - resentCount, 'refused record')} again.`,
    readAgainCount > 0 &&
      `It fetched ${countOf(readAgainCount, 'record')} again, which can include unused prefetches.`,
    facts.unansweredCount > 0 &&
      'It is not idempotent, and Loupe saw no retry. It may believe that the write has failed.',
  ]
  return { verdict: 'cannot-tell', seen: sentences.filter(Boolean).join(' ') }
}

const LOSS_TEXTS: Readonly<
  Partial<Record<SurvivalRow['fault'], { readonly event: string; readonly effect: string }>>
> = {
  rebalance: { event: 'The rebalance began', effect: ', so the next owner skipped them' },
  redelivery: { event: 'The rebalance began', effect: ', so the next owner skipped them' },
  crash: { event: 'Loupe killed it', effect: ', so the next process skipped them' },
  'refused-write': {
    event: 'Loupe began to refuse writes',
    effect: ', and did not send the refused writes again',
  },
}

function explainLoss({ audit, fault, faultAtMs, progress }: FaultFacts): LossExplanation | null {
  const first = audit?.records.find(({ outcome }) => outcome === 'lost')
  if (audit === null || first === undefined) return null
  const events = progress
    .filter(({ topic, partition }) => topic === first.topic && partition === first.partition)
    .toSorted((a, b) => a.atMs - b.atMs)
  const read = events.find(
    (event) => event.kind === 'read' && event.offset <= first.offset && first.offset < event.endOffset,
  )
  const commit = events.find((event) => event.kind === 'commit' && event.offset > first.offset)
  const next = events.find(
    (event) => event.kind === 'read' && event.atMs > faultAtMs && event.offset > first.offset,
  )
  const { event = 'The fault began', effect = '' } = LOSS_TEXTS[fault] ?? {}
  const steps = [
    read && { atMs: read.atMs, text: `It fetched up to offset ${read.endOffset - 1}`, isCause: false },
    commit && { atMs: commit.atMs, text: `It committed offset ${commit.offset}`, isCause: true },
    { atMs: faultAtMs, text: event, isCause: false },
    next && { atMs: next.atMs, text: `Reading went on at ${next.offset}`, isCause: false },
  ]
  return {
    sentence: `It committed ${countOf(audit.lostCount, 'input')} without their output, from ${first.topic}-${first.partition} at ${first.offset}${effect}.`,
    steps: steps.filter((step) => step !== undefined).sort((a, b) => a.atMs - b.atMs),
    advice:
      fault === 'refused-write'
        ? 'Let the producer retry, check the result of each write, and do not commit an input whose write has failed.'
        : 'Commit an input only after the broker has acknowledged its output. If your code commits, move the commit after that acknowledgement. If the client commits automatically, let it commit only finished inputs, or commit in your code instead.',
  }
}

/** Returns the verdict of a run that has ended. */
export function summarizeRun(
  rows: readonly SurvivalRow[],
  interruption: string | null,
  allow: SurvivalOptions['allow'] = [],
): Pick<SurvivalRun, 'verdict' | 'summary'> {
  const countRows = (verdict: SurvivalRow['verdict']) => rows.filter((row) => row.verdict === verdict).length
  const duplicateCount = rows.reduce((sum, row) => sum + row.duplicateCount, 0)
  const nameOf = ({ fault }: SurvivalRow) => fault.replace('-', ' ')
  const losses = rows.flatMap((row) =>
    row.audit?.lostCount ? `${countOf(row.audit.lostCount, 'record')} in the ${nameOf(row)}` : [],
  )
  const fatal = rows.find(({ period, recoveryMs }) => period !== null && recoveryMs === null)
  const disorderCount = rows.reduce((sum, row) => sum + (row.audit?.outOfOrderCount ?? 0), 0)
  const damage = [
    losses.length > 0 && `lost ${losses.join(' and ')}`,
    disorderCount > 0 && `wrote ${countOf(disorderCount, 'record')} out of order`,
    fatal && `never came back after the ${nameOf(fatal)}`,
  ].filter(Boolean)
  const duplicates = duplicateCount > 0 ? `wrote ${countOf(duplicateCount, 'duplicate')}` : null
  if (damage.length > 0)
    return {
      verdict: 'not-safe',
      summary: `Not safe: it ${[...damage, duplicates].filter(Boolean).join(', and ')}.`,
    }
  const repeating = rows.filter(({ verdict }) => verdict === 'duplicates')
  const unproven = rows.find((row) => row.verdict === 'audit-failed' || (row.audit?.problems.length ?? 0) > 0)
  const uncheckedCount = countRows('cannot-tell') + repeating.filter(({ audit }) => !audit?.inputCount).length
  if (duplicates !== null && !allow.includes('twice')) {
    const loss =
      unproven === undefined && uncheckedCount === 0 ? 'lost nothing' : 'was not fully checked for losses'
    return {
      verdict: 'not-safe',
      summary: `It ${loss}, and ${duplicates}, as at-least-once code does. If that is intended, allow duplicates (--allow twice).`,
    }
  }
  if (unproven !== undefined)
    return {
      verdict: 'incomplete',
      summary: `Incomplete: its audit does not pass after the ${nameOf(unproven)}. ${unproven.seen}`,
    }
  if (interruption !== null || countRows('not-tested') === rows.length)
    return { verdict: 'incomplete', summary: `Incomplete: ${interruption ?? 'no fault could be tested'}.` }
  assert(
    rows.every(({ verdict }) => ['survived', 'duplicates', 'cannot-tell', 'not-tested'].includes(verdict)),
    'a run passes only if each of its rows passes',
  )
  const rest = [
    duplicates === null ? '' : ` It ${duplicates}, which you allow.`,
    countRows('not-tested') > 0 ? ` ${countOf(countRows('not-tested'), 'fault')} could not be tested.` : '',
  ].join('')
  return uncheckedCount > 0
    ? {
        verdict: 'cannot-tell',
        summary: `It recovered, but for ${countOf(uncheckedCount, 'fault')} loss was not checked.${rest}`,
      }
    : {
        verdict: 'survived',
        summary: `It survived ${countOf(countRows('survived') + repeating.length, 'fault')}.${rest}`,
      }
}
