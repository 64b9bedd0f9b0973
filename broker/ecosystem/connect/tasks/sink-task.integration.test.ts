/** Generated rebalances and slow writes hit a sink. Its file must get every record, without a restart. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import {
  type ConnectFixture,
  openConnectFixture,
  SOON,
  STRING_CONVERTERS,
} from '../testing/connect-fixture.ts'

const MAX_POLL_INTERVAL_MS = 1_000
const STEP_COUNT = 6
/** The first write of a value that starts with `slow` outlasts the poll interval. With `keeps`, the sink writes only when it flushes. */
const SLOW_SINK = `import fs from 'node:fs'
export default { name: 'test.Slow', type: 'sink', config: [{ name: 'file', doc: '' }, { name: 'keeps', doc: '' }],
  open(settings) {
    const file = settings.text('file')
    let kept = []
    const write = async (records) => {
      for (const { value: { value } } of records) {
        const isSlow = value.startsWith('slow') && !fs.readFileSync(file, 'utf8').includes(value + '\\n')
        fs.appendFileSync(file, value + '\\n')
        if (isSlow) await new Promise((resolve) => setTimeout(resolve, ${MAX_POLL_INTERVAL_MS * 2}))
      }
    }
    return {
      put: (records) => settings.text('keeps') === 'true' ? void kept.push(...records) : write(records),
      flush: () => write(kept.splice(0)),
      discard: () => { kept = [] },
    }
  } }`

let connect: ConnectFixture
beforeAll(async () => {
  connect = await openConnectFixture()
  fs.mkdirSync(path.join(connect.folder, 'plugins'))
  fs.writeFileSync(path.join(connect.folder, 'plugins/Slow.mjs'), SLOW_SINK)
})
afterAll(() => connect.close())

it.concurrent.for(listSeeds(2))(
  'loses no record in the run of seed %i',
  { timeout: SOON.timeout * 4 },
  async (seed, { expect }) => {
    const random = new SeededRandom(seed)
    const name = `slow-${seed}`
    const file = path.join(connect.folder, name)
    fs.writeFileSync(file, '')
    await connect.client.admin.createTopics([{ name, partitionCount: 3, replicationFactor: 1 }])
    await connect.put(name, {
      ...STRING_CONVERTERS,
      'connector.class': 'test.Slow',
      topics: name,
      file,
      keeps: String(seed % 2 === 0),
      'tasks.max': String(1 + random.below(2)),
      'consumer.override.max.poll.interval.ms': String(MAX_POLL_INTERVAL_MS),
      'consumer.override.heartbeat.interval.ms': '100',
    })
    const readLines = () => new Set(fs.readFileSync(file, 'utf8').split('\n').slice(0, -1))
    const readStates = async () =>
      (await connect.call(`GET /connectors/${name}/status`)).body.tasks.map(
        ({ state, trace }: Record<string, string>) => trace ?? state,
      )
    const producer = connect.client.producer()
    const sent = new Set<string>()
    const send = async (value: string) => {
      sent.add(value)
      await producer.send({ topic: name, partition: random.below(3), key: null, value: Buffer.from(value) })
    }
    /** Another member takes partitions, commits nothing, and leaves. */
    const rebalance = async () => {
      const visitor = connect.client.consumer({ groupId: `connect-${name}`, autoCommitIntervalMs: null })
      let hasJoined = false
      await visitor.subscribe([name], { onAssigned: () => void (hasJoined = true) })
      while (!hasJoined) await visitor.poll({ maxWaitMs: 100 })
      await visitor.close()
    }
    for (let step = 0; step < STEP_COUNT; step += 1) {
      for (let index = random.below(5); index >= 0; index -= 1) await send(`${step}.${index}`)
      if (step % 3 === 1 || random.below(4) === 0) await send(`slow ${step}`)
      await send(`${step}.last`)
      if (step % 3 === 2 || random.below(3) === 0) await rebalance()
      await expect
        .poll(async () => [readLines(), new Set(await readStates())], SOON)
        .toEqual([sent, new Set(['RUNNING'])])
    }
    const readCommittedCount = async () => {
      const [group] = await connect.client.admin.listGroupOffsets([`connect-${name}`])
      return group?.partitions.reduce((sum, { offset }) => sum + Number(offset), 0)
    }
    await expect.poll(readCommittedCount, SOON).toBe(sent.size)
    expect(new Set(await readStates())).toEqual(new Set(['RUNNING']))
  },
)
