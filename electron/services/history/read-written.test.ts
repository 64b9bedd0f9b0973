import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { HOUR_MS, MINUTE_MS } from '#broker/base/units'
import { KafkaError } from '#broker/protocol'
import { readWritten } from './read-written.ts'

const START_MS = 1_000 * HOUR_MS + 20 * MINUTE_MS

interface FakeLog {
  timesMs: number[]
  startOffset: number
  isOffline?: boolean
}

/** One broker that answers ListOffsets as Kafka does. */
function createCluster(topics: Record<string, FakeLog[]>) {
  const cluster = {
    requestCount: 0,
    link: {},
    metadata: async () => ({
      brokers: [{ brokerId: 1 }],
      topics: new Map(
        Object.entries(topics).map(([name, logs]) => [
          name,
          {
            name,
            error: null,
            partitions: logs.map((_, partition) => ({ partition, leaderId: 1, error: null })),
          },
        ]),
      ),
    }),
    admin: {
      listOffsets: async (queries: { topic: string; partition: number; timestampMs: number }[]) => {
        cluster.requestCount += 1
        expect(new Set(queries.map(({ topic, partition }) => `${topic} ${partition}`)).size).toBe(
          queries.length,
        )
        return queries.map(({ topic, partition, timestampMs }) => {
          const { timesMs = [], startOffset = 0, isOffline } = topics[topic]?.[partition] ?? {}
          const wantedMs = timestampMs === -3 ? Math.max(...timesMs) : timestampMs
          const found = timesMs.findIndex((timeMs, offset) => offset >= startOffset && timeMs >= wantedMs)
          return {
            topic,
            partition,
            offset: timestampMs === -2 ? startOffset : timestampMs === -1 ? timesMs.length : found,
            timestampMs: timestampMs < 0 ? -1 : (timesMs[found] ?? -1),
            error: isOffline ? new KafkaError('LEADER_NOT_AVAILABLE') : null,
          }
        })
      },
    },
  }
  const read = async (nowMs: number, { names = Object.keys(topics), isPoll = false } = {}) => {
    cluster.requestCount = 0
    const options = { nowMs, signal: new AbortController().signal }
    // The cast is safe, because only these fields are used.
    return { ...(await readWritten(cluster as never, { topics: names, isPoll }, options)), ...cluster }
  }
  return read
}

const steadyLog = (): FakeLog => ({
  timesMs: Array.from({ length: 100 }, (_, index) => START_MS - (99 - index) * 20 * MINUTE_MS),
  startOffset: 0,
})

it('marks a peak that comes from timestamps out of order, and no real one', async () => {
  const random = new SeededRandom(1)
  const steadyMs = Array.from({ length: 8_000 }, (_, index) => START_MS - (8_000 - index) * 10_000)
  const disturb = (timeMs: number) => Math.min(START_MS, timeMs + (random.below(12) - 6) * HOUR_MS)
  const read = createCluster({
    disordered: [
      { timesMs: steadyMs.map((timeMs) => (random.below(10) ? timeMs : disturb(timeMs))), startOffset: 0 },
    ],
    burst: [{ timesMs: [...steadyMs, ...steadyMs.map((_, index) => START_MS + index)], startOffset: 0 }],
  })
  for (const nowMs of [START_MS + MINUTE_MS, START_MS + 2 * MINUTE_MS])
    expect((await read(nowMs)).topics.map(({ isDisordered }) => isDisordered)).toEqual([true, undefined])
})

it.each(Array.from({ length: 40 }, (_, seed) => seed))(
  'counts the records of each hour, or marks the hour, while logs grow and are deleted: seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const draw = (count: number) => random.below(count)
    const createLogs = () =>
      Array.from({ length: 1 + draw(4) }, (): FakeLog => ({ timesMs: [], startOffset: 0 }))
    const topics = { a: createLogs(), b: createLogs() }
    const read = createCluster(topics)
    let nowMs = START_MS
    for (let step = 0; step < 30; step += 1) {
      const pauseMs = [MINUTE_MS, HOUR_MS, 7 * HOUR_MS][draw(3)] ?? 0
      for (const log of [...topics.a, ...topics.b]) {
        const delaysMs = Array.from({ length: draw(2) * draw(9) }, () => draw(pauseMs))
        log.timesMs.push(...delaysMs.sort((a, b) => a - b).map((delayMs) => nowMs + delayMs))
        if (draw(20) === 0) log.startOffset += draw(log.timesMs.length - log.startOffset + 1)
      }
      nowMs += pauseMs
      if (draw(2) === 0) continue
      const written = await read(nowMs)
      for (const [index, logs] of [topics.a, topics.b].entries()) {
        const { counts = [], partialBarCount = 0 } = written.topics[index] ?? {}
        const bars = logs.flatMap(({ timesMs }) =>
          timesMs.map((timeMs) => Math.floor((timeMs - written.fromMs) / HOUR_MS)),
        )
        const truth = Array.from({ length: 25 }, (_, bar) => bars.filter((each) => each === bar).length)
        expect(counts.slice(partialBarCount)).toEqual(truth.slice(partialBarCount))
        expect(counts.filter((count, bar) => count > (truth[bar] ?? 0))).toEqual([])
        if (logs.every(({ startOffset }) => startOffset === 0)) expect(partialBarCount).toBe(0)
      }
    }
  },
)

it('shares its requests among all topics, and does not ask again for a past hour', async () => {
  const read = createCluster({ a: [steadyLog(), steadyLog()], b: [steadyLog()] })
  expect((await read(START_MS)).requestCount).toBe(27)
  expect((await read(START_MS + MINUTE_MS)).requestCount).toBe(2)
  expect((await read(START_MS + HOUR_MS)).requestCount).toBe(3)
})

it('lets a poll wait with a new topic until the last one is paid for', async () => {
  const read = createCluster({ a: [steadyLog()], b: [steadyLog()] })
  await read(START_MS, { names: ['a'], isPoll: true })
  const early = await read(START_MS + MINUTE_MS, { isPoll: true })
  expect(early.requestCount).toBe(3)
  expect(early.topics.map(({ problem }) => problem)).toEqual([null, expect.stringMatching(/^Not read yet/)])
  expect((await read(START_MS + 2 * MINUTE_MS, { isPoll: true })).topics[1]?.problem).toBeNull()
})

it('gives no counts for a topic with an offline partition, or with a timestamp that hides later records', async () => {
  const future = steadyLog()
  future.timesMs[50] = START_MS + 999 * HOUR_MS
  const read = createCluster({
    a: [steadyLog(), { ...steadyLog(), isOffline: true }],
    b: [future],
    c: [steadyLog()],
  })
  expect((await read(START_MS)).topics).toMatchObject([
    { counts: [], problem: expect.stringContaining('LEADER_NOT_AVAILABLE') },
    { counts: [], problem: expect.stringContaining('in the future') },
    { problem: null },
  ])
})
