import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import type { GroupDetail } from '#contract/kafka/groups'
import type { OffsetsResult } from '#contract/kafka/offsets'
import type { WaitingRecord } from '#contract/kafka/recovery'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { type RecordLocation } from '../../../domain/records/use-record.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { describeSkip } from './stuck-text.ts'

export interface SkipTarget extends RecordLocation {
  readonly expectedOffset: number
  /** All that the commit passes. The location is that of the last. */
  readonly records: readonly WaitingRecord[]
}

export interface SkippedRecord {
  readonly target: SkipTarget
  readonly deadLetterTopic: string | null
  readonly result: OffsetsResult
}

interface SkipDialogProps {
  readonly target: SkipTarget
  readonly group: GroupDetail
  readonly onSkipped: (skipped: SkippedRecord) => void
  readonly onClose: () => void
}

export function SkipDialog({ target, group, onSkipped, onClose }: SkipDialogProps) {
  const { groupId, members } = group
  const recordCount = target.records.length
  const isSingle = recordCount === 1
  const client = useClient()
  const { guard } = useConnection()
  const [keepsCopy, setKeepsCopy] = useState(true)
  const [typedTopic, setCopyTopic] = useState<string | null>(null)
  const { data: proposal, error: proposalError } = useQuery(
    contractQuery(client, 'recovery.findDeadLetterTopic', {
      connectionId: target.connectionId,
      topic: target.topic,
      groupId,
    }),
  )
  const copyTopic = typedTopic ?? proposal?.name ?? ''
  const lacksTopic = keepsCopy && copyTopic.trim() === ''
  const skip = useAction({
    run: async ({ client }) => {
      const { connectionId, topic, topicId, partition, offset, expectedOffset } = target
      const deadLetterTopic = keepsCopy ? copyTopic.trim() : null
      const input = {
        connectionId,
        topic,
        topicId,
        partition,
        offset,
        expectedOffset,
        recordCount,
        groupId,
        deadLetterTopic,
      }
      onSkipped({
        target,
        deadLetterTopic,
        result: await client.recovery.skipRecord({ ...input, confirmation: groupId }),
      })
      onClose()
    },
  })
  // The page can be seconds behind, so this only warns. The back end counts the members again before it writes.
  const membersProblem =
    members.length === 0
      ? null
      : `The group has ${plural(members.length, 'member')}. Stop its consumers first: Kafka allows offset changes only when the group is empty.`
  return (
    <ConfirmDialog
      name="groups/skip"
      title={isSingle ? 'Skip this record' : `Skip ${plural(recordCount, 'record')}`}
      confirmLabel="Skip"
      width={760}
      {...(guard === 'typed' ? { nameToType: groupId } : {})}
      isBusy={skip.isPending || (lacksTopic && typedTopic === null && proposalError === null)}
      problem={
        skip.isError
          ? errorMessage(skip.error)
          : lacksTopic && (typedTopic ?? proposalError) !== null
            ? 'Enter a dead letter topic.'
            : membersProblem
      }
      onCancel={onClose}
      onConfirm={() => !lacksTopic && !skip.isPending && skip.mutate()}
    >
      <p>
        <b>{describeSkip(target.records)}</b>
      </p>
      <p>
        <span className="mono">{groupId}</span> will resume at offset {Number(target.offset) + 1} of{' '}
        <span className="mono">
          {target.topic}-{target.partition}
        </span>
        . {isSingle ? 'The record stays in its' : 'The records stay in their'} topic, and you can undo the
        skip.
      </p>
      {/* A group gets its protocol type from its first member, and keeps it when the members leave. */}
      {group.kind === 'classic' && group.protocolType === '' && (
        <p>
          Stop the group’s consumer first. A consumer that does not join the group, such as Flink, would
          overwrite the new offset.
        </p>
      )}
      <Checkbox
        label={`Copy ${isSingle ? 'the record' : `all ${recordCount} records`} to a dead letter topic`}
        isChecked={keepsCopy}
        onChange={setKeepsCopy}
      />
      {keepsCopy && (
        <TextField
          label="Dead letter topic"
          help={
            proposal?.exists && copyTopic === proposal.name
              ? `${copyTopic} exists. Its consumers receive the ${isSingle ? 'copy' : 'copies'} too.`
              : 'Loupe creates the topic if it does not exist.'
          }
          isData
          value={copyTopic}
          onChange={setCopyTopic}
        />
      )}
    </ConfirmDialog>
  )
}
