/** Maps the errors of the schema being edited to text ranges, and provides quick fixes. */
import type { CompatibilityProblem } from '#contract/kafka/schemas'
import type { TextProblem, TextRange } from '../../../ui/code-editor/code-editor-props.ts'
import { editedRange, mapRangeToCurrentText, tokenRangeAt } from '../text-range.ts'
import type { DraftState } from './use-draft-state.ts'
import { problemsAtEffectiveLevel } from './verdict-text.ts'

/**
 * Returns the errors to underline in the editor: a syntax error, or the violations of the effective compatibility
 * level.
 */
export function getEditorProblems(draftState: DraftState): readonly TextProblem[] {
  const { check } = draftState
  if (check === undefined) return []
  if (check.result.type === 'invalid') {
    const { position, message } = check.result
    const range =
      position === null ? null : rangeInCurrentText(draftState, tokenRangeAt(check.draft.text, position))
    return range === null ? [] : [{ ...range, message }]
  }
  return problemsAtEffectiveLevel(draftState).flatMap((problem) => {
    const range = findProblemRange(draftState, problem)
    if (range === null) return []
    const onFix = createQuickFix(draftState, problem)
    return [{ ...range, message: problem.message, ...(onFix === null ? {} : { onFix }) }]
  })
}

/**
 * Returns the range of a compatibility problem in the current editor text. Returns null if the user has edited that
 * range since the check. Also returns null if the problem refers only to a registered version.
 */
export function findProblemRange(
  draftState: DraftState,
  { position }: Pick<CompatibilityProblem, 'position'>,
): TextRange | null {
  if (position === null || draftState.check === undefined) return null
  return rangeInCurrentText(draftState, tokenRangeAt(draftState.check.draft.text, position))
}

/** Returns a function that corrects the draft, or null if there is no fix for the current text. */
export function createQuickFix(draftState: DraftState, { fix }: CompatibilityProblem): (() => void) | null {
  const { check, draft, setText } = draftState
  if (fix === null || check === undefined) return null
  const range = rangeInCurrentText(draftState, editedRange(check.draft.text, fix.edit))
  if (range === null) return null
  return () => setText(draft.text.slice(0, range.start) + fix.edit.text + draft.text.slice(range.end))
}

function rangeInCurrentText({ check, draft }: DraftState, range: TextRange): TextRange | null {
  return check === undefined ? null : mapRangeToCurrentText(range, check.draft.text, draft.text)
}
