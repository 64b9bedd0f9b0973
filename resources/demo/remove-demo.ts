/** Deletes what a stopped demo has created, except what the user has built on. It can run again after a failure. */
import { z } from 'zod'
import { MINUTE_MS } from '#broker/base'
import { type KafkaClient, RegistryClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { DEMO_GROUPS, isDemoClient } from '#logic/demo-shop'
import { ADMIN_CLIENT_ID, type ClusterAddress, openClient } from './applications.ts'
import { liftLimits, readClaims, type ServiceContext } from './claim-topics.ts'
import { removeDemoConnectors, SINK_GROUP } from './connectors.ts'
import { readDemoFile, updateDemoFile } from './demo-store.ts'
import { changeOffsetSegments } from './offset-topics.ts'
import { removeDemoQuery } from './query.ts'
import { SHOP_SCHEMAS } from './shop-schemas.ts'
import { DELIVERIES_TOPIC } from './warehouse.ts'

const TIMEOUT_MS = MINUTE_MS
const GROUP_IDS: readonly string[] = [...Object.values(DEMO_GROUPS), SINK_GROUP]
/** One entry for each version that the demo registers. */
const SUBJECTS = [...Object.values(SHOP_SCHEMAS).map(({ subject }) => subject), `${DELIVERIES_TOPIC}-value`]

/** Returns what stays. `usedTopics` are those to which the user's applications have written. */
export async function removeDemo(
  options: ClusterAddress &
    Omit<ServiceContext, 'client' | 'signal'> & { readonly usedTopics: readonly string[] },
): Promise<string[]> {
  const client = openClient(options, ADMIN_CLIENT_ID)
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const context = { ...options, client, signal }
  const { connect, ksql } = options.services ?? {}
  try {
    // A service with stored work is running.
    const kept = connect?.isThreadRunning ? await removeDemoConnectors(context, connect.endpoint) : []
    const query = ksql?.isThreadRunning ? await removeDemoQuery(context, ksql.endpoint) : null
    kept.push(...(query?.kept ?? []))
    const { topics, ids, ownNames } = await readClaims(client, options.directory, signal)
    updateDemoFile(options.directory, { topicIds: ids, addedServices: [] })
    const usedTopics = [
      ...options.usedTopics,
      ...ownNames.filter((name) => readDemoFile(options.directory).givenTopicIds.includes(ids[name] ?? '')),
      ...(query?.usedTopics ?? []),
      ...(await removeGroups(client, ownNames, signal)),
    ]
    for (const name of ownNames.filter((each) => usedTopics.includes(each))) {
      await liftLimits(client, name, signal)
      kept.push(`the topic ${name}`)
    }
    const unusedNames = ownNames.filter((name) => !usedTopics.includes(name))
    if (unusedNames.length > 0) throwFirstError(await client.admin.deleteTopics(unusedNames, { signal }))
    for (const name of Object.keys(ids).filter((each) => unusedNames.includes(each) || !topics.has(each))) {
      if (await removeSubject(context, `${name}-value`)) delete ids[name]
      else kept.push(`the subject ${name}-value`)
    }
    updateDemoFile(options.directory, { topicIds: ids })
    await changeOffsetSegments(context, 'delete')
    return kept
  } finally {
    await client.close()
  }
}

/** Returns the topics of the other groups. A group with another member or another topic is the user's. */
async function removeGroups(
  client: KafkaClient,
  ownTopics: readonly string[],
  signal: AbortSignal,
): Promise<string[]> {
  const { admin } = client
  const { groups, failedBrokers } = await admin.listGroups({ signal })
  throwFirstError(failedBrokers)
  const usedTopics: string[] = []
  for (const { groupId, kind, members } of await admin.describeGroups(
    groups.map((group) => group.groupId),
    { signal },
  )) {
    const offsets = await admin[kind === 'share' ? 'listShareGroupOffsets' : 'listGroupOffsets']([groupId], {
      signal,
    })
    throwFirstError(offsets)
    const topics = offsets.flatMap(({ partitions }) => partitions.map(({ topic }) => topic))
    const isOwn =
      GROUP_IDS.includes(groupId) &&
      members.every(({ clientId }) => isDemoClient(clientId)) &&
      topics.every((topic) => ownTopics.includes(topic))
    if (isOwn) {
      // A consumer that was stopped while it joined stays a member until its session ends.
      for (const member of members) await admin.removeGroupMember(groupId, member, { signal })
      throwFirstError(await admin.deleteGroups([groupId], { signal }))
    } else usedTopics.push(...topics)
  }
  return usedTopics
}

/** Returns false if the subject stays, because the user has added a version or refers to it. */
async function removeSubject({ schemaRegistry, signal }: ServiceContext, subject: string): Promise<boolean> {
  const ownVersionCount = SUBJECTS.filter((each) => each === subject).length
  if (schemaRegistry === null || ownVersionCount === 0) return true
  const registry = new RegistryClient(systemRuntime, schemaRegistry)
  const send = (method: string, suffix: string) =>
    registry.send({ method, path: `subjects/${subject}${suffix}`, expectedStatuses: [404, 422], signal })
  const versions = await send('GET', '/versions')
  if (!versions.isOk) return true
  if (registry.parse(z.array(z.int()), versions.text).length > ownVersionCount) return false
  // Only softly, so that the user's copies of demo records can still be decoded.
  return (await send('DELETE', '')).status !== 422
}

function throwFirstError(results: readonly { readonly error: Error | null }[]): void {
  for (const { error } of results) if (error !== null) throw error
}
