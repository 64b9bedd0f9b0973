import { X } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { MAX_NAME_CHARACTERS, type NamedRecord, type NamedRecords } from './named-store.ts'

export interface NamedListProps {
  readonly named: NamedRecords
  /** Explains why sending is disabled, or null if sending is allowed. */
  readonly disabledReason: string | null
  readonly onSend: (record: NamedRecord) => void
}

/** Lists the named records of the topic. Renders nothing if there are none. */
export function NamedList({ named: { records, remove }, disabledReason, onSend }: NamedListProps) {
  const [nameToRemove, setNameToRemove] = useState<string | null>(null)
  if (records.length === 0) return null
  return (
    <section className="produce-section produce-sent" aria-label="Named records">
      <header className="produce-section-bar">
        <h3>
          Named <span className="muted">{records.length}</span>
        </h3>
      </header>
      <ul>
        {records.map((record) => (
          <li key={record.name} className="sent-row named-row">
            <span className="truncate" title={record.name}>
              {record.name}
            </span>
            <IconButton
              isSmall
              label={`Remove ${record.name}`}
              icon={<X size={13} />}
              onClick={() => setNameToRemove(record.name)}
            />
            <Button
              variant="quiet"
              isSmall
              aria-label={`Send again: ${record.name}`}
              disabledReason={disabledReason}
              onClick={() => onSend(record)}
            >
              Send again
            </Button>
          </li>
        ))}
      </ul>
      {nameToRemove !== null && (
        <ConfirmDialog
          name="messages/remove-the-named-record"
          title="Remove the named record?"
          confirmLabel="Remove"
          onCancel={() => setNameToRemove(null)}
          onConfirm={() => {
            remove(nameToRemove)
            setNameToRemove(null)
          }}
        >
          Loupe removes “{nameToRemove}”. The records in the topic are not affected.
        </ConfirmDialog>
      )}
    </section>
  )
}

/** Asks for a name. `onSave` returns the reason why the name cannot be used, or null. */
export function NameForm(props: {
  readonly onSave: (name: string) => string | null
  readonly onClose: () => void
}) {
  const { onSave, onClose } = props
  const [name, setName] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => input.current?.focus(), [])
  // As an action, Keep makes the shell drop the second click of a double click, which would press Send again.
  const keep = useAction({
    run: (_, newName: string) => onSave(newName),
    onSuccess: (reason) => (reason === null ? onClose() : setProblem(reason)),
  })
  return (
    <form
      data-form="messages/name-record"
      className="name-form"
      onSubmit={(event) => {
        event.preventDefault()
        keep.mutate(name.trim())
      }}
      onKeyDown={(event) => {
        // In the panel, Ctrl+Enter sends the draft.
        if (event.key === 'Enter' || event.key === 'Escape') event.stopPropagation()
        if (event.key === 'Escape') onClose()
      }}
    >
      <TextField
        ariaLabel="Name of the record"
        placeholder="Name"
        inputRef={input}
        maxLength={MAX_NAME_CHARACTERS}
        value={name}
        error={problem}
        onChange={setName}
      />
      <Button type="submit">Keep</Button>
    </form>
  )
}
