import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { SchemaType } from '#contract/kafka/schemas'
import { isPlumbing } from '#contract/kafka/topics'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { hasDraft, saveDraft } from './draft-store.ts'
import { createExampleSchema } from './example-schema.ts'
import { TYPE_LABELS } from './schema-text.ts'

export interface NewSchemaDialogProps {
  /** The names of the existing subjects. */
  readonly subjects: readonly string[]
  readonly onClose: () => void
}

const NO_TOPIC = ''

/** Creates a draft schema for a new subject. The schema is either an example or inferred from a topic's records. */
export function NewSchemaDialog({ subjects, onClose }: NewSchemaDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const topicsQuery = useQuery(topicQueries.list(client, connectionId))
  const [topic, setTopic] = useState(NO_TOPIC)
  const [enteredSubject, setEnteredSubject] = useState<string | null>(null)
  const [type, setType] = useState<SchemaType>('AVRO')
  const [problem, setProblem] = useState<string | null>(null)
  const [isReplaceConfirmed, setIsReplaceConfirmed] = useState(false)
  const subject = (enteredSubject ?? (topic === NO_TOPIC ? '' : `${topic}-value`)).trim()
  const openSubject = () => openPage(routes.schema(connectionId, subject, { tab: 'evolve' }))
  const createDraftMutation = useAction({
    run: async ({ client }) => {
      const draft =
        topic === NO_TOPIC
          ? createExampleSchema(type, subject)
          : await client.schemas.inferSchema({ connectionId, topic, type })
      saveDraft(connectionId, subject, draft)
    },
    onSuccess: openSubject,
  })
  const subjectExists = subjects.includes(subject)
  const needsReplaceConfirmation =
    !isReplaceConfirmed && subject !== '' && !subjectExists && hasDraft(connectionId, subject)
  const submit = () => {
    if (subject === '') setProblem('Enter a name.')
    else if (subjectExists) openSubject()
    else if (needsReplaceConfirmation) setIsReplaceConfirmed(true)
    else createDraftMutation.mutate()
  }
  const applyEdit = (apply: () => void) => {
    apply()
    setProblem(null)
    setIsReplaceConfirmed(false)
  }
  return (
    <Dialog
      name="schemas/new-schema"
      isOpen
      title="New schema"
      width={460}
      onClose={onClose}
      onSubmit={submit}
      result={
        createDraftMutation.isError && (
          <DialogProblem>{errorMessage(createDraftMutation.error)}</DialogProblem>
        )
      }
      footer={
        <DialogFooter
          confirmLabel={
            subjectExists
              ? 'Open subject'
              : needsReplaceConfirmation || isReplaceConfirmed
                ? 'Replace draft'
                : 'Write schema'
          }
          isBusy={createDraftMutation.isPending}
          onCancel={onClose}
          aside={
            (needsReplaceConfirmation || isReplaceConfirmed) && (
              <Button onClick={openSubject}>Open draft</Button>
            )
          }
        />
      }
    >
      <SelectField
        label="Topic"
        help="The schema is inferred from the newest records of the topic."
        isSearchable
        value={topic}
        onChange={(next) => applyEdit(() => setTopic(next))}
        options={[
          { value: NO_TOPIC, label: 'None, start with an example' },
          ...(topicsQuery.data ?? [])
            .filter((topic) => !isPlumbing(topic))
            .map(({ name }) => ({ value: name, label: name })),
        ]}
      />
      <TextField
        label="Subject"
        help={subjectHelpText({
          subjectExists,
          hasExistingDraft: needsReplaceConfirmation || isReplaceConfirmed,
        })}
        error={problem}
        isData
        autoFocus
        placeholder="orders-value"
        maxLength={2_000}
        value={enteredSubject ?? subject}
        onChange={(text) => applyEdit(() => setEnteredSubject(text))}
      />
      <SelectField<SchemaType>
        label="Format"
        value={type}
        onChange={(next) => applyEdit(() => setType(next))}
        options={SchemaType.options.map((value) => ({ value, label: TYPE_LABELS[value] }))}
      />
    </Dialog>
  )
}

function subjectHelpText({
  subjectExists,
  hasExistingDraft,
}: {
  readonly subjectExists: boolean
  readonly hasExistingDraft: boolean
}): string {
  if (subjectExists) return 'This subject exists. Open it to add a version.'
  if (hasExistingDraft) return 'This subject has a draft on this machine. A new draft replaces it.'
  return 'Producers use TOPIC-value and TOPIC-key by default.'
}
