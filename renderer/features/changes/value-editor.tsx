import { type KeyboardEvent, useState } from 'react'
import type { ClusterChange } from '#contract/changes'
import { conversionHint } from '#contract/logic/changes/config-units'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { editableValue, withValue } from './change-value.ts'

export interface ValueEditorProps {
  readonly change: ClusterChange
  /** The accessible name, for example `retention.ms of orders`. */
  readonly label: string
  readonly onClose: () => void
}

/** A field for the value of a staged change. Pressing Enter saves the new value, and pressing Escape discards it. */
export function ValueEditor({ change, label, onClose }: ValueEditorProps) {
  const { stage } = useStagedChanges()
  const [text, setText] = useState(editableValue(change) ?? '')
  const editedChange = withValue(change, text)
  const save = useAction({
    run: async ({ client }) => {
      if (editedChange !== null) await stage(client, [editedChange])
    },
    onSuccess: onClose,
  })
  const problem = editedChange === null ? 'Enter a number' : save.isError ? errorMessage(save.error) : null
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    event.stopPropagation() // if the event bubbled up, Ctrl+Enter would apply the staged changes, and Escape would close the inspector
    if (event.key === 'Escape') onClose()
    else if (editedChange !== null) save.mutate()
  }
  return (
    <TextField
      ariaLabel={`New value for ${label}`}
      isData
      autoFocus
      value={text}
      error={problem}
      help={change.type === 'topicConfig' ? conversionHint(change.config, text) : undefined}
      onChange={setText}
      onKeyDown={onKeyDown}
    />
  )
}
