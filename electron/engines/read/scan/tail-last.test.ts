import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import type { ScanEvent } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { scan } from './scan.ts'
import { scanTailLast } from './tail-last.ts'

const END_MS = 60
/** More than the margin of a remote page. */
const LOG_LENGTH = 8_000

function createTopic(random: SeededRandom) {
  const partitions = [0, 1].map(() => ({
    timestamps: Array.from({ length: LOG_LENGTH }, (_, n) =>
      random.below(500) === 0 ? random.below(END_MS) : n,
    ),
  }))
  const wanted = partitions.flatMap(({ timestamps }, partition) =>
    timestamps.flatMap((timeMs, offset) => (timeMs < END_MS ? `${partition}@${offset}` : [])),
  )
  const read = async (changes: object) => {
    const input = {
      ...DEFAULT_SCAN_INPUT,
      to: { type: 'timestamp', timestampMs: END_MS },
      ...changes,
    } as const
    const options = {
      ...systemRuntime,
      client: createFakeClient(partitions),
      signal: new AbortController().signal,
    }
    const events: ScanEvent[] = []
    for await (const event of scanTailLast(input, (each) =>
      scan({ ...options, isRemote: true, input: each }),
    ))
      events.push(event)
    const ids = events
      .flatMap((event) => (event.type === 'records' ? event.records : []))
      .map(({ value }) => value.text)
    return {
      ids,
      progress: events.findLast((event) => event.type === 'progress'),
      done: events.findLast((event) => event.type === 'done'),
    }
  }
  return { wanted, read }
}

it.each(listSeeds(8))('gives each record of a time range once, in any pages (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const { wanted, read } = createTopic(random)
  const input = {
    order: seed % 2 === 0 ? 'newest' : 'oldest',
    limit: [7, 50, 1_000][random.below(3)],
    ...[{}, { readsTailLast: true }, { readsTailLast: true }, { readLimit: 3_000 }][(seed >> 1) % 4],
    ...(random.below(3) === 0 && { filters: [createSearchFilter('@')] }),
  }
  const found: string[] = []
  for (let ranges: unknown; ;) {
    const { ids, progress, done } = await read({ ...input, ranges })
    found.push(...ids)
    expect(progress?.caveats.some(({ code }) => code === 'late')).toBe(
      done?.rest.some(({ isTail }) => isTail),
    )
    expect(done?.reason === 'end').toBe(done?.rest.length === 0)
    if (done?.reason === 'end') break
    ranges = done?.rest
  }
  expect(found.sort()).toEqual(wanted.sort())
})

it('sends the range itself before its late records, and counts both', async () => {
  const { wanted, read } = createTopic(new SeededRandom(1))
  const page = await read({ order: 'newest', limit: 5, readsTailLast: true })
  expect(page.progress?.caveats).toMatchObject([{ code: 'late' }])
  const { ids, progress, done } = await read({ order: 'newest', limit: 1_000, readsTailLast: true })
  expect(ids.slice(0, 5)).toEqual(page.ids)
  expect(progress).toMatchObject({ matchedRecords: wanted.length, caveats: [] })
  expect(done).toMatchObject({ reason: 'end', rest: [] })
})
