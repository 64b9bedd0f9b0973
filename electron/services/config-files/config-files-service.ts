/** The `configFiles` service. It keeps no state and changes nothing: the `changes` service applies its plans. */
import type { AppServices } from '#contract'
import { ObjectKind } from '#contract/config-files'
import type { ConnectionId } from '#contract/values'
import { withAppErrors } from '../shared/cluster/cluster-access.ts'
import { toScopeFilter } from './cluster-state.ts'
import { type LiveCluster, readLiveState } from './read-live-state.ts'

interface Dependencies {
  readonly access: LiveCluster['access']
  readonly services: () => LiveCluster['services']
  readonly hasConnect: (connectionId: ConnectionId) => boolean
}

/** The YAML code is loaded on demand, because every command starts the services. */
export function createConfigFilesService({
  access,
  services,
  hasConnect,
}: Dependencies): AppServices['configFiles'] {
  return {
    plan: ({ connectionId, connectUrl, files, prune }, context) =>
      withAppErrors('Comparing the files with the cluster', async () => {
        const [{ planFiles }, { ConfigFiles }] = await Promise.all([
          import('./plan-files.ts'),
          import('./read-files.ts'),
        ])
        const cluster = { access, services: services(), connectionId, connectUrl, context }
        return planFiles(cluster, new ConfigFiles(files), prune)
      }),
    export: ({ connectionId, connectUrl, scopes }, context) =>
      withAppErrors('Reading the configuration', async () => {
        const { formatState } = await import('./format-state.ts')
        const isAvailable = (kind: ObjectKind) =>
          (kind !== 'schema' || access.address(connectionId).schemaRegistry !== null) &&
          (kind !== 'connector' || connectUrl !== undefined || hasConnect(connectionId))
        const selection =
          scopes.length > 0
            ? scopes
            : ObjectKind.options.filter(isAvailable).map((kind) => ({ kind, pattern: '*' }))
        const state = await readLiveState(
          { access, services: services(), connectionId, connectUrl, context },
          { kinds: [...new Set(selection.map(({ kind }) => kind))], filter: toScopeFilter(selection) },
        )
        const warnings = [...state.user]
          .filter(([, { mechanisms }]) => mechanisms.length > 0 && !mechanisms.includes('SCRAM-SHA-512'))
          .map(
            ([name]) =>
              `${name} has no authentication in the export, because a KafkaUser cannot express SCRAM-SHA-256.`,
          )
        return { text: formatState(state), warnings: [...state.omissions, ...warnings] }
      }),
  }
}
