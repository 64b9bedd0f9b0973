import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import { toStagedChange } from '#logic/changes/change-batches'
import { StageButton } from '../../../domain/changes/stage-button.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, mutationProps } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Dialog, DialogProblem } from '../../../ui/dialog.tsx'
import { type DeleteOutcome, deleteConfirmationText, useDeleteTopics, useTopicUses } from '../queries.ts'
import '../topics.css'
import { useClient } from '../../../bridge/client-context.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'

export interface DeleteTopicsDialogProps {
  readonly names: readonly string[]
  readonly onClose: () => void
  /** Called after every topic in `names` was deleted successfully. */
  readonly onDeleted?: () => void
}

/** Lists the topics, asks for confirmation, and then shows the result for each topic. */
export function DeleteTopicsDialog({ names, onClose, onDeleted }: DeleteTopicsDialogProps) {
  const connection = useConnection()
  const [outcomes, setOutcomes] = useState<ReadonlyMap<string, DeleteOutcome>>(new Map())
  const deleteMutation = useDeleteTopics()
  const uses = useTopicUses(names)
  const notDeletedCount = names.length - [...outcomes.values()].filter(({ error }) => error === null).length
  const unknownCount = [...outcomes.values()].filter(({ state }) => state === 'unknown').length
  const isDone = deleteMutation.isSuccess || (deleteMutation.isError && outcomes.size > 0)

  if (isDone && notDeletedCount > 0) {
    return (
      <Dialog
        name="topics/delete-topics-result"
        isOpen
        title={
          unknownCount > 0
            ? `Outcome unknown for ${plural(unknownCount, 'topic')}`
            : `${notDeletedCount} of ${plural(names.length, 'topic')} not deleted`
        }
        onClose={onClose}
        footer={
          <>
            <div className="fill" />
            <Button variant="primary" onClick={onClose}>
              Close
            </Button>
          </>
        }
      >
        {deleteMutation.isError && <DialogProblem>{errorMessage(deleteMutation.error)}</DialogProblem>}
        <TopicList names={names} outcomes={outcomes} />
      </Dialog>
    )
  }
  return (
    <ConfirmDialog
      name="topics/delete-topics"
      title={names.length === 1 ? 'Delete topic' : `Delete ${plural(names.length, 'topic')}`}
      confirmLabel={names.length === 1 ? 'Delete topic' : `Delete ${plural(names.length, 'topic')}`}
      isDanger
      nameToType={deleteConfirmationText(names)}
      {...mutationProps(deleteMutation)}
      onCancel={onClose}
      aside={
        <StageButton
          changes={names.map((topic) =>
            toStagedChange({ type: 'deleteTopic', topic }, uses.data?.previews.get(topic)?.identity),
          )}
          onStaged={onClose}
        />
      }
      onConfirm={() =>
        deleteMutation.mutate(
          {
            names,
            previews: uses.data?.previews,
            onBatch: (batch) =>
              setOutcomes(
                (previousOutcomes) =>
                  new Map([...previousOutcomes, ...batch.map((outcome) => [outcome.name, outcome] as const)]),
              ),
          },
          {
            onSuccess: (allOutcomes) => {
              if (allOutcomes.some(({ error }) => error !== null)) return
              onClose()
              onDeleted?.()
            },
          },
        )
      }
    >
      <p className="secondary">
        {names.length === 1
          ? 'The topic, all its records and its configuration'
          : 'These topics, all their records and their configuration'}{' '}
        will be permanently deleted from <strong>{connection.name}</strong>.
      </p>
      <TopicList names={names} outcomes={outcomes} uses={uses.data?.uses} />
      <p className="secondary" role="status">
        {uses.isError
          ? `Loupe could not check whether ${names.length === 1 ? 'it is' : 'they are'} in use: ${errorMessage(uses.error)}`
          : uses.data === undefined
            ? 'Looking for groups and recent records…'
            : describeUses(uses.data.uses.size, names.length)}
      </p>
    </ConfirmDialog>
  )
}

function describeUses(usedCount: number, topicCount: number): string {
  if (usedCount === 0)
    return `No group reads ${topicCount === 1 ? 'it' : 'them'}, and there are no records from the last 24 hours.`
  return topicCount === 1 ? '' : `Review the warnings for ${usedCount} of the ${topicCount} topics.`
}

function TopicList({
  names,
  outcomes,
  uses,
}: {
  readonly uses?: ReadonlyMap<string, string> | undefined
  readonly names: readonly string[]
  readonly outcomes: ReadonlyMap<string, DeleteOutcome>
}) {
  const topics = useQuery(topicQueries.list(useClient(), useConnection().id)).data
  const owners = new Map(topics?.map(({ name, owner }) => [name, owner?.label]))
  return (
    <ul className="plan" aria-label="Topics to delete" tabIndex={0}>
      {names.map((name) => {
        const outcome = outcomes.get(name)
        return (
          <li key={name}>
            <span className="mono fill plan-name">{name}</span>
            {outcome === undefined && owners.get(name) && (
              <StateDot tone="notice" label={`Belongs to ${owners.get(name)}`} />
            )}
            {outcome === undefined && uses?.has(name) && <span className="plan-use">{uses.get(name)}</span>}
            {outcome?.error === null && <StateDot tone="good" label="Deleted" />}
            {outcome?.error && <span className="plan-use">{outcome.error}</span>}
          </li>
        )
      })}
    </ul>
  )
}
