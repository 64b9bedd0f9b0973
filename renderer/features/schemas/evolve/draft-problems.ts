/** Maps the errors of the schema being edited to text ranges, and provides quick fixes. */
import type { CompatibilityProblem } from '#contract/schemas'
import type { TextProblem, TextRange } from '../../../ui/code-editor/code-editor-props.ts'
import { editedRange, moveRange, tokenAt } from '../text-range.ts'
import type { Evolution } from './use-evolution.ts'
import { problemsAtEffectiveLevel } from './verdict-text.ts'

/** The syntax error of the draft, or the reasons why it breaks the effective compatibility level. */
export function draftProblems(evolution: Evolution): readonly TextProblem[] {
  const { check } = evolution
  if (check === undefined) return []
  if (check.result.type === 'invalid') {
    const { position, message } = check.result
    const range = position === null ? null : currentRange(evolution, tokenAt(check.draft.text, position))
    return range === null ? [] : [{ ...range, message }]
  }
  return problemsAtEffectiveLevel(evolution).flatMap((problem) => {
    const range = rangeOfProblem(evolution, problem)
    if (range === null) return []
    const onFix = fixOf(evolution, problem)
    return [{ ...range, message: problem.message, ...(onFix === null ? {} : { onFix }) }]
  })
}

/**
 * Returns the range in the current text. Null if the user has edited that range, or if the problem is in the registered
 * version only.
 */
export function rangeOfProblem(
  evolution: Evolution,
  { position }: Pick<CompatibilityProblem, 'position'>,
): TextRange | null {
  if (position === null || evolution.check === undefined) return null
  return currentRange(evolution, tokenAt(evolution.check.draft.text, position))
}

/** Returns a function that corrects the draft, or null if there is no fix for the current text. */
export function fixOf(evolution: Evolution, { fix }: CompatibilityProblem): (() => void) | null {
  const { check, draft, setText } = evolution
  if (fix === null || check === undefined) return null
  const range = currentRange(evolution, editedRange(check.draft.text, fix.edit))
  if (range === null) return null
  return () => setText(draft.text.slice(0, range.start) + fix.edit.text + draft.text.slice(range.end))
}

function currentRange({ check, draft }: Evolution, range: TextRange): TextRange | null {
  return check === undefined ? null : moveRange(range, check.draft.text, draft.text)
}
