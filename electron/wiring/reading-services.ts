/** The services that list topics and groups and read records. Every command loads them, so keep their imports few. */
import fs from 'node:fs'
import path from 'node:path'
import { LoginPrompts, systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import { splitConnectUrls } from '#contract/app/connections'
import { OWN_WORKER } from '#contract/kafka/connect'
import { type ConnectionId, isLocalId } from '#contract/values'
import { OwnerDirectory } from '../engines/cluster/index.ts'
import { APP_ROOT } from '../platform/app-root.ts'
import { createAccessService } from '../services/access/access-service.ts'
import { KsqlUse } from '../services/flow/ksql-use.ts'
import { createGroupsService } from '../services/groups/groups-service.ts'
import { createMessagesService } from '../services/messages/messages-service.ts'
import { createSettingsService } from '../services/settings/settings-service.ts'
import { createSystemService } from '../services/system/system-service.ts'
import { createTopicsService } from '../services/topics/topics-service.ts'
import { createWorkspaceService } from '../services/workspace/workspace-service.ts'
import type { AppContext, Core } from './open-core.ts'

export type ReadingServices = ReturnType<typeof createReadingServices>

export function createReadingServices(context: AppContext, core: Core, services: () => AppServices) {
  const { platform, clock, resources } = context
  const { settings, workspace, database, activity, clusters, connections, keptBatches, jobs, reader } = core
  const loginPrompts = new LoginPrompts()
  resources.defer(() => loginPrompts.close())
  const lifetime = new AbortController()
  resources.defer(() => lifetime.abort())
  const ksqlUse = new KsqlUse(connections)
  const sources = {
    access: connections,
    clock,
    signal: lifetime.signal,
    services,
    listConnectUrls: (id: ConnectionId) => listConnectUrls(core, id),
    isKsqlRunning: (id: ConnectionId) =>
      isLocalId(id)
        ? clusters.get(id).facts.runningServices.includes('ksql')
        : ksqlUse.has(id) || connections.ksqlEndpoint(id) !== null,
  }
  const owners = new OwnerDirectory(sources)
  const areas = {
    topics: owners.withTopicOwners(createTopicsService(connections, clock)),
    groups: owners.withGroupOwners(createGroupsService(connections, clock)),
    messages: createMessagesService(connections, {
      records: reader.records,
      keptBatches,
      clock,
      random: systemRuntime.random,
    }),
    access: createAccessService({
      access: connections,
      clock,
      findPrincipalNames: async (login) => {
        const { findOwnPrincipal } = await import('../engines/cluster/rights/own-principal.ts')
        return (await findOwnPrincipal(login, new Map())).names
      },
    }),
    jobs: jobs.service,
    activity: activity.service,
    settings: createSettingsService(settings),
    system: createSystemService({ platform, database, loginPrompts, changelog: readChangelog() }),
    workspace: createWorkspaceService(workspace),
  } satisfies Partial<AppServices>
  return { areas, sources, owners, ksqlUse }
}

/** Undefined stands for the built-in runtime, if it runs. */
function listConnectUrls({ connections, clusters }: Core, id: ConnectionId) {
  if (!isLocalId(id))
    return splitConnectUrls(connections.profileOf(id).security.connectUrls).concat(
      connections.ownWorkers.has(id) ? OWN_WORKER : [],
    )
  return clusters.get(id).facts.runningServices.includes('connect') ? [undefined] : []
}

/** Reads `CHANGELOG.md` from the root folder of the app. */
function readChangelog(): string {
  try {
    return fs.readFileSync(path.join(APP_ROOT, 'CHANGELOG.md'), 'utf8')
  } catch {
    return '' // the file is missing, so the UI shows an empty changelog
  }
}
