import { useState } from 'react'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useUndo } from '../../domain/use-undo.ts'
import { plural } from '../../lib/format-number.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { ChangeLine } from './change-line.tsx'
import { editableValue } from './change-value.ts'
import { Commands } from './commands.tsx'
import { type AppliedLine, appliedStore, editedTargetStore } from './queries.ts'

/** The result of each change. Failed changes stay staged. */
export function AppliedView({ lines }: { readonly lines: readonly AppliedLine[] }) {
  const [undone, setUndone] = useState<ReadonlySet<string>>(new Set())
  const undo = useUndo()
  const done = lines.filter(({ result }) => result.state === 'done')
  const undoLine = ({ result }: AppliedLine) => {
    if (result.undo === null) return
    undo.mutate(result.undo, {
      onSuccess: (isUndone) => {
        if (isUndone) setUndone((current) => new Set([...current, result.target]))
      },
    })
  }
  const editLine = ({ result }: AppliedLine) => {
    appliedStore.set(null)
    editedTargetStore.set(result.target)
  }
  return (
    <div className="changes-body">
      <header className="changes-header">
        <h2 role="status">
          {done.length} of {plural(lines.length, 'change')} applied
        </h2>
        <span className="fill" />
        <Button onClick={() => appliedStore.set(null)}>Done</Button>
      </header>
      {undo.isError && (
        <p className="changes-problem" role="alert">
          {errorMessage(undo.error)}
        </p>
      )}
      <ul className="changes-lines">
        {lines.map((line) => {
          const { preview, result } = line
          const isDone = result.state === 'done'
          const isUndone = undone.has(result.target)
          return (
            <ChangeLine
              key={result.target}
              preview={preview}
              isMuted={isUndone}
              leading={
                <StateDot isLabelHidden tone={isDone ? 'good' : 'bad'} label={isDone ? 'Done' : 'Failed'} />
              }
              note={
                isUndone
                  ? 'Undone'
                  : (result.error ?? (result.undo === null ? 'Applied. Cannot be undone.' : 'Applied'))
              }
              tone={null}
            >
              {result.undo !== null && !isUndone && (
                <Button isSmall variant="quiet" onClick={() => undoLine(line)}>
                  Undo
                </Button>
              )}
              {!isDone && editableValue(line.change) !== null && (
                <Button isSmall variant="quiet" onClick={() => editLine(line)}>
                  Edit
                </Button>
              )}
            </ChangeLine>
          )
        })}
      </ul>
      <Commands lines={done} />
    </div>
  )
}
