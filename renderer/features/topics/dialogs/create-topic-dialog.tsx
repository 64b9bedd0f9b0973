import { plural } from '#broker/data'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TextArea, TextField } from '../../../ui/fields/text-field.tsx'
import { LOCAL_RETENTION_OPTIONS, listRetentionOptions } from './create-topic-form.ts'
import { type TopicTemplate, useCreateTopicForm } from './use-create-topic-form.ts'
import '../topics.css'
import { forOwnShell } from '../../../domain/values/shell-text.ts'

export interface CreateTopicDialogProps {
  readonly template?: TopicTemplate
  readonly onClose: () => void
}

export function CreateTopicDialog({ template, onClose }: CreateTopicDialogProps) {
  const connection = useConnection()
  const { draft, name, problems, brokerCount, create, cliCommand, updateDraft, submit } =
    useCreateTopicForm(template)
  const { readOnlyReason } = useGuardedAction()
  return (
    <Dialog
      name="topics/create-topic"
      isOpen
      title={template === undefined ? 'Create topic' : `Create a topic similar to ${template.name}`}
      width={540}
      onClose={onClose}
      onSubmit={() => readOnlyReason === null && submit()}
      result={
        readOnlyReason !== null ? (
          <DialogProblem>{readOnlyReason}</DialogProblem>
        ) : (
          create.isError && <DialogProblem>{errorMessage(create.error)}</DialogProblem>
        )
      }
      footer={
        <DialogFooter
          confirmLabel="Create topic"
          isBusy={create.isPending}
          disabledReason={readOnlyReason}
          onCancel={onClose}
          aside={
            connection.guard !== 'open' && (
              <span className="secondary">
                On <b>{connection.name}</b>
              </span>
            )
          }
        />
      }
    >
      <TextField
        label="Name"
        value={draft.name}
        onChange={(topicName) => updateDraft({ name: topicName })}
        error={name.problem ?? problems.name}
        help={name.notice}
        isData
        autoFocus
        placeholder="shop.orders"
      />
      <div className="form-columns form-columns--three">
        <NumberField
          label="Partitions"
          value={draft.partitionCount}
          onChange={(partitionCount) => updateDraft({ partitionCount })}
          error={problems.partitionCount}
          help="Maximum number of active consumers per group"
          min={1}
        />
        <NumberField
          label="Replication factor"
          value={draft.replicationFactor}
          onChange={(replicationFactor) => updateDraft({ replicationFactor })}
          error={problems.replicationFactor}
          help={
            brokerCount === null
              ? 'Replicas per partition'
              : `The cluster has ${plural(brokerCount, 'broker')}`
          }
          min={1}
        />
        <NumberField
          label="Min in-sync replicas"
          value={draft.minInSyncReplicas}
          onChange={(minInSyncReplicas) => updateDraft({ minInSyncReplicas })}
          error={problems.minInSyncReplicas}
          help="If empty, uses the broker default"
          min={1}
        />
      </div>
      <div className="form-columns">
        <SelectField
          label="Cleanup"
          value={draft.cleanupPolicy}
          onChange={(cleanupPolicy) => updateDraft({ cleanupPolicy })}
          options={[
            { value: 'delete', label: 'Delete old records' },
            { value: 'compact', label: 'Compact: latest record per key' },
            { value: 'compact,delete', label: 'Compact and delete' },
          ]}
        />
        <SelectField
          label="Retention"
          value={draft.retention}
          onChange={(retention) => updateDraft({ retention })}
          options={listRetentionOptions(draft.retention)}
        />
      </div>
      <SelectField
        label="Tiered storage"
        value={draft.localRetention}
        onChange={(localRetention) => updateDraft({ localRetention })}
        options={LOCAL_RETENTION_OPTIONS}
        error={problems.localRetention}
      />
      <TextArea
        label="More configs"
        value={draft.moreConfigs}
        onChange={(moreConfigs) => updateDraft({ moreConfigs })}
        error={problems.moreConfigs}
        placeholder={'compression.type=zstd\nsegment.ms=1 h'}
        rows={3}
        isData
      />
      <div className="cli">
        <code className="mono fill">{cliCommand}</code>
        <CopyButton isSmall text={forOwnShell(cliCommand)} what="command" />
      </div>
    </Dialog>
  )
}
