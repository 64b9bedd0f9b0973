import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { ConfigTable } from '../../domain/config-table/config-table.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { usePlan } from '../../domain/plan-context.tsx'
import { topicQueries } from '../../domain/queries.ts'
import { useApplyChanges } from '../../domain/use-apply-changes.ts'

export function ConfigurationTab({ name }: { readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const configs = useQuery(topicQueries.configs(client, connectionId, name))
  const alterMutation = useApplyChanges()
  const { confirm, readOnlyReason } = useGuardedAction()
  const { stage } = usePlan()
  const changeConfig = async (config: string, value: string | null) => {
    const confirmation = await confirm({
      title: value === null ? 'Reset config' : 'Change config',
      description:
        value === null
          ? `${config} of ${name} is reset to its default.`
          : `${config} of ${name} is set to ${value}.`,
      confirmLabel: value === null ? 'Reset' : 'Change',
      objectName: name,
    })
    if (confirmation === null) return
    await alterMutation.mutateAsync({
      changes: [{ type: 'topicConfig', topic: name, config, value }],
      ...confirmation,
    })
  }
  return (
    <ConfigTable
      label={`topic ${name}`}
      configs={configs.data}
      error={configs.error}
      onRetry={() => void configs.refetch()}
      onChange={changeConfig}
      onStage={(config, value) => stage([{ type: 'topicConfig', topic: name, config, value }])}
      readOnlyReason={readOnlyReason}
    />
  )
}
