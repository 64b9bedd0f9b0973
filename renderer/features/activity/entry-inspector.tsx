import { Undo2 } from 'lucide-react'
import { type ActivityEntry, listEntriesInEffect } from '#contract/app/activity'
import { readableConfigValue } from '#logic/changes/config-units'
import { useUndo } from '../../domain/changes/use-undo.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { forOwnShell } from '../../domain/values/shell-text.ts'
import { Timestamp } from '../../domain/values/values.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Properties } from '../../ui/layout/page.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { breakOffsetLines, parsePropertyValues } from './property-values.ts'

export interface EntryInspectorProps {
  readonly entry: ActivityEntry
  /** All listed entries, newest first. */
  readonly entries: readonly ActivityEntry[]
  /** Returns a function that selects the entry with this id, or null if the list does not contain the entry. */
  readonly getSelectEntryAction: (id: number) => (() => void) | null
}

/** Shows an entry's exact values and equivalent CLI command, and an Undo button if the change is reversible. */
export function EntryInspector({ entry, entries, getSelectEntryAction }: EntryInspectorProps) {
  const { profiles } = useConnections()
  const undo = useUndo(entry.connectionId)
  const { undo: undoChange, command, error, undoneBy } = entry
  const selectUndoEntry = undoneBy === null ? null : getSelectEntryAction(undoneBy.id)
  const connectionName = profiles.find(({ id }) => id === entry.connectionId)?.name ?? entry.connectionId
  const disabledReason = profiles.some(({ id }) => id === entry.connectionId)
    ? null
    : `${connectionName} is not a saved connection. Use loupe undo ${entry.id} with its address.`
  const laterUndos = listEntriesInEffect(entries).flatMap((each) =>
    each.id > entry.id && each.connectionId === entry.connectionId ? (each.undo ?? []) : [],
  )
  return (
    <Inspector
      title={
        <>
          {entry.action} <span className="mono">{entry.objectName}</span>
        </>
      }
    >
      <div className="inspector-body">
        <Properties
          items={[
            ['Time', <Timestamp key="time" ms={entry.timeMs} form="full" />],
            ['Connection', connectionName],
            ...(entry.before === null
              ? []
              : [['Before', <ExactValue key="before" text={entry.before} />] as const]),
            ...(entry.after === null
              ? []
              : [['After', <ExactValue key="after" text={entry.after} />] as const]),
            ['Result', error ?? (undoneBy === null ? 'Done' : 'Undone')],
            ...(undoneBy === null
              ? []
              : [['Undone at', <Timestamp key="undone" ms={undoneBy.timeMs} form="full" />] as const]),
          ]}
        />
        {command !== null && (
          <div className="activity-command">
            <pre tabIndex={0}>{command}</pre>
            <CopyButton isSmall text={forOwnShell(command)} what="command" />
          </div>
        )}
        <div className="row">
          {selectUndoEntry !== null && (
            <Button isSmall onClick={selectUndoEntry}>
              Show the undo entry
            </Button>
          )}
          {undoChange !== null && undoneBy === null && (
            <Button
              icon={<Undo2 size={13} />}
              isBusy={undo.isPending}
              disabledReason={disabledReason}
              onClick={() => undo.mutate([undoChange])}
            >
              Undo
            </Button>
          )}
          {undoChange !== null && undoneBy === null && laterUndos.length > 0 && (
            <Button
              isBusy={undo.isPending}
              disabledReason={disabledReason}
              onClick={() => undo.mutate([...laterUndos, undoChange])}
            >
              Go back {laterUndos.length + 1} changes
            </Button>
          )}
        </div>
        <p role="status" className={undo.isError ? 'activity-problem' : 'secondary'}>
          {undo.isError ? errorMessage(undo.error) : undo.data === true && 'The previous value was restored.'}
        </p>
      </div>
    </Inspector>
  )
}

/** Shows the exact value, followed by the same value in readable units. */
function ExactValue({ text }: { readonly text: string }) {
  const { property, after } = parsePropertyValues({ before: null, after: text })
  const readableValue = property === null ? null : readableConfigValue(property, after)
  return (
    <>
      <span className="mono activity-exact">{breakOffsetLines(text)}</span>
      {readableValue !== null && <span className="secondary"> ({readableValue})</span>}
    </>
  )
}
