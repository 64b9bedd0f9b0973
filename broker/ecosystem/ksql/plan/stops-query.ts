/** Decides which errors and which dropped records stop a query. After any other, the query reports it and continues. */
import { type DropHook, type RecordError, StreamsError } from '../../streams/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import { captureOf } from './data-source.ts'
import { type Properties, readFlag, SKIP_SETTING } from './plan-context.ts'

/** The last choice in the message of each refusal that the setting prevents. */
export const SKIP_ADVICE = `To leave out such records, run SET '${SKIP_SETTING}' = 'true'; before the query.`

/** What a query must not lose. */
export interface StopRules {
  readonly needsEveryResult: boolean
  readonly needsEveryRecord: boolean
  readonly needsLateRecords: boolean
}

/** The rules of a query that can lose anything but an overflow. */
export const LENIENT_RULES: StopRules = {
  needsEveryResult: false,
  needsEveryRecord: false,
  needsLateRecords: false,
}

/** True if the user has asked to skip records. */
export function skipsRecords(properties: Properties): boolean {
  return readFlag(properties, SKIP_SETTING) === true
}

/** A total is wrong without one of its records, and so is anything that stands for the rows of a database. */
export function stopRulesOf({ groupBy, names, query }: AnalyzedQuery, properties: Properties): StopRules {
  const isCaptured = captureOf(names.sources) !== undefined
  const needsEveryResult = groupBy !== null || isCaptured
  const needsEveryRecord = needsEveryResult && !skipsRecords(properties)
  // A GRACE PERIOD says which records the user does not want. That choice cannot have been meant for a snapshot.
  const needsLateRecords = needsEveryRecord && (isCaptured || query.window?.graceMs === null)
  return { needsEveryResult, needsEveryRecord, needsLateRecords }
}

/** Returns true if the query would continue with a wrong result. `refuseDrop` decides about a record that is skipped as a whole. */
export function stopsQuery(
  { stage, error }: Pick<RecordError, 'stage' | 'error'>,
  { needsEveryResult }: StopRules,
): boolean {
  if (error instanceof KsqlError && error.code === 'advised') return true
  if (stage === 'process')
    return error instanceof KsqlError && (error.code === 'overflow' || error.code === 'wrong-total')
  if (error instanceof StreamsError && error.code === 'invalid-timestamp') return false
  return needsEveryResult && (stage === 'serialize' || stage === 'write')
}

/** @throws StreamsError `record-failed` if the query needs the record that a step has dropped. */
export function refuseDrop({ reason, origin, step }: Parameters<DropHook>[0], rules: StopRules): void {
  if (!(reason.type === 'late' ? rules.needsLateRecords : rules.needsEveryRecord)) return
  let problem: string
  if (reason.type === 'late')
    problem =
      'Its window has closed. To include it, give the window a longer GRACE PERIOD and RETENTION, and process the records again from the beginning.'
  else if (reason.type === 'invalid-timestamp') problem = 'Its time is before 1970.'
  else if ('message' in reason && (reason.type !== 'failed' || step.startsWith('source-')))
    problem = `${reason.message.replace(/\.$/, '')}.`
  else return
  const message = `The result would be wrong without the record at offset ${origin.offset} of ${origin.topic}-${origin.partition}. ${problem} ${SKIP_ADVICE}`
  throw new StreamsError('record-failed', message, {
    cause: new KsqlError(message, undefined, { code: 'advised' }),
  })
}
