/** Tests previewing, staging and applying changes against a real cluster. */

import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ClusterChange } from '#contract/kafka/changes'
import { ConnectionId } from '#contract/values'
import { protectServices } from '../../engines/change/write-protection.ts'
import type { NewActivityEntry } from '../../engines/cluster/view/cluster-access.ts'
import { StagedChangesStore } from '../../store/staged-changes-store.ts'
import { createConnections, saveConnection } from '../../testing/connections-fixture.ts'
import { createChangesService } from './changes-service.ts'

const dataDirectory = createTemporaryFolder()
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let connections: ReturnType<typeof createConnections>
let unprotectedConnectionId: ConnectionId
const activityEntries: NewActivityEntry[] = []

const createService = () =>
  protectServices(connections, {
    changes: createChangesService(connections, {
      plans: new StagedChangesStore(dataDirectory, silentLogger),
      clock: systemRuntime.clock,
    }),
  }).changes

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  connections = createConnections(dataDirectory, (entry) => activityEntries.push(entry))
  unprotectedConnectionId = await saveConnection(connections, cluster.bootstrap, 'open')
})
beforeEach(() => void activityEntries.splice(0))
afterAll(async () => {
  await connections.dispose()
  await cluster.stop()
})

async function createTopic(name: string): Promise<string> {
  await connections
    .client(unprotectedConnectionId)
    .admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
  return name
}

const retentionChangeFor = (topic: string, value: string | null): ClusterChange => ({
  type: 'topicConfig',
  topic,
  config: 'retention.ms',
  value,
})

async function readStagedChanges(connectionId: ConnectionId): Promise<readonly ClusterChange[]> {
  for await (const plan of createService().plan({ connectionId }, context())) return plan
  return []
}

describe('changes', () => {
  it('fail with an explanation if they set a config of a deleted topic', async () => {
    const changes = [{ change: retentionChangeFor('deleted', null) }]
    const [result] = await createService().apply(
      { connectionId: unprotectedConnectionId, changes },
      context(),
    )
    expect(result).toMatchObject({
      state: 'failed',
      error: expect.stringMatching(/^Topic deleted .*not exist/),
    })
  })

  it('are previewed with the current value, the consequence and the CLI command', async () => {
    const topic = await createTopic('described')
    const changes: ClusterChange[] = [
      retentionChangeFor(topic, '60000'),
      { type: 'addPartitions', topic, partitionCount: 3 },
      { type: 'deleteTopic', topic },
      retentionChangeFor(await createTopic('mistyped'), 'soon'),
      { type: 'addPartitions', topic: 'missing', partitionCount: 3 },
    ]
    const previews = await createService().preview(
      { connectionId: unprotectedConnectionId, changes },
      context(),
    )
    expect(previews).toMatchObject([
      { property: 'retention.ms', before: '604800000', after: '60000', isPermanent: true, problem: null },
      { before: '1', after: '3', problem: null },
      { before: '0', after: null, problem: null },
      { problem: expect.stringContaining('retention.ms') },
      { problem: 'Topic missing does not exist.' },
    ])
    expect(previews[0]?.command).toBe(
      `kafka-configs.sh --bootstrap-server ${cluster.bootstrap} --alter --entity-type topics --entity-name described --add-config retention.ms=60000`,
    )
  })

  it('are applied, logged and undone', async () => {
    const topic = await createTopic('undone')
    const service = createService()
    const apply = (change: ClusterChange, expectedBefore?: string) =>
      service.apply(
        { connectionId: unprotectedConnectionId, changes: [{ change, expectedBefore }] },
        context(),
      )
    const [result] = await apply(retentionChangeFor(topic, '60000'))
    expect(result).toMatchObject({ state: 'done', error: null, undo: retentionChangeFor(topic, null) })
    expect(activityEntries).toMatchObject([
      { action: 'Change config', before: 'retention.ms=604800000', after: 'retention.ms=60000', error: null },
    ])
    const outdated = retentionChangeFor(topic, '70000')
    await expect
      .poll(() => service.preview({ connectionId: unprotectedConnectionId, changes: [outdated] }, context()))
      .toMatchObject([{ before: '60000' }])
    expect(await apply(outdated, '604800000')).toMatchObject([
      { state: 'failed', isOutdated: true, error: expect.stringContaining('60000') },
    ])
    const [undoResult] = await apply(retentionChangeFor(topic, null))
    expect(undoResult).toMatchObject({ state: 'done', undo: retentionChangeFor(topic, '60000') })
  })

  it('that delete a topic run last, and only if all other changes have succeeded', async () => {
    const topicToDelete = await createTopic('kept')
    const service = createService()
    const changes = (value: string) => [
      { change: { type: 'deleteTopic', topic: topicToDelete } as const },
      { change: retentionChangeFor('undone', value) },
    ]
    const failedResults = await service.apply(
      { connectionId: unprotectedConnectionId, changes: changes('soon') },
      context(),
    )
    expect(failedResults.map(({ state }) => state)).toEqual(['skipped', 'failed'])
    const successfulResults = await service.apply(
      { connectionId: unprotectedConnectionId, changes: changes('80000') },
      context(),
    )
    expect(successfulResults.map(({ state }) => state)).toEqual(['done', 'done'])
    expect(activityEntries.map(({ action }) => action)).toEqual([
      'Change config',
      'Change config',
      'Delete topic',
    ])
  })
})

it('a request without an answer does not get the credit for its repetition', async () => {
  const connectionId = unprotectedConnectionId
  const change = retentionChangeFor(await createTopic('repeated'), '999999999')
  const { clock } = systemRuntime
  const doubt = {
    request: { kind: 'change', identity: {}, change, before: {} },
    reason: 'Loupe has crashed.',
    isLate: true,
  } as const
  const fields = { action: 'Change config', objectName: 'repeated', before: null, after: null, command: null }
  const entry = {
    ...fields,
    connectionId,
    key: 'unsent',
    timeMs: clock.nowMs(),
    error: '',
    undo: change,
    doubt,
  }
  const findDecision = () => activityEntries.find(({ key }) => key === entry.key)
  const service = createChangesService(connections, {
    plans: new StagedChangesStore(dataDirectory, silentLogger),
    clock,
    log: {
      listUnsettled: async () => (findDecision() ? [] : [entry]),
      onUnsettled: () => () => {},
      flush: async () => {},
    },
  })
  await service.settle({ connectionId }, context())
  expect(findDecision()).toBeUndefined()
  expect(await service.apply({ connectionId, changes: [{ change }] }, context())).toMatchObject([
    { state: 'done' },
  ])
  await service.settle({ connectionId }, context())
  expect(findDecision()).toMatchObject({ error: expect.stringContaining('is unknown'), undo: null })
})

describe('the list of staged changes', () => {
  it('survives a restart, keeps one change per target, and drops changes once they are applied', async () => {
    const topic = await createTopic('staged')
    const retentionChange = retentionChangeFor(topic, '60000')
    const addPartitionsChange: ClusterChange = { type: 'addPartitions', topic, partitionCount: 2 }
    await createService().stage(
      { connectionId: unprotectedConnectionId, changes: [retentionChange, addPartitionsChange] },
      context(),
    )
    await createService().stage(
      { connectionId: unprotectedConnectionId, changes: [retentionChangeFor(topic, '70000')] },
      context(),
    )
    await expect(readStagedChanges(unprotectedConnectionId)).resolves.toEqual([
      retentionChangeFor(topic, '70000'),
      addPartitionsChange,
    ])
    await createService().apply(
      { connectionId: unprotectedConnectionId, changes: [{ change: addPartitionsChange }] },
      context(),
    )
    await expect(readStagedChanges(unprotectedConnectionId)).resolves.toEqual([
      retentionChangeFor(topic, '70000'),
    ])
    await createService().unstage(
      { connectionId: unprotectedConnectionId, targets: [`topicConfig/${topic}/retention.ms`] },
      context(),
    )
    await expect(readStagedChanges(unprotectedConnectionId)).resolves.toEqual([])
  })
})

describe('write protection', () => {
  it.each([
    ['readOnly', 'guarded', 'read-only'],
    ['ask', undefined, 'confirmation-required'],
    ['typed', 'another name', 'confirmation-required'],
  ] as const)(
    'rejects `apply` if the connection is read-only or the confirmation is missing or wrong: %s',
    async (mode, confirmation, code) => {
      const connectionId = await saveConnection(connections, cluster.bootstrap, mode)
      const changes = [{ change: { type: 'deleteTopic', topic: 'guarded' } as const }]
      await expect(
        createService().apply({ connectionId, changes, confirmation }, context()),
      ).rejects.toMatchObject({ code })
      expect(activityEntries).toEqual([])
    },
  )

  it('requires the topic name to confirm a deletion, and the connection name to confirm changes to several objects', async () => {
    const profiles = await connections.service.list({}, context())
    const connectionId = ConnectionId.parse(profiles.find(({ guard }) => guard === 'typed')?.id)
    const topic = await createTopic('typed')
    const apply = (changes: readonly ClusterChange[], confirmation: string) =>
      createService().apply(
        { connectionId, changes: changes.map((change) => ({ change })), confirmation },
        context(),
      )
    const changesToTwoTopics = [retentionChangeFor(topic, '60000'), retentionChangeFor('staged', '60000')]
    await expect(apply(changesToTwoTopics, topic)).rejects.toMatchObject({ code: 'confirmation-required' })
    await expect(apply(changesToTwoTopics, 'cluster typed')).resolves.toMatchObject([
      { state: 'done' },
      { state: 'done' },
    ])
    await expect(apply([{ type: 'deleteTopic', topic }], topic)).resolves.toMatchObject([{ state: 'done' }])
  })
})

describe('a deletion of records', () => {
  const deletion = (topic: string, more = {}): ClusterChange => ({
    type: 'deleteRecords',
    topic,
    partition: null,
    beforeOffset: null,
    ...more,
  })
  const client = () => connections.client(unprotectedConnectionId)
  async function fill(topic: string, configs = new Map<string, string>()): Promise<void> {
    await client().admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1, configs }])
    const producer = client().producer()
    const key = Buffer.from('k')
    await Promise.all(
      [0, 0, 0, 1, 1].map((partition) => producer.send({ topic, partition, key, value: key })),
    )
    await producer.close()
  }
  async function readStarts(topic: string): Promise<number[]> {
    const queries = [0, 1].map((partition) => ({ topic, partition, timestampMs: -2 }))
    return (await client().admin.listOffsets(queries)).map(({ offset }) => offset)
  }
  const apply = (changes: ClusterChange[], more = {}) =>
    createService().apply(
      { connectionId: unprotectedConnectionId, changes: changes.map((change) => ({ change })), ...more },
      context(),
    )

  it('deletes what its preview has counted, and obeys the write protection', async () => {
    await Promise.all([fill('first'), fill('second')])
    const changes = [
      deletion('first', { partition: 0, beforeOffset: 2 }),
      deletion('first', { partition: 1 }),
      deletion('second'),
    ]
    const previews = await createService().preview(
      { connectionId: unprotectedConnectionId, changes },
      context(),
    )
    expect(previews.map(({ before, destroysData }) => [before, destroysData])).toEqual([
      ['2', true],
      ['2', true],
      ['5', true],
    ])
    for (const [guard, code] of [
      ['readOnly', 'read-only'],
      ['typed', 'confirmation-required'],
    ] as const) {
      const saved = (await connections.service.list({}, context())).find((each) => each.guard === guard)
      const connectionId = ConnectionId.parse(
        saved?.id ?? (await saveConnection(connections, cluster.bootstrap, guard)),
      )
      await expect(apply(changes, { connectionId })).rejects.toMatchObject({ code })
    }
    expect(await readStarts('second')).toEqual([0, 0])
    await apply(changes.slice(0, 1))
    expect(await readStarts('first')).toEqual([2, 0])
    expect((await apply(changes)).map(({ state }) => state)).toEqual(['done', 'done', 'done'])
    expect([await readStarts('first'), await readStarts('second')]).toEqual([
      [2, 2],
      [3, 2],
    ])
  })

  it('names what it cannot delete, and deletes nothing there', async () => {
    await Promise.all([fill('kept'), fill('compacted', new Map([['cleanup.policy', 'compact']]))])
    const results = await apply([
      deletion('kept', { topicId: 'earlier' }),
      deletion('kept', { partition: 2 }),
      deletion('kept', { beforeOffset: 3 }),
      deletion('compacted'),
      deletion('absent'),
    ])
    expect(results.map(({ error }) => error)).toEqual([
      expect.stringContaining('its id was earlier'),
      'Topic kept has no partition 2.',
      'kept-1 ends at offset 2.',
      expect.stringContaining('cleanup.policy'),
      'Topic absent does not exist.',
    ])
    expect(await readStarts('kept')).toEqual([0, 0])
    await apply([
      deletion('compacted'),
      { type: 'topicConfig', topic: 'compacted', config: 'cleanup.policy', value: 'delete' },
    ])
    expect(await readStarts('compacted')).toEqual([3, 2])
  })
})
