import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { KeyHint } from '../../../ui/key-hint.tsx'
import { tokenRangeAt } from '../text-range.ts'
import { createQuickFix } from './draft-problems.ts'
import type { DraftState } from './use-draft-state.ts'
import { getVerdict, listWarnings, problemsAtEffectiveLevel } from './verdict-text.ts'

export interface VerdictProps {
  readonly draftState: DraftState
  /** Moves the editor's cursor to a character offset. */
  readonly moveCursorTo: (offset: number) => void
}

const MAX_FIXES = 3

/** Shows whether the registry would accept the draft, and suggests fixes. */
export function Verdict({ draftState, moveCursorTo }: VerdictProps) {
  const { check, error, retry } = draftState
  if (error !== null) {
    return (
      <div className="verdict" role="alert">
        <h2>
          <StateDot tone="unknown" label="Not checked" />
        </h2>
        <p>{errorMessage(error)} Your draft is saved locally.</p>
        <div className="row">
          <Button isSmall onClick={retry}>
            Retry
          </Button>
        </div>
      </div>
    )
  }
  const { tone, title, text } = getVerdict(draftState)
  const syntaxErrorPosition = check?.result.type === 'invalid' ? check.result.position : null
  const fixes = problemsAtEffectiveLevel(draftState).flatMap((problem) => {
    const apply = createQuickFix(draftState, problem)
    return problem.fix === null || apply === null ? [] : [{ label: problem.fix.label, apply }]
  })
  return (
    <div className="verdict" role="status">
      <h2>
        <StateDot tone={tone} label={title} />
      </h2>
      <p>{text}</p>
      {listWarnings(draftState).map((warning) => (
        <p key={warning} className="draft-warning">
          <strong>Warning:</strong> {warning}
        </p>
      ))}
      {syntaxErrorPosition !== null && (
        <div className="row">
          <Button
            isSmall
            onClick={() => moveCursorTo(tokenRangeAt(draftState.draft.text, syntaxErrorPosition).start)}
          >
            Go to line {syntaxErrorPosition.line}
          </Button>
        </div>
      )}
      {fixes.length > 0 && (
        <div className="row verdict-fixes">
          {fixes.slice(0, MAX_FIXES).map(({ label, apply }, index) => (
            <Button key={label} isSmall onClick={apply}>
              {label}
              {index === 0 && <KeyHint keys="mod+." />}
            </Button>
          ))}
        </div>
      )}
    </div>
  )
}
