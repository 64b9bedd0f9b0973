import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { readConfigValue } from '#logic/changes/config-units'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { useStagedChanges } from '../../../domain/changes/staged-changes-context.tsx'
import { ConfigValueField } from '../../../domain/config-table/config-value-field.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'

export interface ChangeConfigDialogProps {
  readonly topics: readonly string[]
  readonly onClose: () => void
}

/**
 * Stages one config change for several topics. The dialog does not show each topic's current value, because the staged
 * changes panel does.
 */
export function ChangeConfigDialog({ topics, onClose }: ChangeConfigDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  // The list of config names is the same for all topics, so it is loaded from the first topic.
  const configsQuery = useQuery(topicQueries.configs(client, connectionId, topics[0] ?? ''))
  const [configName, setConfigName] = useState('retention.ms')
  const [action, setAction] = useState<'set' | 'reset'>('set')
  const [value, setValue] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const { stage } = useStagedChanges()
  const stageMutation = useAction({
    run: ({ client }) =>
      stage(
        client,
        topics.map((topic) => ({
          type: 'topicConfig',
          topic,
          config: configName,
          value:
            action === 'reset'
              ? null
              : (readConfigValue(configName, value, selectedConfig?.type).value ?? value),
        })),
      ),
    onSuccess: onClose,
  })
  const submit = () => {
    if (action === 'set' && value.trim() === '') setProblem('Enter a value.')
    else stageMutation.mutate()
  }
  const selectedConfig = configsQuery.data?.find(({ name }) => name === configName)
  const options = configsQuery.data?.map(({ name }) => ({ value: name, label: name }))
  return (
    <Dialog
      name="topics/change-config"
      isOpen
      title={`Change configuration of ${plural(topics.length, 'topic')}`}
      onClose={onClose}
      onSubmit={submit}
      result={stageMutation.isError && <DialogProblem>{errorMessage(stageMutation.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={`Stage ${plural(topics.length, 'change')}`}
          isBusy={stageMutation.isPending}
          disabledReason={
            topics.length > MAX_CHANGES ? `Select at most ${plural(MAX_CHANGES, 'topic')}.` : null
          }
          onCancel={onClose}
        />
      }
    >
      {configsQuery.isError && <QueryFailure what="The configuration" query={configsQuery} />}
      <SelectField
        label="Config"
        value={configName}
        options={options ?? [{ value: configName, label: configName }]}
        onChange={(next) => {
          setConfigName(next)
          setProblem(null)
        }}
        help={selectedConfig?.documentation}
        isSearchable
      />
      <div className="row">
        <Segmented
          label="Change"
          value={action}
          onChange={setAction}
          options={[
            { value: 'set', label: 'Set a value' },
            { value: 'reset', label: 'Reset to default' },
          ]}
        />
      </div>
      {action === 'set' && (
        <ConfigValueField
          config={selectedConfig ?? { name: configName }}
          label="Value"
          value={value}
          onChange={(next) => {
            setValue(next)
            setProblem(null)
          }}
          placeholder={selectedConfig?.defaultValue ?? ''}
          error={problem}
          autoFocus
        />
      )}
      <p className="secondary">The new value takes effect after you review and apply the staged changes.</p>
    </Dialog>
  )
}
