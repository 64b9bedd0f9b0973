import { useState } from 'react'
import type { DeadLetterHeaders } from '#contract/kafka/recovery'
import { Dialog, DialogFooter } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

const FIELDS = [
  ['topic', 'Header with the original topic'],
  ['cause', 'Header with the cause'],
  ['message', 'Header with the error message'],
] as const

interface HeaderNamesDialogProps {
  readonly names: DeadLetterHeaders | null
  readonly onSave: (names: DeadLetterHeaders | null) => void
  readonly onClose: () => void
}

export function HeaderNamesDialog({ names, onSave, onClose }: HeaderNamesDialogProps) {
  const [draft, setDraft] = useState(names ?? { topic: '', cause: '', message: '' })
  const save = () => {
    const trimmedNames = {
      topic: draft.topic.trim(),
      cause: draft.cause.trim(),
      message: draft.message.trim(),
    }
    onSave(Object.values(trimmedNames).some(Boolean) ? trimmedNames : null)
    onClose()
  }
  return (
    <Dialog
      name="dead-letters/dead-letter-headers"
      isOpen
      title="Dead letter headers"
      onClose={onClose}
      onSubmit={save}
      footer={<DialogFooter confirmLabel="Save" onCancel={onClose} />}
    >
      <p>
        Loupe recognises the headers of Kafka Connect, Kafka Streams and Spring. If your application writes
        other headers, enter their names here. These headers are removed when you send a record back.
      </p>
      {FIELDS.map(([field, label]) => (
        <TextField
          key={field}
          label={label}
          placeholder="Automatic"
          isData
          maxLength={4_096}
          autoFocus={field === 'topic'}
          value={draft[field]}
          onChange={(name) => setDraft({ ...draft, [field]: name })}
        />
      ))}
    </Dialog>
  )
}
