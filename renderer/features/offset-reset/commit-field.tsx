import { createContext, type ReactNode, useContext, useEffect, useState } from 'react'
import { TextField } from '../../ui/text-field.tsx'

/** Receives the field's validation error. While there is one, the plan is outdated and must not be applied. */
export const FieldProblemContext = createContext<(problem: string | null) => void>(() => {})

export interface CommitFieldProps {
  readonly label: string
  /** The current value as text. */
  readonly text: string
  readonly placeholder?: string
  /** Applies the text. Returns a validation error, or null. */
  readonly onCommit: (text: string) => string | null
  readonly unit?: ReactNode
  readonly width: number
}

/** A text field that applies its text with Enter, and when it loses the focus. */
export function CommitField({ label, text, placeholder, onCommit, unit, width }: CommitFieldProps) {
  const [typed, setTyped] = useState<string | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const reportProblem = useContext(FieldProblemContext)
  useEffect(() => {
    reportProblem(problem)
    return () => reportProblem(null)
  }, [problem, reportProblem])
  const commit = () => {
    if (typed === null) return
    const commitProblem = onCommit(typed)
    setProblem(commitProblem)
    if (commitProblem === null) setTyped(null)
  }
  return (
    <span className="reset-field" style={{ '--field-width': `${width}px` } as React.CSSProperties}>
      <TextField
        ariaLabel={label}
        value={typed ?? text}
        {...(placeholder === undefined ? {} : { placeholder })}
        rightSection={unit}
        isData
        onChange={setTyped}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit()
          if (event.key !== 'Escape' || typed === null) return
          event.stopPropagation() // Otherwise Escape would also close the page.
          setTyped(null)
          setProblem(null)
        }}
      />
      {problem !== null && (
        <span className="reset-problem truncate" role="alert" title={problem}>
          {problem}
        </span>
      )}
    </span>
  )
}
