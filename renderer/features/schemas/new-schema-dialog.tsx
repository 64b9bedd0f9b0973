import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { SchemaType } from '#contract/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { topicQueries } from '../../domain/queries.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/select-field.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { hasDraft, startDraft } from './draft-store.ts'
import { firstDraft } from './first-draft.ts'
import { TYPE_LABELS } from './schema-text.ts'

export interface NewSchemaDialogProps {
  /** The names of the existing subjects. */
  readonly subjects: readonly string[]
  readonly onClose: () => void
}

const NO_TOPIC = ''

/** Starts the draft of a new subject, from an example or from the records of a topic. */
export function NewSchemaDialog({ subjects, onClose }: NewSchemaDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const topics = useQuery(topicQueries.list(client, connectionId))
  const [topic, setTopic] = useState(NO_TOPIC)
  const [typed, setTyped] = useState<string | null>(null)
  const [type, setType] = useState<SchemaType>('AVRO')
  const [problem, setProblem] = useState<string | null>(null)
  const [mayReplace, setMayReplace] = useState(false)
  const subject = (typed ?? (topic === NO_TOPIC ? '' : `${topic}-value`)).trim()
  const open = () => openPage(routes.schema(connectionId, subject, { tab: 'evolve' }))
  const start = useMutation({
    mutationFn: async () => {
      const draft =
        topic === NO_TOPIC
          ? firstDraft(type, subject)
          : await client.schemas.inferSchema({ connectionId, topic, type })
      startDraft(connectionId, subject, draft)
    },
    onSuccess: open,
  })
  const exists = subjects.includes(subject)
  const asksToReplace = !mayReplace && subject !== '' && !exists && hasDraft(connectionId, subject)
  const submit = () => {
    if (subject === '') setProblem('Enter a name.')
    else if (exists) open()
    else if (asksToReplace) setMayReplace(true)
    else start.mutate()
  }
  const change = (apply: () => void) => {
    apply()
    setProblem(null)
    setMayReplace(false)
  }
  return (
    <Dialog
      isOpen
      title="New schema"
      width={460}
      onClose={onClose}
      onSubmit={submit}
      result={start.isError && <DialogProblem>{errorMessage(start.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={
            exists ? 'Open subject' : asksToReplace || mayReplace ? 'Replace draft' : 'Write schema'
          }
          isBusy={start.isPending}
          onCancel={onClose}
          aside={(asksToReplace || mayReplace) && <Button onClick={open}>Open draft</Button>}
        />
      }
    >
      <SelectField
        label="Topic"
        help="The draft describes the newest records of the topic."
        isSearchable
        value={topic}
        onChange={(next) => change(() => setTopic(next))}
        options={[
          { value: NO_TOPIC, label: 'None, start with an example' },
          ...(topics.data ?? [])
            .filter(({ isInternal }) => !isInternal)
            .map(({ name }) => ({ value: name, label: name })),
        ]}
      />
      <TextField
        label="Subject"
        help={helpOf({ exists, isDraft: asksToReplace || mayReplace })}
        error={problem}
        isData
        autoFocus
        placeholder="orders-value"
        maxLength={2_000}
        value={typed ?? subject}
        onChange={(text) => change(() => setTyped(text))}
      />
      <SelectField<SchemaType>
        label="Format"
        value={type}
        onChange={(next) => change(() => setType(next))}
        options={SchemaType.options.map((value) => ({ value, label: TYPE_LABELS[value] }))}
      />
    </Dialog>
  )
}

function helpOf({ exists, isDraft }: { readonly exists: boolean; readonly isDraft: boolean }): string {
  if (exists) return 'This subject exists. Open it to add a version.'
  if (isDraft) return 'This subject has a draft on this machine. A new draft replaces it.'
  return 'Producers use TOPIC-value and TOPIC-key by default.'
}
