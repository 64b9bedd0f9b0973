/** The mutations that Loupe sends to brokers. A case has the topics `a` and `b`, and a group `g` with offsets in both. */

import { randomUUID } from 'node:crypto'
import { throwFirstError } from '#broker/client/failures'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { joinGroup } from '#broker/protocol/generated/join-group'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import type { Acl } from '#contract/kafka/acls'
import { requireResetResult, toResetInput } from '#logic/changes/single-change'
import { type Action, type Case, planChange, report, type Scenario } from './scenario.ts'
import { BROKER_CONFIG } from './witness.ts'

const RECORD = {
  key: { type: 'null' },
  value: { type: 'text', text: 'v' },
  partition: 0,
  timestampMs: null,
} as const

const createTopics = async ({ witness, name }: Case, shortNames: readonly string[], recordCount = 5) => {
  const { client } = witness
  const configs = new Map([['retention.ms', '86400000']])
  const topics = shortNames.map((each) => ({
    name: name(each),
    partitionCount: 1,
    replicationFactor: -1,
    configs,
  }))
  throwFirstError(await client.admin.createTopics(topics))
  await witness.waitForBrokers()
  const producer = client.producer({ isIdempotent: false })
  const records = Array.from({ length: recordCount }, () => ({
    key: null,
    value: Buffer.from('v'),
    partition: 0,
  }))
  await Promise.all(topics.map((topic) => producer.sendBatch(topic.name, records))).finally(() =>
    producer.close(),
  )
}
const commit = async ({ witness, name }: Case, offsets: Readonly<Record<string, number>>) => {
  const rows = Object.entries(offsets).map(([topic, offset]) => ({
    topic: name(topic),
    partition: 0,
    offset,
    metadata: 'm',
  }))
  throwFirstError(await witness.client.admin.alterGroupOffsets(name('g'), rows))
}
const withTopics: Action = (testCase) => createTopics(testCase, ['a', 'b'])
const withGroup: Action = async (testCase) => {
  await withTopics(testCase)
  await commit(testCase, { a: 3, b: 2 })
}
const deleteTopic: Action = ({ witness, name }) => witness.client.admin.deleteTopics([name('a')])
const recreateTopic: Action = async (testCase) => {
  await deleteTopic(testCase)
  await testCase.witness.waitForBrokers()
  await createTopics(testCase, ['a'], 7)
}
/** Only the id tells this topic from the first one. */
const recreateTopicAndOffset: Action = async (testCase) => {
  const offset = Number.parseInt((await testCase.witness.read('kafka'))['offset/a/0'] ?? '', 10)
  await recreateTopic(testCase)
  if (offset >= 0) await commit(testCase, { a: offset })
}
const commitOther: Action = (testCase) => commit(testCase, { a: 1 })
const deleteGroup: Action = ({ witness, name }) => witness.client.admin.deleteGroups([name('g')])
const setConfig =
  (type: 'topic' | 'broker', config: string): Action =>
  ({ witness, name }) =>
    witness.client.admin.alterConfigs({ type, name: type === 'topic' ? name('a') : '' }, [
      { name: config, operation: 'set', value: String(90_000_000 + Number(name('').replaceAll(/\D/g, ''))) },
    ])
const toAcl = (name: Case['name']): Acl => ({
  principal: `User:${name('u')}`,
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: name('a'),
})
const changeAcl =
  (method: 'createAcls' | 'deleteAcls'): Action =>
  ({ witness, name }) =>
    witness.client.admin[method]([
      {
        ...toAcl(name),
        permissionType: PERMISSION.ALLOW,
        operation: OPERATION.READ,
        resourceType: RESOURCE.TOPIC,
        patternType: PATTERN.LITERAL,
      },
    ])
const setQuota =
  (value: number): Action =>
  ({ witness, name }) =>
    witness.client.admin.alterQuota({
      entity: [{ entityType: 'user', entityName: name('u') }],
      key: 'producer_byte_rate',
      value,
    })
const addUser =
  (mechanism: 'SCRAM-SHA-256' | 'SCRAM-SHA-512'): Action =>
  ({ witness, name }) =>
    witness.client.admin.setScramPassword({ user: name('u'), mechanism, password: 'only-for-this-test' })
const groupOf = ({ connectionId, name }: Case) => ({ connectionId, groupId: name('g') })
const firstError = ({ partitions }: { readonly partitions: readonly { readonly error: string | null }[] }) =>
  partitions.some(({ error }) => error !== null) ? 'Some partitions failed.' : null

const OF_TOPIC = { area: 'kafka', arrange: withTopics, interferences: [recreateTopic, deleteTopic] } as const
const OF_GROUP = {
  area: 'kafka',
  arrange: withGroup,
  interferences: [commitOther, recreateTopicAndOffset, deleteGroup],
  hasUndo: true,
} as const
const OF_RECORDS = { area: 'kafka', arrange: withTopics, interferences: [], isUnreadable: true } as const
const EARLIEST = { strategy: { type: 'earliest' }, selected: null } as const

/** By the type of a change, or by the name of a mutation. A word after it names a variant. */
export const KAFKA_SCENARIOS: Readonly<Record<string, Scenario>> = {
  topicConfig: {
    ...OF_TOPIC,
    plan: planChange((name) => ({
      type: 'topicConfig',
      topic: name('a'),
      config: 'retention.ms',
      value: '172800000',
    })),
    effect: { 'topic/a/config/retention.ms': '172800000' },
    interferences: [recreateTopic, deleteTopic, setConfig('topic', 'retention.ms')],
    hasUndo: true,
  },
  brokerConfig: {
    area: 'kafka',
    arrange: ({ witness }) =>
      witness.client.admin.alterConfigs({ type: 'broker', name: '' }, [
        { name: BROKER_CONFIG, operation: 'delete', value: null },
      ]),
    read: ({ witness }) => witness.readBrokerConfig(),
    plan: planChange(() => ({ type: 'brokerConfig', brokerId: null, config: BROKER_CONFIG, value: '16000' })),
    effect: { broker: '16000' },
    interferences: [setConfig('broker', BROKER_CONFIG)],
    hasUndo: true,
  },
  addPartitions: {
    ...OF_TOPIC,
    plan: planChange((name) => ({ type: 'addPartitions', topic: name('a'), partitionCount: 2 })),
    effect: { 'topic/a/partitions': '2' },
  },
  createTopic: {
    area: 'kafka',
    plan: planChange((name) => ({
      type: 'createTopic',
      topic: name('a'),
      partitionCount: 2,
      replicationFactor: null,
      configs: { 'retention.ms': '172800000' },
    })),
    effect: { 'topic/a/': '*', 'topic/a/partitions': '2', 'topic/a/config/retention.ms': '172800000' },
    interferences: [recreateTopic],
    hasUndo: true,
  },
  deleteTopic: {
    ...OF_TOPIC,
    plan: planChange((name) => ({ type: 'deleteTopic', topic: name('a') })),
    effect: { 'topic/a/': null },
    interferences: [recreateTopic],
    binding: 'request',
  },
  deleteRecords: {
    ...OF_TOPIC,
    plan: planChange((name) => ({ type: 'deleteRecords', topic: name('a'), partition: 0, beforeOffset: 3 })),
    effect: { 'topic/a/start': '3' },
  },
  groupOffsets: {
    ...OF_GROUP,
    plan: async (testCase) => {
      const { app } = testCase
      const { partitions, identity } = await app.offsets.plan({
        ...groupOf(testCase),
        ...EARLIEST,
        topics: [],
        moved: [],
      })
      const offsets = partitions.map((row) => ({
        ...row,
        offset: row.newOffset,
        expectedOffset: row.committedOffset,
      }))
      const input = toResetInput({ ...groupOf(testCase), offsets, identity, reason: 'Earliest' })
      return () => report(app.changes.apply(input).then(requireResetResult), firstError)
    },
    effect: { 'offset/a/0': '0', 'offset/b/0': '0' },
  },
  'groupOffsets commit and deletion': {
    ...OF_GROUP,
    plan: planChange((name) => ({
      type: 'groupOffsets',
      groupId: name('g'),
      offsets: [
        { topic: name('a'), partition: 0, offset: 4, metadata: '', expectedOffset: 3 },
        { topic: name('b'), partition: 0, offset: null, metadata: '', expectedOffset: 2 },
      ],
    })),
    effect: { 'offset/a/0': '4', 'offset/b/0': null },
  },
  createAcl: {
    area: 'kafka',
    plan: planChange((name) => ({ type: 'createAcl', acl: toAcl(name) })),
    effect: { [`acl/a/${OPERATION.READ}`]: 'User:u' },
    interferences: [changeAcl('createAcls'), changeAcl('deleteAcls')],
    hasUndo: true,
  },
  deleteAcl: {
    area: 'kafka',
    arrange: changeAcl('createAcls'),
    plan: planChange((name) => ({ type: 'deleteAcl', acl: toAcl(name) })),
    effect: { [`acl/a/${OPERATION.READ}`]: null },
    interferences: [changeAcl('createAcls'), changeAcl('deleteAcls')],
    hasUndo: true,
  },
  quota: {
    area: 'kafka',
    arrange: setQuota(1_000),
    plan: planChange((name) => ({
      type: 'quota',
      entity: { user: name('u') },
      quota: 'producer_byte_rate',
      value: null,
    })),
    effect: { 'quota/producer_byte_rate': null },
    interferences: [setQuota(3_000)],
    hasUndo: true,
  },
  setPassword: {
    area: 'kafka',
    plan: planChange((name) => ({
      type: 'setPassword',
      user: name('u'),
      mechanism: 'SCRAM-SHA-256',
      password: 'only-for-this-test',
    })),
    effect: { 'user/u': 'SCRAM-SHA-256' },
    interferences: [addUser('SCRAM-SHA-256')],
    hasUndo: true,
  },
  deleteUser: {
    area: 'kafka',
    arrange: async (testCase) => [
      await addUser('SCRAM-SHA-256')(testCase),
      await addUser('SCRAM-SHA-512')(testCase),
    ],
    plan: planChange((name) => ({ type: 'deleteUser', user: name('u') })),
    effect: { 'user/u': null },
    interferences: [
      ({ witness, name }) =>
        witness.client.admin.deleteScramCredential({ user: name('u'), mechanism: 'SCRAM-SHA-512' }),
    ],
  },
  role: {
    area: 'kafka',
    read: async ({ witness, name }) => {
      const facts: Record<string, string> = {}
      const reader = witness.client.compactedTopicReader({
        topic: '_loupe-roles',
        isFollowing: false,
        onRecord: ({ key, value }) => {
          if (String(key) === name('r'))
            Reflect[value === null ? 'deleteProperty' : 'set'](facts, 'role', 'exists')
        },
      })
      await reader.catchUp().finally(() => reader.close())
      return facts
    },
    plan: planChange((name) => ({
      type: 'role',
      role: name('r'),
      definition: {
        permissions: { TOPIC: ['READ'] },
        bindings: [{ principal: `User:${name('u')}`, patterns: { TOPIC: [name('a')] } }],
      },
    })),
    effect: { role: 'exists', [`acl/a/${OPERATION.READ}`]: 'User:u' },
    interferences: [],
    hasUndo: true,
  },
  'groups.delete': {
    ...OF_GROUP,
    plan: async (testCase) => {
      const { partitions } = await testCase.app.groups.get(groupOf(testCase))
      return () => report(testCase.app.groups.delete({ ...groupOf(testCase), expectedOffsets: partitions }))
    },
    effect: { 'offset/': null },
    interferences: [commitOther, recreateTopic],
  },
  'topics.deleteRecords': {
    ...OF_TOPIC,
    plan: async ({ app, connectionId, name }) => {
      const { topicId } = await app.topics.get({ connectionId, name: name('a') })
      const input = {
        connectionId,
        name: name('a'),
        topicId,
        partitions: [{ partition: 0, beforeOffset: -1 }],
      }
      return () => report(app.topics.deleteRecords(input), ([result]) => result?.error)
    },
    effect: { 'topic/a/start': '5' },
  },
  'offsets.restore': {
    ...OF_GROUP,
    plan: async (testCase) => {
      const { app, name } = testCase
      await commit(testCase, { a: 5 })
      const { id: snapshotId } = await app.offsets.saveSnapshot({ ...groupOf(testCase), reason: 'Test' })
      await commit(testCase, { a: 3 })
      const expected = [{ topic: name('a'), partition: 0, committedOffset: 3 }]
      return () => report(app.offsets.restore({ ...groupOf(testCase), snapshotId, expected }), firstError)
    },
    effect: { 'offset/a/0': '5 m', 'offset/b/0': '2 m' },
  },
  'offsets.deleteTopicOffsets': {
    ...OF_GROUP,
    plan: async (testCase) => () =>
      report(
        testCase.app.offsets.deleteTopicOffsets({ ...groupOf(testCase), topic: testCase.name('a') }),
        firstError,
      ),
    effect: { 'offset/a/0': null },
    binding: 'never',
  },
  'offsets.applyWhenEmpty': {
    ...OF_GROUP,
    plan: async (testCase) => {
      const { offsets } = testCase.app
      const reset = async () => {
        await offsets.applyWhenEmpty({
          ...groupOf(testCase),
          ...EARLIEST,
          topics: [],
          moved: [],
          reason: 'Earliest',
        })
        for await (const { state, error, result } of offsets.waiting(groupOf(testCase)))
          if (state !== 'waiting') return result === null ? error : firstError(result)
        return 'The wait has ended.'
      }
      return () => report(reset(), (problem) => problem)
    },
    effect: { 'offset/a/0': '0', 'offset/b/0': '0' },
    interferences: [commitOther],
    binding: 'never',
  },
  'offsets.removeMember': {
    area: 'kafka',
    arrange: async ({ witness, name }) => {
      const { coordinators } = await witness.client.send(
        findCoordinator,
        { keyType: 0, coordinatorKeys: [name('g')] },
        { broker: 'any' },
      )
      const protocols = [{ name: 'any', metadata: Buffer.alloc(0) }]
      const timeouts = { sessionTimeoutMs: 300_000, rebalanceTimeoutMs: 300_000 }
      const request = {
        groupId: name('g'),
        memberId: '',
        groupInstanceId: 'm',
        protocolType: 'test',
        protocols,
        ...timeouts,
      }
      await witness.client.send(joinGroup, request, { broker: coordinators[0]?.nodeId ?? -1 })
    },
    plan: async (testCase) => {
      const memberId = (await testCase.app.groups.get(groupOf(testCase))).members[0]?.memberId ?? ''
      return () =>
        report(testCase.app.offsets.removeMember({ ...groupOf(testCase), memberId, instanceId: 'm' }))
    },
    effect: { 'member/m': null },
    interferences: [],
  },
  'transactions.abort': {
    area: 'kafka',
    arrange: async (testCase) => {
      await withTopics(testCase)
      const { witness, name } = testCase
      const producer = witness.client.transactionalProducer({
        transactionalId: name('t'),
        transactionTimeoutMs: 900_000,
      })
      await producer.init()
      await producer.begin()
      await producer.send({ topic: name('a'), partition: 0, key: null, value: Buffer.from('v') })
    },
    plan: async ({ app, connectionId, witness, name }) => {
      const partition = { topic: name('a'), partition: 0 }
      const [result] = await witness.client.admin.describeProducers([partition])
      const producerId = Number(result?.producers[0]?.producerId)
      return () => report(app.transactions.abort({ connectionId, ...partition, producerId }))
    },
    effect: { 'topic/a/transaction': null, 'topic/a/end': '7' },
    interferences: [],
  },
  'brokers.electPreferred': {
    area: 'kafka',
    plan:
      async ({ app, connectionId }) =>
      () =>
        report(app.brokers.electPreferred({ connectionId }), ({ failed }) => failed[0]?.error),
    effect: {},
    interferences: [],
  },
  'producing.send': {
    ...OF_RECORDS,
    plan:
      async ({ app, connectionId, name }) =>
      () =>
        report(
          app.producing.send({ connectionId, topic: name('a'), ...RECORD, headers: [], compression: 'none' }),
        ),
    effect: { 'topic/a/end': '6' },
  },
  'producing.sendBatch': {
    ...OF_RECORDS,
    plan:
      async ({ app, connectionId, name }) =>
      () => {
        const feed = {
          connectionId,
          topic: name('a'),
          feedId: randomUUID(),
          isLast: true,
          compression: 'none',
        } as const
        const records = [0, 1].map(() => ({ ...RECORD, headers: [] }))
        return report(app.producing.sendBatch({ ...feed, records }), ({ problem }) => problem?.message)
      },
    effect: { 'topic/a/end': '7' },
  },
  'recovery.sendBack': {
    ...OF_RECORDS,
    plan: async ({ app, connectionId, name }) => {
      const { topicId } = await app.topics.get({ connectionId, name: name('a') })
      const records = [{ partition: 0, offset: 1, targetTopic: name('b') }]
      const input = {
        connectionId,
        topic: name('a'),
        topicId,
        headerNames: null,
        records,
        keepsTimestamps: false,
      }
      return () => report(app.recovery.sendBack(input), ({ failures }) => failures[0]?.message)
    },
    effect: { 'topic/b/end': '6' },
    interferences: [recreateTopic],
  },
  'recovery.skipRecord': {
    ...OF_GROUP,
    plan: async (testCase) => {
      const { app, connectionId, name } = testCase
      const { topicId } = await app.topics.get({ connectionId, name: name('a') })
      const position = { topic: name('a'), topicId, partition: 0, offset: 3, expectedOffset: 3 }
      return () =>
        report(
          app.recovery.skipRecord({ ...groupOf(testCase), ...position, deadLetterTopic: null }),
          firstError,
        )
    },
    effect: { 'offset/a/0': '4' },
  },
}
