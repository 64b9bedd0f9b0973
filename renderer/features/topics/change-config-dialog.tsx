import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { MAX_CHANGES } from '#contract/changes'
import { useClient } from '../../bridge/client-context.tsx'
import { rawValue, typedValueHint } from '../../domain/config-table/config-text.ts'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { errorMessage, Failure } from '../../domain/describe-error.tsx'
import { usePlan } from '../../domain/plan-context.tsx'
import { topicQueries } from '../../domain/queries.ts'
import { plural } from '../../lib/format-number.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { SelectField } from '../../ui/select-field.tsx'
import { TextField } from '../../ui/text-field.tsx'

export interface ChangeConfigDialogProps {
  readonly topics: readonly string[]
  readonly onClose: () => void
}

/**
 * Stages the same config value for several topics. The panel of staged changes shows the current value of each topic.
 */
export function ChangeConfigDialog({ topics, onClose }: ChangeConfigDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  // The list of config names is the same for all topics, so it is loaded from the first topic.
  const configs = useQuery(topicQueries.configs(client, connectionId, topics[0] ?? ''))
  const [config, setConfig] = useState('retention.ms')
  const [action, setAction] = useState<'set' | 'reset'>('set')
  const [value, setValue] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const { stage } = usePlan()
  const staging = useMutation({
    mutationFn: () =>
      stage(
        topics.map((topic) => ({
          type: 'topicConfig',
          topic,
          config,
          value: action === 'reset' ? null : rawValue(config, value),
        })),
      ),
    onSuccess: onClose,
  })
  const submit = () => {
    if (action === 'set' && value.trim() === '') setProblem('Enter a value.')
    else staging.mutate()
  }
  const selectedConfig = configs.data?.find(({ name }) => name === config)
  const options = configs.data?.map(({ name }) => ({ value: name, label: name }))
  return (
    <Dialog
      isOpen
      title={`Change configuration of ${plural(topics.length, 'topic')}`}
      onClose={onClose}
      onSubmit={submit}
      result={staging.isError && <DialogProblem>{errorMessage(staging.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={`Stage ${plural(topics.length, 'change')}`}
          isBusy={staging.isPending}
          disabledReason={
            topics.length > MAX_CHANGES ? `Select at most ${plural(MAX_CHANGES, 'topic')}.` : null
          }
          onCancel={onClose}
        />
      }
    >
      {configs.isError && (
        <Failure what="The configuration" error={configs.error} onRetry={() => void configs.refetch()} />
      )}
      <SelectField
        label="Config"
        value={config}
        options={options ?? [{ value: config, label: config }]}
        onChange={(next) => {
          setConfig(next)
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
        <TextField
          label="Value"
          value={value}
          onChange={(next) => {
            setValue(next)
            setProblem(null)
          }}
          placeholder={selectedConfig?.defaultValue ?? ''}
          help={typedValueHint(config, value) ?? '\u00a0'}
          error={problem}
          isData
          autoFocus
        />
      )}
      <p className="secondary">The new value applies after you review and apply the staged changes.</p>
    </Dialog>
  )
}
