import { useState } from 'react'
import { MAX_VIEW_NAME_CHARACTERS, type SavedView } from '#contract/app/views'
import { conditionText } from '#logic/filter/condition'
import { rangeLabel } from '#logic/records/range'
import { hasScript } from '#logic/records/view-file'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useChangeViews } from '../../../domain/views/use-views.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { Properties } from '../../../ui/layout/page.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { formatLabel } from '../payload-formats.ts'

const VERBS = { save: 'Save', rename: 'Rename', import: 'Import' }

export interface ViewToName {
  readonly purpose: keyof typeof VERBS
  readonly view: SavedView
}

interface NameViewDialogProps extends ViewToName {
  readonly topic: string
  readonly onSaved: (view: SavedView) => void
  readonly onClose: () => void
}

/** Shows what a view keeps, and stores it under a name. */
export function NameViewDialog({ purpose, view, topic, onSaved, onClose }: NameViewDialogProps) {
  const [name, setName] = useState(view.name)
  const { mutate, isPending, error } = useChangeViews()
  const { search, formats } = view
  const disabledReason = name.trim() === '' ? 'Enter a name.' : null
  const submit = () => {
    const namedView = { ...view, topic, name: name.trim() }
    if (disabledReason !== null || isPending) return
    mutate(
      (views, connectionId) =>
        views.save({ connectionId, view: namedView, replaces: purpose === 'rename' ? view.name : null }),
      {
        onSuccess: () => {
          onSaved(namedView)
          onClose()
        },
      },
    )
  }
  const conditions = [
    ...search.conditions.map(conditionText),
    ...(search.predicate === '' ? [] : [search.predicate]),
  ]
  return (
    <Dialog
      name="messages/name-view"
      isOpen
      title={`${VERBS[purpose]} a view of ${topic}`}
      onClose={onClose}
      onSubmit={submit}
      result={error !== null && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={`${VERBS[purpose]} view`}
          isBusy={isPending}
          disabledReason={disabledReason}
          onCancel={onClose}
        />
      }
    >
      <TextField
        label="Name"
        value={name}
        onChange={setName}
        maxLength={MAX_VIEW_NAME_CHARACTERS}
        autoFocus
      />
      <Properties
        items={[
          ['Filter', conditions.join(', ') || 'None'],
          ['Range', `${rangeLabel(search.range)}${search.partitions && `, partitions ${search.partitions}`}`],
          ['Columns', view.columns.length],
          ['Formats', `Key: ${formatLabel(formats.key)}. Value: ${formatLabel(formats.value)}.`],
        ]}
      />
      {view.topic !== topic && <Notice>The view was created for the topic {view.topic}.</Notice>}
      {purpose === 'import' && hasScript(view) && (
        <Notice>
          The view contains JavaScript, which will run on these records. It cannot reach files or the network.
        </Notice>
      )}
    </Dialog>
  )
}
