import { afterEach, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords } from '../../protocol/record-batch-records.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { ACK, initializeShareState, ShareMember } from '../../testing/share-fixture.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'

const RECORD_COUNT = 24
const REJECT_FIRST = [{ first: 0, last: 0, types: [ACK.reject] }]
let cluster: ClusterFixture

afterEach(async () => {
  await cluster.stop()
  expect(cluster.fatalErrors).toEqual([])
})

/** Broker 2 has only the dead letter topic. */
async function startMember({ isEnabled = true, lockMs = 60_000 } = {}) {
  cluster = await ClusterFixture.start({
    brokers: 2,
    configs: { 'group.share.min.record.lock.duration.ms': '1000' },
  })
  const settings = {
    'errors.deadletterqueue.topic.name': 'dlq.work',
    'errors.deadletterqueue.copy.record.enable': 'true',
    'share.delivery.count.limit': '2',
    'share.record.lock.duration.ms': String(lockMs),
  }
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value, configOperation: 0 }))
  await cluster.call(
    incrementalAlterConfigs,
    { resources: [{ resourceType: 32, resourceName: 'g', configs }], validateOnly: false },
    { version: 1 },
  )
  await cluster.topic('__share_group_state', { assignment: [1] })
  await cluster.topic('dlq.work', {
    assignment: [2],
    configs: { 'errors.deadletterqueue.group.enable': String(isEnabled), 'max.message.bytes': '700' },
  })
  const key = { groupId: 'g', topicId: await cluster.topic('work', { assignment: [1] }) }
  await initializeShareState(cluster, key)
  const records = Array.from({ length: RECORD_COUNT }, (_, offset) => ({
    timestampMs: Date.now(),
    key: null,
    value: Buffer.from(`v${offset}`),
  }))
  while (records.length > 0) await cluster.produce('work', { records: records.splice(0, 7) })
  const member = await ShareMember.join(cluster, { ...key, memberId: 'a' })
  expect(await member.acquire({ maxWaitMs: WAIT_TIMEOUT_MS })).toEqual([[0, RECORD_COUNT - 1, 1]])
  return member
}

/** Returns `VALUE OFFSET DELIVERIES` for each dead letter. */
async function readLetters(): Promise<string[]> {
  const bytes = (await cluster.fetch('dlq.work', 0, { broker: 2 })).records ?? Buffer.alloc(0)
  return splitBatches(bytes, 'strict')
    .flatMap((batch) => decodeRecords(bytes, batch))
    .map(({ value, headers }) => [value, headers[2]?.value, headers[4]?.value].join(' '))
}

it.each(listSeeds(caseCount(4)))(
  'writes each rejected or exhausted record once, and no other (seed %i)',
  async (seed) => {
    const random = new SeededRandom(seed)
    const member = await startMember()
    const expected: string[] = []
    for (let ranges = [[0, RECORD_COUNT - 1, 1]]; ranges.length > 0; ranges = await member.acquire()) {
      const acks = ranges.map(([first = 0, last = 0, deliveryCount]) => {
        const types = Array.from({ length: last - first + 1 }, () => Math.floor(random.next() * 4))
        for (const [index, type] of types.entries())
          if (type === ACK.reject || (type === ACK.release && deliveryCount === 2))
            expected.push(`v${first + index} ${first + index} ${deliveryCount}`)
        return { first, last, types }
      })
      expect(await member.acknowledge(acks)).toBe(0)
    }
    expect(await readLetters()).toEqual(expected)
  },
)

it.each(['expires', 'is lost with its connection'])('writes a record whose last lock %s', async (end) => {
  const member = await startMember({ lockMs: 1_000 })
  await member.acquire({ maxWaitMs: WAIT_TIMEOUT_MS })
  if (end !== 'expires') member.disconnect()
  await cluster.until(async () => (await readLetters()).length >= RECORD_COUNT)
  expect(await readLetters()).toEqual(
    Array.from({ length: RECORD_COUNT }, (_, offset) => `v${offset} ${offset} 2`),
  )
})

it('archives nothing while the dead letter topic is down', async () => {
  const member = await startMember()
  cluster.isolate(2)
  expect(errorNameOf(await member.acknowledge(REJECT_FIRST))).toBe('COORDINATOR_NOT_AVAILABLE')
  cluster.reconnect(2)
  await cluster.until(async () => (await member.acknowledge(REJECT_FIRST)) === 0)
  expect(await readLetters()).toEqual(['v0 0 1'])
})

it('does not write to a topic that has not allowed it, and logs that', async () => {
  const member = await startMember({ isEnabled: false })
  expect(await member.acknowledge(REJECT_FIRST)).toBe(0)
  expect(await readLetters()).toEqual([])
  expect(JSON.stringify(cluster.logs)).toContain('dropped dead letters')
})
