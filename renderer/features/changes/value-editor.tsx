import { type KeyboardEvent, useState } from 'react'
import type { ClusterChange } from '#contract/kafka/changes'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { ConfigValueField } from '../../domain/config-table/config-value-field.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { editableValue, readPartitionCount, withValue } from './change-value.ts'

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
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    event.stopPropagation() // if the event bubbled up, Ctrl+Enter would apply the staged changes, and Escape would close the inspector
    if (event.key === 'Escape') onClose()
    else if (editedChange !== null) save.mutate()
  }
  const field = {
    ariaLabel: `New value for ${label}`,
    autoFocus: true,
    value: text,
    error: save.isError && errorMessage(save.error),
    onChange: setText,
    onKeyDown,
  }
  if (change.type === 'topicConfig' || change.type === 'brokerConfig')
    return <ConfigValueField {...field} config={{ name: change.config }} />
  return <TextField {...field} isData problem={readPartitionCount(text).problem} />
}
