/** The services that `loupe produce` needs. They load the codecs of all formats. */
import type { AppServices } from '#contract'
import { isLocalId } from '#contract/values'
import { APP_WORKERS } from '../runtime/app-workers.ts'
import { ServiceThread } from '../runtime/service-thread.ts'
import { ProducingService } from '../services/producing/producing-service.ts'
import { schemasContract } from '../services/schemas/schemas-contract.ts'
import { createSchemasService } from '../services/schemas/schemas-service.ts'
import type { AppContext, Core } from './open-core.ts'

export type WritingServices = Pick<AppServices, 'producing' | 'schemas'>

export function createWritingServices(
  { clock, logger, resources }: AppContext,
  { clusters, connections, jobs }: Core,
  services: () => Pick<AppServices, 'topics' | 'schemas' | 'messages'>,
): WritingServices {
  const schemaThread = new ServiceThread({
    entry: APP_WORKERS.schemaReader,
    contract: schemasContract,
    logger: logger.child('schemas'),
  })
  resources.defer(() => schemaThread.dispose())
  const producing = new ProducingService(connections, {
    clock,
    services,
    startJob: (spec) => jobs.start(spec),
    restProxyOf: (id) => (isLocalId(id) ? clusters.statusOf(clusters.get(id)).restProxy : null),
  })
  return { producing, schemas: createSchemasService(connections, schemaThread) }
}
