/**
 * The `configFiles` service. It keeps no state, and the `changes` service applies its plans.
 *
 * Files and clusters are read into the same kind of state, and `diff-states.ts` turns two states into changes.
 * `compare/` compares clusters and makes local copies.
 */
import type { AppServices } from '#contract'
import { ObjectKind } from '#contract/kafka/config-files'
import type { ConnectionId } from '#contract/values'
import { withAppErrors } from '../../engines/cluster/index.ts'
import {
  type LiveCluster,
  type LocalCopyParts,
  openPath,
  saveDiskFile,
} from '../../engines/config-files/index.ts'

interface Dependencies extends LocalCopyParts {
  readonly access: LiveCluster['access']
  readonly services: () => LiveCluster['services']
  readonly hasConnect: (connectionId: ConnectionId) => boolean
  readonly hasSql: (connectionId: ConnectionId) => boolean
}

/** Most code is loaded on demand, because every command starts the services. */
export function createConfigFilesService(parts: Dependencies): AppServices['configFiles'] {
  const { access, services, hasConnect, hasSql } = parts
  const toCluster = (
    connectionId: ConnectionId,
    context: LiveCluster['context'],
    connectUrl?: string,
  ): LiveCluster => {
    const kinds = ObjectKind.options.filter(
      (kind) =>
        (kind !== 'schema' || access.address(connectionId).schemaRegistry !== null) &&
        (kind !== 'connector' || connectUrl !== undefined || hasConnect(connectionId)) &&
        (kind !== 'sql' || hasSql(connectionId)),
    )
    return { access, services: services(), connectionId, connectUrl, context, kinds }
  }
  return {
    plan: ({ connectionId, connectUrl, files, ...options }, context) =>
      withAppErrors('Comparing the files with the cluster', async () => {
        const [{ planFiles }, { ConfigFiles }] = await Promise.all([
          import('../../engines/config-files/plan-files.ts'),
          import('../../engines/config-files/read-files.ts'),
        ])
        return planFiles(toCluster(connectionId, context, connectUrl), new ConfigFiles(files), options)
      }),
    export: ({ connectionId, connectUrl, scopes }, context) =>
      withAppErrors('Reading the configuration', async () =>
        (await import('../../engines/config-files/export-cluster.ts')).exportCluster(
          toCluster(connectionId, context, connectUrl),
          scopes,
        ),
      ),
    check: async (file) => (await import('../../engines/config-files/editor-help.ts')).checkFile(file),
    completions: async () => (await import('../../engines/config-files/editor-help.ts')).listCompletions(),
    open: ({ path }) => openPath(path),
    save: (file) => saveDiskFile(file).then(() => ({})),
    compare: ({ sourceId, connectionId, ...options }, context) =>
      withAppErrors('Comparing the clusters', async () => {
        const { compareClusters } = await import('../../engines/config-files/compare/compare-clusters.ts')
        return compareClusters(
          { source: toCluster(sourceId, context), target: toCluster(connectionId, context) },
          options,
        )
      }),
    copyToLocal: (input, context) =>
      withAppErrors('Reading the clusters', async () => {
        const { startLocalCopy } = await import('../../engines/config-files/compare/local-copy.ts')
        return startLocalCopy(
          { source: toCluster(input.sourceId, context), target: toCluster(input.connectionId, context) },
          input,
          parts,
        )
      }),
  }
}
