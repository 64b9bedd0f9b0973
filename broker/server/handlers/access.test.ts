/**
 * Sends a request for every API to a secured cluster twice: first without ACLs, then with exactly the ACLs that Apache
 * Kafka requires.
 */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClientConnection } from '../../client/connection/client-connection.ts'
import type { AnyApiCodec } from '../../protocol/codec.ts'
import { consumerGroupDescribe } from '../../protocol/generated/consumer-group-describe.ts'
import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { createAcls } from '../../protocol/generated/create-acls.ts'
import { deleteAcls } from '../../protocol/generated/delete-acls.ts'
import { describeAcls } from '../../protocol/generated/describe-acls.ts'
import { describeGroups } from '../../protocol/generated/describe-groups.ts'
import { describeShareGroupOffsets } from '../../protocol/generated/describe-share-group-offsets.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { streamsGroupDescribe } from '../../protocol/generated/streams-group-describe.ts'
import { streamsGroupHeartbeat } from '../../protocol/generated/streams-group-heartbeat.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import type { ErrorName } from '../../protocol/schema/errors.ts'
import { PATTERN } from '../../security/acl.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import {
  ACCESS_CASES,
  type AccessCase,
  authorizationErrorsIn,
  type Permission,
  TOPIC,
  toAllowAcl,
} from '../../testing/access-table.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { COORDINATOR_NOT_READY, retryOn } from '../../testing/retry-on.ts'
import { internalTopic, STREAMS_JOIN, topologyOf } from '../../testing/streams-topology.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { brokerHandlerTable } from './table.ts'

/**
 * The keys of the APIs that return no authorization error. These APIs either filter their results or need no
 * permission.
 */
const APIS_WITHOUT_AUTHORIZATION_ERROR: ReadonlySet<number> = new Set([
  16, 17, 18, 36, 38, 39, 40, 41, 60, 66, 71, 72,
])

/** A secured cluster. The tests act as the user `alice`, who initially has no permissions. */
let fixture: ClusterFixture
let topicId = ''

beforeAll(async () => {
  fixture = await ClusterFixture.start({
    security: {
      protocol: 'SASL_PLAINTEXT',
      listeners: [],
      interBroker: { name: 'SASL_PLAINTEXT', protocol: 'SASL_PLAINTEXT' },
      controller: { name: 'CONTROLLER', protocol: 'SASL_PLAINTEXT' },
      internal: { username: 'node', password: 'node-secret' },
      users: { admin: 'admin-secret', alice: 'alice-secret' },
    },
    configs: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': 'User:admin',
      'sasl.enabled.mechanisms': 'PLAIN',
    },
  })
  topicId = await fixture.topic(TOPIC)
})
afterAll(() => fixture?.stop())

const ALICE = 'User:alice'

async function setPermissions(permissions: readonly Permission[]): Promise<void> {
  const aliceAclFilter = {
    resourceNameFilter: null,
    patternTypeFilter: 1,
    principalFilter: ALICE,
    hostFilter: null,
    operation: 1,
    permissionType: 1,
  }
  await fixture.call(deleteAcls, { filters: [{ resourceTypeFilter: 1, ...aliceAclFilter }] }, { version: 3 })
  await fixture.call(
    createAcls,
    {
      creations: permissions.map((permission) => ({
        ...toAllowAcl(ALICE, permission),
        resourcePatternType: PATTERN.LITERAL,
      })),
    },
    { version: 3 },
  )
  await fixture.until(async () => {
    const { resources } = await fixture.call(
      describeAcls,
      { resourceTypeFilter: 1, ...aliceAclFilter },
      { version: 3 },
    )
    return resources.flatMap(({ acls }) => acls).length === permissions.length
  })
}

/** Sends the request of a test case as `alice`, and returns the names of all authorization errors in the response. */
async function sendAndGetAuthorizationErrors({ key, request, version }: AccessCase): Promise<Set<ErrorName>> {
  const handler = brokerHandlerTable.get(key)
  const api = handler?.api as AnyApiCodec // The test fails below if the API does not exist.
  const response = await fixture.call(api as never, request(topicId) as never, {
    version: version ?? handler?.versions.max ?? -1,
    user: 'alice',
  })
  return authorizationErrorsIn(response)
}

describe('access to every API', () => {
  it('is covered by a case in `ACCESS_CASES`, unless the API returns no authorization error', () => {
    const testedKeys = new Set([...ACCESS_CASES.map(({ key }) => key), ...APIS_WITHOUT_AUTHORIZATION_ERROR])
    expect([...brokerHandlerTable.keys()].filter((key) => !testedKeys.has(key))).toEqual([])
  })

  it.each(
    ACCESS_CASES.map(
      (accessCase) =>
        [
          `${brokerHandlerTable.get(accessCase.key)?.api.name} ${accessCase.version ?? ''}`,
          accessCase,
        ] as const,
    ),
  )('%s: denied without permission, allowed with it', async (_name, accessCase) => {
    await setPermissions([])
    expect(await sendAndGetAuthorizationErrors(accessCase)).toContain(accessCase.deniedError)
    await setPermissions(accessCase.requiredPermissions)
    expect([...(await sendAndGetAuthorizationErrors(accessCase))]).toEqual([])
  })

  it('creates the internal topics of a Streams group only with the permissions of its member', async () => {
    await fixture.topic('input')
    const topology = topologyOf({ sourceTopics: ['input'], stateChangelogTopics: [internalTopic('state')] })
    const options = { version: 0, user: 'alice' }
    const join = () =>
      fixture.call(streamsGroupHeartbeat, { ...STREAMS_JOIN, groupId: 'app', topology }, options)
    const group: Permission = ['READ', 'GROUP', 'app']
    const topics = ['input', 'state'].map((name): Permission => ['DESCRIBE', 'TOPIC', name])
    await setPermissions([group, ...topics])
    await fixture.call(findCoordinator, { keyType: 0, coordinatorKeys: ['app'] }, { version: 6 })
    expect(await retryOn(COORDINATOR_NOT_READY, async () => (await join()).errorCode)).toBe('NONE')
    expect((await join()).status?.[0]?.statusDetail).toContain('needs the ACL Create')
    await setPermissions([group, ...topics, ['CREATE', 'TOPIC', 'state']])
    await fixture.until(
      async () => (await join()).status?.every(({ statusCode }) => statusCode !== 3) === true,
    )
    await setPermissions([group])
    const description = await fixture.call(
      streamsGroupDescribe,
      { groupIds: ['app'], includeAuthorizedOperations: false },
      options,
    )
    for (const response of [await join(), description])
      expect(authorizationErrorsIn(response)).toContain('TOPIC_AUTHORIZATION_FAILED')
  })

  it('matches a pattern only with topics that the member may describe, and hides a group with other topics', async () => {
    for (const topic of ['match-open', 'match-secret']) await fixture.topic(topic)
    const group: Permission = ['READ', 'GROUP', 'pattern']
    await setPermissions([group, ['DESCRIBE', 'TOPIC', 'match-open']])
    const options = { version: 1, user: 'alice' }
    const join = {
      groupId: 'pattern',
      memberId: 'a',
      memberEpoch: 0,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicRegex: 'match-.*',
      topicPartitions: [],
    }
    const countTopics = async () =>
      (await fixture.call(consumerGroupHeartbeat, join, options)).assignment?.topicPartitions.length ?? 0
    await fixture.call(findCoordinator, { keyType: 0, coordinatorKeys: ['pattern'] }, { version: 6 })
    await fixture.until(async () => (await countTopics()) > 0)
    expect(await countTopics()).toBe(1)
    await setPermissions([group])
    const description = await fixture.call(
      consumerGroupDescribe,
      { groupIds: ['pattern'], includeAuthorizedOperations: false },
      options,
    )
    expect(authorizationErrorsIn(description)).toContain('TOPIC_AUTHORIZATION_FAILED')
  })

  it('hides topics that the client is not authorized to describe', async () => {
    await setPermissions([])
    const metadataHandler = brokerHandlerTable.get(3)
    const allTopicsRequest = { topics: null } as never
    const response = await fixture.call(metadataHandler?.api as never, allTopicsRequest, {
      version: 12,
      user: 'alice',
    })
    expect(response).toMatchObject({ topics: [] })
  })

  it('hides the id of an unauthorized topic in DescribeShareGroupOffsets', async () => {
    await setPermissions([['DESCRIBE', 'GROUP', 'shop']])
    const groups = [{ groupId: 'shop', topics: [{ topicName: 'hidden', partitions: [0] }] }]
    await fixture.topic('hidden')
    await expect
      .poll(() => fixture.call(describeShareGroupOffsets, { groups }, { version: 1, user: 'alice' }), {
        timeout: WAIT_TIMEOUT_MS,
      })
      .toMatchObject({ groups: [{ topics: [{ topicId: ZERO_UUID }] }] })
  })

  it('fails to connect as a user without a password', async () => {
    await expect(fixture.connect({ user: 'bob' })).rejects.toThrow('the password is empty')
  })

  it('accepts large requests only from authenticated clients', async () => {
    const largeAuthBytes = Buffer.alloc(1_000_000)
    const groups = ['x'.repeat(30_000)]
    const connection = await ClientConnection.open(
      { clock: systemClock, network: fixture.network },
      { host: '127.0.0.1', port: fixture.portOf(1), clientId: 'large', connectTimeoutMs: WAIT_TIMEOUT_MS },
    )
    const options = { version: 2, timeoutMs: WAIT_TIMEOUT_MS }
    await expect(connection.send(saslAuthenticate, { authBytes: largeAuthBytes }, options)).rejects.toThrow(
      'closed',
    )
    const request = { groups: Array.from({ length: 40 }, () => groups[0] ?? '') }
    const largeResponse = await fixture.call(describeGroups, request, { version: 4, user: 'admin' })
    expect(largeResponse.groups).toHaveLength(40)
  })
})
