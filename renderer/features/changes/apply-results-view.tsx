import { useState } from 'react'
import { plural } from '#broker/data'
import { useUndo } from '../../domain/changes/use-undo.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { ChangeLine } from './change-line.tsx'
import { editableValue } from './change-value.ts'
import { CliCommands } from './commands.tsx'
import { type AppliedLine, applyResultsStore, editedTargetStore } from './queries.ts'

const RESULT_DOTS = {
  done: { tone: 'good', label: 'Done' },
  failed: { tone: 'bad', label: 'Failed' },
  skipped: { tone: 'bad', label: 'Failed' },
  unknown: { tone: 'notice', label: 'Unknown' },
} as const

/** Shows the result of each applied change. The other changes remain staged. */
export function ApplyResultsView({ lines }: { readonly lines: readonly AppliedLine[] }) {
  const [undoneChangeTargets, setUndoneChangeTargets] = useState<ReadonlySet<string>>(new Set())
  const undo = useUndo()
  const succeededLines = lines.filter(({ result }) => result.state === 'done')
  const unknownCount = lines.filter(({ result }) => result.state === 'unknown').length
  const undoLine = ({ result }: AppliedLine) => {
    if (result.undo === null) return
    undo.mutate([result.undo], {
      onSuccess: (isUndone) => {
        if (isUndone) setUndoneChangeTargets((current) => new Set([...current, result.target]))
      },
    })
  }
  const editLine = ({ result }: AppliedLine) => {
    applyResultsStore.set(null)
    editedTargetStore.set(result.target)
  }
  return (
    <div className="changes-body">
      <header className="changes-header">
        <h2 role="status">
          {succeededLines.length} of {plural(lines.length, 'change')} applied
          {unknownCount > 0 && `, ${unknownCount} unknown`}
        </h2>
        <span className="fill" />
        <Button onClick={() => applyResultsStore.set(null)}>Done</Button>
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
          const isUndone = undoneChangeTargets.has(result.target)
          const noUndoNote =
            line.change.type === 'reassign'
              ? 'Started. You can monitor it or roll it back in the balancer.'
              : 'Applied. Cannot be undone.'
          return (
            <ChangeLine
              key={result.target}
              preview={preview}
              isMuted={isUndone}
              leadingContent={<StateDot isLabelHidden {...RESULT_DOTS[result.state]} />}
              note={isUndone ? 'Undone' : (result.error ?? (result.undo === null ? noUndoNote : 'Applied'))}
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
      <CliCommands lines={succeededLines} />
    </div>
  )
}
