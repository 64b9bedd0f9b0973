import { errorMessage } from '../../../domain/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { KeyHint } from '../../../ui/key-hint.tsx'
import { tokenAt } from '../text-range.ts'
import { fixOf } from './draft-problems.ts'
import type { Evolution } from './use-evolution.ts'
import { problemsAtEffectiveLevel, verdictOf } from './verdict-text.ts'

export interface VerdictProps {
  readonly evolution: Evolution
  /** Moves the cursor to a character offset. */
  readonly goTo: (offset: number) => void
}

const MAX_FIXES = 3

/** Shows whether the registry would accept the draft, and suggests fixes. */
export function Verdict({ evolution, goTo }: VerdictProps) {
  const { check, error, retry } = evolution
  if (error !== null) {
    return (
      <div className="verdict" role="alert">
        <h2>
          <StateDot tone="unknown" label="Not checked" />
        </h2>
        <p>{errorMessage(error)} The draft stays on this machine.</p>
        <div className="row">
          <Button isSmall onClick={retry}>
            Retry
          </Button>
        </div>
      </div>
    )
  }
  const { tone, title, text } = verdictOf(evolution)
  const invalidAt = check?.result.type === 'invalid' ? check.result.position : null
  const fixes = problemsAtEffectiveLevel(evolution).flatMap((problem) => {
    const apply = fixOf(evolution, problem)
    return problem.fix === null || apply === null ? [] : [{ label: problem.fix.label, apply }]
  })
  return (
    <div className="verdict" role="status">
      <h2>
        <StateDot tone={tone} label={title} />
      </h2>
      <p>{text}</p>
      {invalidAt !== null && (
        <div className="row">
          <Button isSmall onClick={() => goTo(tokenAt(evolution.draft.text, invalidAt).start)}>
            Go to line {invalidAt.line}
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
