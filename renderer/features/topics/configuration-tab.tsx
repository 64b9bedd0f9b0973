import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { useApplyChanges } from '../../domain/changes/use-apply-changes.ts'
import { ConfigTable } from '../../domain/config-table/config-table.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'

export function ConfigurationTab({ name }: { readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const configsQuery = useQuery(topicQueries.configs(client, connectionId, name))
  const alterMutation = useApplyChanges()
  const { confirm, readOnlyReason } = useGuardedAction()
  const { stage } = useStagedChanges()
  const changeConfig = async (config: string, value: string | null) => {
    const confirmation = await confirm({
      title: value === null ? 'Reset config' : 'Change config',
      description:
        value === null
          ? `${config} of ${name} will be reset to its default.`
          : `${config} of ${name} will be set to ${value}.`,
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
      configs={configsQuery.data}
      error={configsQuery.error}
      onRetry={() => void configsQuery.refetch()}
      onChange={changeConfig}
      onStage={(config, value) => stage([{ type: 'topicConfig', topic: name, config, value }])}
      readOnlyReason={readOnlyReason}
    />
  )
}
