/** A cluster that two teams share, with a super user and logins that have few rights. Nothing in it changes by itself. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import {
  type Acl,
  CLUSTER_RESOURCE_NAME,
  OPERATION,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '#broker/security/acl'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { AppClient } from '#contract'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId } from '#contract/values'
import type { CountingProxy } from '../counting-proxy.ts'

export const TOPICS = ['team.orders', 'team.audit', 'other.payments']
export const TOPICS_BY_GROUP = {
  'team.billing': ['team.orders'],
  'team.reports': ['team.orders', 'other.payments'],
  'other.fraud': ['team.orders', 'team.audit'],
}
export const GROUPS = Object.keys(TOPICS_BY_GROUP)
const TRANSACTIONAL_ID = 'other.writer'
export const PASSWORD = 'only-for-this-test'

/** Whoever connects to `open` is a super user. `secured` asks for a SCRAM login. */
export interface Listeners {
  readonly open: string
  readonly secured: string
  stop(): Promise<unknown>
}

export async function startLoupeListeners(brokers = 1): Promise<Listeners> {
  const cluster = await startTestCluster({
    brokers,
    security: 'sasl_plaintext',
    listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
    configs: {
      'super.users': 'User:admin;User:ANONYMOUS',
    },
  })
  return { open: cluster.listeners['OPEN'] ?? '', secured: cluster.bootstrap, stop: () => cluster.stop() }
}

/** Returns the client of the super user. Its transaction stays open. */
export async function fillCluster({ open }: Listeners, recordAgeMs = 0): Promise<KafkaClient> {
  const client = new KafkaClient({ bootstrapServers: [open], clientId: 'owner', runtime: systemRuntime })
  const configs = new Map([['retention.ms', '86400000']])
  await client.admin.createTopics(
    TOPICS.map((name) => ({ name, partitionCount: 2, replicationFactor: 1, configs })),
  )
  const producer = client.producer()
  for (const [index, topic] of TOPICS.entries())
    for (let count = 0; count < 6 + 4 * index; count += 1)
      await producer.send({
        topic,
        partition: count % 2,
        timestampMs: Date.now() - recordAgeMs,
        key: Buffer.from(`k${count}`),
        value: Buffer.from('{"n":1}'),
      })
  for (const [groupId, topics] of Object.entries(TOPICS_BY_GROUP))
    await client.admin.alterGroupOffsets(
      groupId,
      topics.flatMap((topic) => [0, 1].map((partition) => ({ topic, partition, offset: 1 + partition }))),
    )
  const transaction = client.transactionalProducer({
    transactionalId: TRANSACTIONAL_ID,
    transactionTimeoutMs: 900_000,
  })
  await transaction.init()
  await transaction.begin()
  await transaction.send({ topic: 'team.audit', partition: 0, key: null, value: Buffer.from('{"n":2}') })
  return client
}

type Resource = 'TOPIC' | 'GROUP' | 'CLUSTER' | 'TRANSACTIONAL_ID'
/** A name that ends with a dot is a prefix. */
export type Rule = readonly [keyof typeof PERMISSION, keyof typeof OPERATION, Resource, string]

/** What a developer usually has. */
export const TEAM_RULES: readonly Rule[] = [
  ['ALLOW', 'READ', 'TOPIC', 'team.'],
  ['ALLOW', 'DELETE', 'TOPIC', 'team.'],
  ['ALLOW', 'READ', 'GROUP', 'team.'],
]

export function drawRules(random: Random): Rule[] {
  const pick = <Item>(items: readonly Item[], share: number) => items.filter(() => random.next() < share)
  const kinds: readonly (readonly [Resource, readonly string[], readonly Rule[1][]])[] = [
    ['TOPIC', TOPICS, ['DESCRIBE', 'READ', 'DESCRIBE_CONFIGS']],
    ['GROUP', GROUPS, ['DESCRIBE', 'READ']],
    ['TRANSACTIONAL_ID', [TRANSACTIONAL_ID], ['DESCRIBE']],
  ]
  const [allowedShare, deniedShare] = [0.1 + 0.4 * random.next(), 0.25 * random.next()]
  return [
    ...pick(['DESCRIBE', 'DESCRIBE_CONFIGS'] as const, 0.5).map(
      (operation): Rule => ['ALLOW', operation, 'CLUSTER', CLUSTER_RESOURCE_NAME],
    ),
    ...kinds.flatMap(([resource, names, operations]) =>
      operations.flatMap((operation) => [
        ...pick(['*', 'team.', 'other.', ...names], allowedShare).map(
          (name): Rule => ['ALLOW', operation, resource, name],
        ),
        ...pick(['other.', ...names], deniedShare).map((name): Rule => ['DENY', operation, resource, name]),
      ]),
    ),
  ]
}

/** Creates the user if it is new, and adds the rules to its ACLs. */
export async function grant({ admin }: KafkaClient, user: string, rules: readonly Rule[]): Promise<void> {
  await admin.setScramPassword({ user, mechanism: 'SCRAM-SHA-256', password: PASSWORD })
  const principal = `User:${user}`
  const acls = rules.map(
    ([permission, operation, resource, resourceName]): Acl => ({
      principal,
      host: '*',
      permissionType: PERMISSION[permission],
      operation: OPERATION[operation],
      resourceType: RESOURCE[resource],
      resourceName,
      patternType: resourceName.endsWith('.') ? PATTERN.PREFIXED : PATTERN.LITERAL,
    }),
  )
  if (acls.length > 0) await admin.createAcls(acls)
  const isStored = (acl: Acl, stored: readonly Acl[]) =>
    stored.some((each) => Object.entries(acl).every(([key, value]) => Reflect.get(each, key) === value))
  // A broker applies both a moment after the controller has answered.
  for (;;) {
    const [stored, users] = await Promise.all([admin.describeAcls(), admin.listScramUsers()])
    if (users.some(({ name }) => name === user) && acls.every((acl) => isStored(acl, stored))) return
    await sleep(20)
  }
}

/** Saves a connection through the proxy. Without a user, it logs in as the super user. */
export async function saveConnection(
  client: AppClient,
  name: string,
  { bootstrap, addresses }: Pick<CountingProxy, 'bootstrap' | 'addresses'>,
  user?: string,
) {
  const login = user && { protocol: 'SASL_PLAINTEXT', mechanism: 'SCRAM-SHA-256', username: user }
  const input = ConnectionInput.parse({
    name,
    bootstrapServers: bootstrap,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security: { ...NO_CONNECTION_SECURITY, ...login, addresses },
    secrets: user && { password: PASSWORD },
  })
  return ConnectionId.parse((await client.connections.save(input)).id)
}
