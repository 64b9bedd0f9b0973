import { beforeEach, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import {
  type StreamsGroupHeartbeatRequestInput as Request,
  streamsGroupHeartbeat,
} from '../../../protocol/generated/streams-group-heartbeat.ts'
import { caseCount, listSeeds } from '../../../testing/case-counts.ts'
import { GroupFixture, responseErrorName } from '../../../testing/group-fixture.ts'
import { internalTopic, STREAMS_JOIN, topologyOf } from '../../../testing/streams-topology.ts'
import { streamsGroupHeartbeatHandler } from '../../handlers/88-streams-group-heartbeat.ts'
import type { TaskList } from './tasks.ts'
import { STATUS } from './topology.ts'

const ALL_TASKS = ['0_0', '0_1', '0_2', '1_0', '1_1', '1_2']
let fixture: GroupFixture

async function use(next: GroupFixture) {
  fixture = next
  fixture.putTopic('shop-key-repartition', 3)
  fixture.putTopic('shop-counts-changelog', 3)
  fixture.perGroupSettings = { ...fixture.perGroupSettings, streamsStandbyCount: 1 }
  await fixture.advance(0)
}
beforeEach(() => use(new GroupFixture()))

const send = (request: Partial<Request>) =>
  fixture.call(streamsGroupHeartbeatHandler, streamsGroupHeartbeat, {
    version: 1,
    request: { ...STREAMS_JOIN, ...(request.memberEpoch && { topology: null }), ...request },
  })
const namesOf = (lists: readonly TaskList[]) =>
  lists.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  )
const describeGroup = () => fixture.coordinator.shardOf('shop').streamsRequests.describe('shop')

/** A stream thread, which runs what the last response that reached it says. Like Java's, it reports only changes. */
class Thread {
  memberEpoch = 0
  activeTasks: readonly TaskList[] = []
  standbyTasks: readonly TaskList[] = []
  readonly identity: Partial<Request>
  #lastReport = ''

  constructor(memberId: string, identity: Partial<Request> = {}) {
    this.identity = { memberId, processId: memberId, ...identity }
  }

  async beat(isResponseLost = false) {
    const { memberEpoch, activeTasks, standbyTasks } = this
    const report = JSON.stringify([activeTasks, standbyTasks])
    const tasks =
      report === this.#lastReport
        ? { activeTasks: null, standbyTasks: null, warmupTasks: null }
        : { activeTasks, standbyTasks }
    const response = await send({ ...this.identity, memberEpoch, ...tasks })
    const isFenced = response.errorCode !== 0
    if (isFenced) expect(responseErrorName(response)).toBe('FENCED_MEMBER_EPOCH')
    this.#lastReport = isResponseLost || isFenced ? '' : report
    if (isResponseLost) return response
    this.memberEpoch = response.memberEpoch
    this.activeTasks = isFenced ? [] : (response.activeTasks ?? activeTasks)
    this.standbyTasks = isFenced ? [] : (response.standbyTasks ?? standbyTasks)
    return response
  }
}

async function settle(...threads: Thread[]) {
  for (let round = 0; round < 5; round += 1) for (const thread of threads) await thread.beat()
}

it('sends tasks only if they are news, and refuses a report of a task that does not exist', async () => {
  const thread = new Thread('a')
  await settle(thread)
  const report = (activeTasks: readonly TaskList[]) =>
    send({ ...thread.identity, memberEpoch: thread.memberEpoch, activeTasks })
  expect(await report(thread.activeTasks)).toMatchObject({ errorCode: 0, activeTasks: null })
  expect(await report([])).toMatchObject({ errorCode: 0, activeTasks: thread.activeTasks })
  for (const list of [
    { subtopologyId: '9', partitions: [0] },
    { subtopologyId: '0', partitions: [3] },
  ])
    expect(responseErrorName(await report([list]))).toBe('INVALID_REQUEST')
  await send({ ...thread.identity, memberEpoch: -1 })
  expect(describeGroup()).toMatchObject({ groupState: 'Empty', assignmentEpoch: describeGroup().groupEpoch })
})

it.each(listSeeds(caseCount(20)))(
  'never runs a task twice, and ends balanced, with lost responses and restarts (seed %i)',
  async (seed) => {
    const random = new SeededRandom(seed)
    const roll = (count: number) => Math.floor(random.next() * count)
    const threads = [new Thread('first')]
    await settle(...threads)
    for (let step = 0; step < 150; step += 1) {
      const [action, index] = [roll(30), roll(threads.length)]
      if (action < 3) threads.push(new Thread(`m${step}`, { processId: `p${roll(3)}` }))
      else if (action < 6 && threads.length > 1)
        await send({ ...threads.splice(index, 1)[0]?.identity, memberEpoch: -1 })
      else if (action === 6) {
        const before = describeGroup()
        await use(await fixture.restart())
        expect(describeGroup()).toEqual(before)
      } else await threads[index]?.beat(roll(5) === 0)
      const claims = threads.flatMap(({ activeTasks, standbyTasks, identity }) => [
        ...namesOf(activeTasks),
        ...namesOf([...activeTasks, ...standbyTasks]).map((task) => `${task} in ${identity.processId}`),
      ])
      expect(claims).toEqual([...new Set(claims)])
    }
    await settle(...threads)
    const active = threads.map(({ activeTasks }) => namesOf(activeTasks))
    const counts = active.map(({ length }) => length)
    const processCount = new Set(threads.map(({ identity }) => identity.processId)).size
    expect([fixture.state(), active.flat().sort()]).toEqual(['Stable', ALL_TASKS])
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1)
    expect(threads.flatMap(({ standbyTasks }) => namesOf(standbyTasks)).sort()).toEqual(
      processCount > 1 ? ALL_TASKS.slice(3) : [],
    )
    const recordCount = fixture.storedRecords().length
    await settle(...threads)
    expect(fixture.storedRecords()).toHaveLength(recordCount)
  },
)

it('accepts a commit with an older epoch only for a task that the member has kept', async () => {
  const [a, b] = [new Thread('a'), new Thread('b')]
  await settle(a)
  const generationId = a.memberEpoch
  await settle(a, b)
  expect(namesOf(a.activeTasks)).toEqual(['0_0', '0_1', '1_0'])
  await send({ memberId: 'b', memberEpoch: -1 })
  await settle(a)
  const commits = [0, 2].map((partition) =>
    fixture.commit({ memberId: 'a', generationId, partition, supportsGroupErrorCodes: true }),
  )
  commits.push(fixture.commit({}))
  const metadata = 'x'.repeat(4_097)
  const tooLarge = fixture.commit({
    memberId: 'a',
    generationId,
    partition: 2,
    metadata,
    supportsGroupErrorCodes: true,
  })
  await fixture.settle()
  expect(commits.map(({ error }) => error)).toEqual([null, 'STALE_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID'])
  expect(tooLarge.value).toEqual(['OFFSET_METADATA_TOO_LARGE'])
})

it('removes a member that does not revoke, and one that is silent after a restart', async () => {
  const [a, b] = [new Thread('a'), new Thread('b')]
  await settle(a)
  for (let count = 0; count < 2; count += 1) {
    await b.beat()
    await a.beat(true)
    await fixture.advance(15_000)
  }
  await settle(b)
  expect(namesOf(b.activeTasks)).toEqual(ALL_TASKS)
  await use(await fixture.restart())
  await fixture.advance(45_000)
  expect(fixture.state()).toBe('Empty')
  await fixture.coordinator.deleteGroup('shop')
  expect((await fixture.restart()).state()).toBe('unknown')
})

it('keeps the tasks of a static member for its successor', async () => {
  const [a, b, successor] = [
    new Thread('a', { instanceId: 'i' }),
    new Thread('b'),
    new Thread('c', { instanceId: 'i' }),
  ]
  await settle(a, b)
  expect(responseErrorName(await send(successor.identity))).toBe('UNRELEASED_INSTANCE_ID')
  await send({ ...a.identity, memberEpoch: -2 })
  await settle(b)
  expect((await successor.beat()).activeTasks).toEqual(a.activeTasks)
  expect(responseErrorName(await send({ ...a.identity, memberEpoch: a.memberEpoch }))).toBe(
    'FENCED_INSTANCE_ID',
  )
})

it('waits for more members, passes on a shutdown, and takes all tasks away while a source is missing', async () => {
  fixture.perGroupSettings = { ...fixture.perGroupSettings, streamsInitialDelayMs: 3_000 }
  const a = new Thread('a')
  expect(await a.beat()).toMatchObject({
    activeTasks: [],
    status: [{ statusCode: STATUS.assignmentDelayed }],
  })
  await fixture.advance(3_000)
  await settle(a)
  fixture.removeTopic('clicks')
  await send({ memberId: 'b', shutdownApplication: true })
  expect(await a.beat()).toMatchObject({
    activeTasks: [],
    status: [{ statusCode: STATUS.missingSourceTopics }, { statusCode: STATUS.shutdown }],
  })
  expect(fixture.state()).toBe('NotReady')
})

it('changes the protocol only of an empty group, and keeps its offsets', async () => {
  fixture.commit({ offset: 7 })
  const { a, b } = await fixture.createStableGroupOfTwo()
  expect(responseErrorName(await send({}))).toBe('GROUP_ID_NOT_FOUND')
  fixture.leave([{ memberId: a }, { memberId: b }])
  await fixture.advance(60_000)
  expect(responseErrorName(await send({}))).toBe('NONE')
  await use(await fixture.restart())
  const refused = fixture.join()
  await send({ memberEpoch: -1 })
  await fixture.createStableGroupOfTwo()
  expect(responseErrorName(refused.value)).toBe('INCONSISTENT_GROUP_PROTOCOL')
  expect(fixture.coordinator.listGroups()).toMatchObject([{ groupType: 'classic', groupState: 'Stable' }])
  expect(await fixture.committedOffset()).toBe(7)
})

it.each<[string, Partial<Request>]>([
  ['INVALID_REQUEST', { memberId: '' }],
  ['INVALID_REQUEST', { topology: null }],
  ['INVALID_REQUEST', { standbyTasks: null }],
  ['INVALID_REQUEST', { topology: topologyOf({ sourceTopics: ['orders'] }) }],
  ['STREAMS_INVALID_TOPOLOGY', { topology: topologyOf({ sourceTopics: ['__consumer_offsets'] }) }],
  [
    'STREAMS_INVALID_TOPOLOGY',
    {
      groupId: 'loop',
      topology: topologyOf({ repartitionSourceTopics: [internalTopic('r')], repartitionSinkTopics: ['r'] }),
    },
  ],
  ['FENCED_MEMBER_EPOCH', { memberEpoch: 9 }],
  ['UNKNOWN_MEMBER_ID', { memberId: 'x', memberEpoch: 2 }],
  ['GROUP_ID_NOT_FOUND', { groupId: 'x', memberEpoch: 2 }],
])('answers %s and stores nothing (%#)', async (errorName, request) => {
  await send({})
  const records = fixture.storedRecords()
  expect(responseErrorName(await send(request))).toBe(errorName)
  expect(fixture.storedRecords()).toEqual(records)
})
