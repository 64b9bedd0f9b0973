/** Creates the service of exact copies, which joins a source, a worker thread and the local clusters. */
import type { Logger } from '#broker/base'
import type { AppServices } from '#contract'
import { exactContract } from '../engines/copy/index.ts'
import { APP_WORKERS } from '../runtime/app-workers.ts'
import { ServiceThread } from '../runtime/service-thread.ts'
import type { Connections } from '../services/connections/connections-service.ts'
import { createExactCopyService } from '../services/copy/exact-copy-service.ts'
import type { JobManager } from '../services/jobs/jobs.ts'
import { createCopyClusters } from '../services/local-cluster/copy-clusters.ts'
import type { LocalClusters } from '../services/local-cluster/local-clusters.ts'
import type { SettingsStore } from '../store/settings-store.ts'
import { readTopicFormats } from '../store/topic-formats.ts'
import type { WorkspaceStore } from '../store/workspace-store.ts'

interface Parts {
  readonly clusters: LocalClusters
  readonly connections: Connections
  readonly jobs: JobManager
  readonly settings: SettingsStore
  readonly workspace: WorkspaceStore
}

export function createExactCopies(
  { logger, resources }: { readonly logger: Logger; readonly resources: AsyncDisposableStack },
  { clusters, connections, jobs, settings, workspace }: Parts,
): AppServices['exactCopy'] {
  const thread = new ServiceThread({
    entry: APP_WORKERS.exactCopier,
    contract: exactContract,
    logger: logger.child('exact-copy'),
  })
  resources.defer(() => thread.dispose())
  return createExactCopyService({
    access: connections,
    jobs,
    thread,
    readRules: () => settings.value.maskingRules,
    readFormats: (connectionId, topic) => readTopicFormats(workspace, { connectionId, topic }),
    clusters: createCopyClusters(clusters, {
      listNames: () => connections.profiles().map(({ name }) => name),
      recordActivity: connections.recordActivity,
    }),
  })
}
