/** Says what became of several changes, in the same words for the UI, the command and assistants. */

import { AppError } from '#contract/errors'
import type { ChangeResult } from '#contract/kafka/changes'

type Result = Pick<ChangeResult, 'state' | 'error'>

/** Counts the changes that were not applied, and those whose outcome is unknown. Null if all were applied. */
export function summarizeProblems(results: readonly Pick<Result, 'state'>[]): string | null {
  const unknownCount = results.filter(({ state }) => state === 'unknown').length
  const notAppliedCount = results.filter(({ state }) => state !== 'done').length - unknownCount
  const sentences = [
    ...(notAppliedCount > 0 ? [`${notAppliedCount} of ${results.length} changes were not applied.`] : []),
    ...(unknownCount > 0 ? [`${unknownCount} of ${results.length} changes may have been applied.`] : []),
  ]
  return sentences.join(' ') || null
}

/** @throws AppError with the first reason of each kind, unless all changes were applied. */
export function requireAllDone(results: readonly Result[]): void {
  const summary = summarizeProblems(results)
  if (summary === null) return
  const failure = results.find(({ state }) => state === 'failed')
  const doubt = results.find(({ state }) => state === 'unknown')
  const sentences = [results.length > 1 && summary, failure?.error, doubt?.error]
  throw new AppError(doubt ? 'outcome-unknown' : 'broker-error', sentences.filter(Boolean).join(' '))
}
