import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { useConfigEditing } from '../../domain/changes/use-config-editing.ts'
import { ConfigTable } from '../../domain/config-table/config-table.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'

export function ConfigurationTab({ name }: { readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const configsQuery = useQuery(topicQueries.configs(client, connectionId, name))
  const editing = useConfigEditing((config, value) => ({ type: 'topicConfig', topic: name, config, value }))
  const { config: wantedConfig } = useCurrentPage().search
  const initialFilter = typeof wantedConfig === 'string' ? wantedConfig : undefined
  return (
    <ConfigTable
      key={initialFilter}
      initialFilter={initialFilter}
      label={`topic ${name}`}
      configs={configsQuery.data}
      error={configsQuery.error}
      onRetry={() => void configsQuery.refetch()}
      {...editing}
    />
  )
}
