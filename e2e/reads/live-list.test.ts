/**
 * After any order of filters, Live, pauses, ranges and new records, the list of the message browser has the records that
 * match, or says that it lacks some. The UI's session runs against a real cluster; the test knows what it has written.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, it } from 'vitest'
import { assert } from '#broker/base/assert'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { AppClient } from '#contract'
import { DEFAULT_VIEW, type MessagesView } from '#contract/app/views'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { parseExpression } from '#logic/filter/parse-expression'
import { buildScanRequest } from '#logic/records/scan-request'
import { openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { calculateLag, MAX_LIVE_ROWS } from '../../renderer/features/messages/scan/scan-model.ts'
import { ScanSession } from '../../renderer/features/messages/scan/scan-session.ts'

const PARTITION_COUNT = 2
const WAIT = { timeout: scaleTimeout(20_000), interval: 40 }

interface Written {
  readonly partition: number
  readonly offset: number
  readonly level: string
  readonly n: number
  readonly source: string
}

/** The UI can decide the first three from its rows. It needs the back end for a header and for a pattern. */
const CONDITIONS: Record<string, (record: Written) => boolean> = {
  'level = error': ({ level }) => level === 'error',
  'n >= 5': ({ n }) => n >= 5,
  'partition = 1': ({ partition }) => partition === 1,
  'header source = app': ({ source }) => source === 'app',
  'level ~ ^(error|warn)$': ({ level }) => level !== 'info',
}

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
})

async function openBrowser(topic: string, random: SeededRandom) {
  await app.createTopic(topic, PARTITION_COUNT)
  const session = new ScanSession()
  const client = { messages: app.services.messages } as unknown as AppClient // a session only scans
  const written: Written[] = []
  const ends = Array.from({ length: PARTITION_COUNT }, () => 0)
  const write = (count: number) => {
    const records = Array.from({ length: count }, () => {
      const partition = random.below(PARTITION_COUNT)
      const level = ['info', 'warn', 'error'][random.below(3)] ?? ''
      const source = random.below(2) === 0 ? 'app' : 'job'
      const offset = ends[partition] ?? 0
      ends[partition] = offset + 1
      return { partition, offset, level, n: random.below(10), source }
    })
    written.push(...records)
    return app.produce(
      topic,
      records.map(({ partition, level, n, source }) => ({
        partition,
        value: Buffer.from(JSON.stringify({ level, n })),
        headers: [{ key: 'source', value: Buffer.from(source) }],
      })),
    )
  }
  const show = (texts: readonly string[], change: Partial<MessagesView>, refreshCount = 0) => {
    const conditions = texts.flatMap((text) => parseExpression(text) as MessagesView['conditions'])
    const view = { ...DEFAULT_VIEW, ...change, conditions }
    const request = buildScanRequest(view, {
      connectionId: app.connectionId,
      topics: [{ topic }],
      partitionCount: PARTITION_COUNT,
      rowLimit: 40,
      timeZone: 'utc',
      nowMs: 0,
      formats: AUTOMATIC_FORMATS,
    })
    assert(request.isReady, 'the view is valid')
    const budget = request.input.budget && { sizeBytes: 1, durationMs: 60_000 }
    session.ensureStarted(client, {
      key: JSON.stringify([view, refreshCount]),
      rangeKey: JSON.stringify([{ ...view, conditions: [], predicate: '' }, refreshCount]),
      input: { ...request.input, budget },
    })
  }
  const isUpToDate = () => {
    const { partitions } = session.store.get().model
    return (
      partitions.length > 0 &&
      calculateLag(partitions) === 0 &&
      partitions.every(({ partition, position }) => position === ends[partition])
    )
  }
  return { session, client, written, ends, write, show, isUpToDate }
}

const toId = ({ partition, offset }: Pick<Written, 'partition' | 'offset'>) => `${partition}@${offset}`

it.concurrent.for(listSeeds(2))(
  'lists what a full read would, after random steps (seed %i)',
  { timeout: scaleTimeout(120_000) },
  async (seed, { expect }) => {
    const random = new SeededRandom(seed)
    const { session, client, written, ends, write, show, isUpToDate } = await openBrowser(
      `steps-${seed}`,
      random,
    )
    await write(60)
    let [texts, predicate, isLive, fromOffset, refreshCount] = [[] as string[], '', false, 0, 0]
    /** The ends of the partitions when Live found them. A partition that a condition has left out joins later. */
    let liveStarts = new Map<number, number>()
    const steps: string[] = []
    const apply = () =>
      show(
        texts,
        { predicate, isLive, range: { from: fromOffset ? `offset ${fromOffset}` : '', to: '' } },
        refreshCount,
      )
    const check = async () => {
      session.continue()
      if (isLive) await expect.poll(isUpToDate, WAIT).toBe(true)
      else {
        // Without Live, the page says that it has not read the newer records.
        await expect.poll(() => session.store.get().state, WAIT).toBe('ended')
        while (session.store.get().model.rest.length > 0) {
          session.readMore(client)
          await expect.poll(() => session.store.get().state, WAIT).toBe('ended')
        }
      }
      const { model, staleRows } = session.store.get()
      if (isLive)
        for (const { partition, fromOffset: start } of model.partitions)
          liveStarts.set(partition, Math.min(start, liveStarts.get(partition) ?? start))
      const isInRange = ({ partition, offset }: Written) =>
        isLive
          ? offset >= (liveStarts.get(partition) ?? 0)
          : offset >= fromOffset && offset < (model.endOffsets.get(partition) ?? ends[partition] ?? 0)
      const expected = written.filter(
        (record) =>
          isInRange(record) &&
          texts.every((text) => CONDITIONS[text]?.(record)) &&
          (predicate === '' || record.n % 2 === 0),
      )
      expect(model.rows.map(toId).sort(), steps.join(', ')).toEqual(expected.map(toId).sort())
      expect(staleRows, steps.join(', ')).toEqual([])
    }
    try {
      for (let count = 0; count < 40; count += 1) {
        const choice =
          count === 2
            ? 'live'
            : (
                [
                  'filter',
                  'filter',
                  'filter',
                  'filter',
                  'write',
                  'write',
                  'write',
                  'script',
                  'pause',
                  'wait',
                  'check',
                  'check',
                  'range',
                  'live',
                ] as const
              )[random.below(14)]
        const text = Object.keys(CONDITIONS)[random.below(5)] ?? ''
        steps.push(choice === 'filter' ? text : String(choice))
        if (choice === 'filter')
          texts = texts.includes(text) ? texts.filter((other) => other !== text) : [...texts.slice(-1), text]
        if (choice === 'script') predicate = predicate === '' ? 'value.n % 2 === 0' : ''
        if (choice === 'range' && !isLive) [fromOffset, refreshCount] = [random.below(30), refreshCount + 1]
        if (choice === 'live') [isLive, liveStarts] = [!isLive, new Map()]
        apply()
        // More than the records with which a tail starts, so that a new tail cannot hide a loss.
        if (choice === 'write') await write(1 + random.below(120))
        if (choice === 'pause') session.pause()
        if (choice === 'wait') await sleep(random.below(300))
        if (choice === 'check' || choice === 'live') await check()
      }
      await check()
    } finally {
      session.clear()
    }
  },
)

it.concurrent('says how many records it lacks if a removed condition had hidden more than the list holds', {
  timeout: scaleTimeout(120_000),
}, async ({ expect }) => {
  const { session, write, show, isUpToDate } = await openBrowser('many', new SeededRandom(1))
  try {
    show(['n >= 10'], { isLive: true })
    await expect.poll(isUpToDate, WAIT).toBe(true)
    await write(MAX_LIVE_ROWS + 500)
    await expect.poll(isUpToDate, WAIT).toBe(true)
    show([], { isLive: true })
    await expect.poll(isUpToDate, WAIT).toBe(true)
    const { rows, omittedLiveCount } = session.store.get().model
    expect([rows.length, omittedLiveCount]).toEqual([MAX_LIVE_ROWS, 500])
  } finally {
    session.clear()
  }
})
