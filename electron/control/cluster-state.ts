/** Reads and restores what a cluster stores beside topics and groups: configs, ACLs, quotas and users. */

import { type ConfigResource, type KafkaClient, throwFirstError } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { listConfigResources } from '#broker/protocol/generated/list-config-resources'
import { CONFIG_RESOURCE, MIN_ISR_CONFIG, SCHEMAS_TOPIC } from '#broker/server'
import { AppError } from '#contract/errors'

/** The `ConfigSource` of a value that was set on the resource itself. */
const OWN_SOURCES = { topic: 1, broker: 2, allBrokers: 3, group: 8 }

export type ClusterState = Awaited<ReturnType<typeof readState>>

export const EMPTY_STATE: ClusterState = { topics: [], configs: [], acls: [], quotas: [], users: [] }

export async function readState(kafka: KafkaClient) {
  const { admin } = kafka
  const [metadata, groups, acls, quotas, users] = await Promise.all([
    kafka.metadata({ fresh: true }),
    kafka
      .send(
        listConfigResources,
        (version) => (version > 0 ? { resourceTypes: [CONFIG_RESOURCE.GROUP] } : {}),
        { broker: 'any' },
      )
      .then(
        ({ configResources }) =>
          configResources.filter(({ resourceType }) => resourceType === CONFIG_RESOURCE.GROUP),
        emptyIfUnavailable,
      ),
    admin.describeAcls().catch(emptyIfUnavailable),
    admin.listQuotas(),
    admin.listScramUsers().catch(emptyIfUnavailable),
  ])
  const topics = [...metadata.topics.values()].filter(
    ({ name, isInternal }) => !isInternal && name !== SCHEMAS_TOPIC,
  )
  const resources: ConfigResource[] = [
    ...topics.map(({ name }) => ({ type: 'topic', name }) as const),
    ...groups.map(({ resourceName }) => ({ type: 'group', name: resourceName }) as const),
    ...['', ...metadata.brokers.map(({ brokerId }) => String(brokerId))].map(
      (name) => ({ type: 'broker', name }) as const,
    ),
  ]
  const described = throwFirstError(
    await admin.describeConfigs(resources.map((each) => ({ ...each, omitsDetails: true }))),
  )
  return {
    topics,
    configs: described.flatMap(({ type, name, configs }) =>
      configs
        .filter(({ sourceId }) => sourceId === OWN_SOURCES[name === '' ? 'allBrokers' : type])
        .map((config) => ({ resource: { type, name }, name: config.name, value: config.value })),
    ),
    acls,
    quotas: quotas.flatMap(({ entity, values }) => values.map(({ key, value }) => ({ entity, key, value }))),
    users: users.flatMap(({ name, mechanisms }) =>
      mechanisms.map((mechanism) => ({ user: name, mechanism })),
    ),
  }
}

/** Restores the configs only of `keptTopics`, because the other topics are deleted. */
export async function restoreSettings(
  kafka: KafkaClient,
  { now, baseline }: Readonly<Record<'now' | 'baseline', ClusterState>>,
  keptTopics: ReadonlySet<string>,
): Promise<void> {
  const { admin } = kafka
  const isKept = ({ resource }: ClusterState['configs'][number]) =>
    resource.type !== 'topic' || keptTopics.has(resource.name)
  const addedConfigs = without(now.configs, baseline.configs).filter(isKept)
  // The cluster-wide value cannot be deleted. If the baseline has it, the next step sets it.
  await alterByResource(
    admin,
    'delete',
    addedConfigs.filter((config) => !isClusterMinIsr(config)),
  )
  await alterByResource(admin, 'set', without(baseline.configs, now.configs).filter(isKept))
  if (addedConfigs.some(isClusterMinIsr) && !baseline.configs.some(isClusterMinIsr))
    await restoreStaticMinIsr(kafka)
  for (const quota of without(now.quotas, baseline.quotas)) await admin.alterQuota({ ...quota, value: null })
  for (const quota of without(baseline.quotas, now.quotas)) await admin.alterQuota(quota)
  const [addedAcls, removedAcls] = [without(now.acls, baseline.acls), without(baseline.acls, now.acls)]
  const aclErrors = [
    ...(addedAcls.length > 0 ? await admin.deleteAcls(addedAcls) : []),
    ...(removedAcls.length > 0 ? await admin.createAcls(removedAcls) : []),
  ]
  throwFirstError(aclErrors.map((error) => ({ error })))
  for (const credential of without(now.users, baseline.users)) await admin.deleteScramCredential(credential)
  const [lost] = without(baseline.users, now.users)
  if (lost !== undefined)
    throw new AppError(
      'cluster-error',
      `The user ${lost.user} was deleted, and a reset cannot restore a password.`,
    )
}

/** The configs of a resource change together, because the rules between them can refuse a single step. */
async function alterByResource(
  admin: KafkaClient['admin'],
  operation: 'set' | 'delete',
  configs: ClusterState['configs'],
): Promise<void> {
  for (const group of Map.groupBy(configs, ({ resource }) => JSON.stringify(resource)).values())
    if (group[0] !== undefined)
      await admin.alterConfigs(
        group[0].resource,
        group.map(({ name, value }) => ({ name, value, operation })),
      )
}

function isClusterMinIsr({ resource, name }: ClusterState['configs'][number]): boolean {
  return resource.name === '' && name === MIN_ISR_CONFIG
}

/** Gives the cluster-wide `min.insync.replicas` the value of the start options. */
async function restoreStaticMinIsr(kafka: KafkaClient): Promise<void> {
  const name = String((await kafka.metadata()).brokers[0]?.brokerId)
  const [broker] = throwFirstError(
    await kafka.admin.describeConfigs([{ type: 'broker', name, keys: [MIN_ISR_CONFIG] }]),
  )
  const [current, inherited] = (broker?.configs[0]?.synonyms ?? []).filter(
    ({ sourceId }) => sourceId >= OWN_SOURCES.allBrokers,
  )
  if (inherited === undefined || inherited.value === current?.value) return
  await kafka.admin.alterConfigs({ type: 'broker', name: '' }, [
    { name: MIN_ISR_CONFIG, value: inherited.value, operation: 'set' },
  ])
}

function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const texts = new Set(others.map((other) => JSON.stringify(other)))
  return items.filter((item) => !texts.has(JSON.stringify(item)))
}

function emptyIfUnavailable(error: unknown): never[] {
  if (error instanceof KafkaError && ['SECURITY_DISABLED', 'UNSUPPORTED_VERSION'].includes(error.errorName))
    return []
  throw error
}
