/** Keeps the roles in a compacted topic of their cluster, so that colleagues and CI see the same roles. */

import { z } from 'zod'
import type { KafkaClient } from '#broker/client'
import { AppError } from '#contract/errors'
import { ROLE_TOPIC, Role } from '#contract/kafka/roles'
import { isRefusal, toOperations } from '../cluster/index.ts'
import type { ChangeContext } from './change-handler.ts'
import { createTopics } from './create-topic.ts'

const MAX_REPLICAS = 3
export const MAX_ROLES = 1_000

/** The key of a record is the name. */
const StoredRole = Role.omit({ name: true }).extend({ version: z.literal(1) })

/** Returns null without the permission. @throws AppError with code `unsupported`; KafkaError. */
export async function readRoles(client: KafkaClient, signal: AbortSignal): Promise<Role[] | null> {
  // The metadata of a connection remembers a refusal, and a reader would ask again.
  const topic = (await client.metadata({ topics: [ROLE_TOPIC], signal })).topics.get(ROLE_TOPIC)
  const rights = topic?.error === null ? topic.authorizedOperations : undefined
  if (isRefusal(topic?.error) || (rights !== undefined && !toOperations(rights).includes('READ'))) return null
  const texts = new Map<string, string>()
  const reader = client.compactedTopicReader({
    topic: ROLE_TOPIC,
    isFollowing: false,
    onRecord: ({ key, value }) => {
      if (value === null) texts.delete(String(key))
      else if (texts.set(String(key), String(value)).size > MAX_ROLES)
        throw new AppError('unsupported', `${ROLE_TOPIC} contains more than ${MAX_ROLES} roles.`)
    },
  })
  try {
    await reader.catchUp({ signal })
  } catch (error) {
    if (isRefusal(error)) return null
    throw error
  } finally {
    await reader.close()
  }
  return [...texts].sort(([a], [b]) => (a < b ? -1 : 1)).map(parseRole)
}

/** Null deletes the role. The first role creates the topic. @throws KafkaError. */
export async function writeRole(
  context: ChangeContext,
  name: string,
  role: Omit<Role, 'name'> | null,
): Promise<void> {
  const { client, signal } = context
  const { brokers, topics } = await client.metadata({ topics: [ROLE_TOPIC], fresh: true, signal })
  if (topics.get(ROLE_TOPIC)?.error !== null) {
    const replicationFactor = Math.min(MAX_REPLICAS, brokers.length)
    const { errors } = await createTopics(
      client,
      [{ name: ROLE_TOPIC, partitionCount: 1, replicationFactor, configs: { 'cleanup.policy': 'compact' } }],
      context,
    )
    for (const error of errors.values()) throw error
  }
  const producer = client.producer({ allowAutoTopicCreation: false })
  const value = role && Buffer.from(JSON.stringify({ version: 1, ...role }))
  await producer
    .send({ topic: ROLE_TOPIC, partition: 0, key: Buffer.from(name), value })
    .finally(() => producer.close())
}

function parseRole([name, text]: readonly [string, string]): Role {
  try {
    const { definition, ownedKeys } = StoredRole.parse(JSON.parse(text))
    return { name, definition, ownedKeys }
  } catch (cause) {
    throw new AppError(
      'unsupported',
      `The record with the key ${name} in ${ROLE_TOPIC} is not a role that this version can read. Update Loupe, or produce a tombstone for the key.`,
      { cause },
    )
  }
}
