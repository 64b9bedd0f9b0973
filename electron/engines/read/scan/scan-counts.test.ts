/** Tests that a search that is stopped and continued counts every record once. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { listSeeds } from '#broker/testing/case-counts'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { type ScanOptions, scan } from './scan.ts'

/** Runs a scan until it ends, or until its progress event number `stopAt`, as when the user clicks Stop. */
async function runUntil(stopAt: number, options: Pick<ScanOptions, 'client' | 'input' | 'random'>) {
  const clock = new ManualClock()
  let isRunning = true
  const advanceClock = async () => {
    for (; isRunning; await nextTurn()) clock.advance(100)
  }
  void advanceClock()
  const ids: string[] = []
  let progress: Extract<ScanEvent, { type: 'progress' }> | undefined
  let progressCount = 0
  for await (const event of scan({ ...options, clock, signal: new AbortController().signal })) {
    if (event.type === 'records') ids.push(...event.records.map(({ value }) => value.text))
    if (event.type !== 'progress') continue
    progress = event
    progressCount += 1
    if (progressCount === stopAt) break
  }
  isRunning = false
  const { scannedRecords = 0, restScannedRecords = 0, rest = [] } = progress ?? {}
  return { ids, rest, scannedCount: scannedRecords - restScannedRecords }
}

it.each(listSeeds(24))('reads and counts each record once (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const sizes = Array.from({ length: 1 + random.below(4) }, () => random.below(300))
  const fakeClient = createFakeClient(
    sizes.map((length) => ({ timestamps: Array.from({ length }, (_, index) => index) })),
  )
  const client = {
    ...fakeClient,
    fetchBatches: async (query) => fakeClient.fetchBatches(await nextTurn(query)),
  } as typeof fakeClient
  const text = ['@', '1', '77'][seed % 3] ?? ''
  let input: ScanInput = {
    ...DEFAULT_SCAN_INPUT,
    order: seed % 2 === 0 ? 'newest' : 'oldest',
    filters: [createSearchFilter(text)],
    limit: 20 + random.below(200),
    readLimit: 50 + random.below(200),
  }
  const ids: string[] = []
  let scannedCount = 0
  for (let runCount = 0; input.ranges?.length !== 0; runCount += 1) {
    const run = await runUntil(runCount < 3 ? 1 + random.below(6) : -1, { client, input, random })
    ids.push(...run.ids)
    scannedCount += run.scannedCount
    input = { ...input, readLimit: null, ranges: run.rest }
  }
  const allIds = sizes.flatMap((length, partition) =>
    Array.from({ length }, (_, offset) => `${partition}@${offset}`),
  )
  expect(ids.toSorted()).toEqual(allIds.filter((id) => id.includes(text)).toSorted())
  expect(scannedCount).toBe(allIds.length)
})

it('counts the bytes of a batch once, also if it takes many time slices', async () => {
  const timestamps = Array.from({ length: 1_000 }, (_, index) => index)
  const records = timestamps.map((timestampMs) => ({ key: null, value: Buffer.from('hay'), timestampMs }))
  const batch = encodeBatch({ records, baseOffset: 0 })
  const clock = new ManualClock()
  let nowMs = 0
  vi.spyOn(clock, 'monotonicMs').mockImplementation(() => (nowMs += 3))
  let scannedBytes = 0
  for await (const event of scan({
    client: createFakeClient([{ timestamps, corrupt: () => batch }]),
    input: { ...DEFAULT_SCAN_INPUT, order: 'oldest', filters: [createSearchFilter('needle')] },
    clock,
    random: new SeededRandom(1),
    signal: new AbortController().signal,
  }))
    if (event.type === 'progress') scannedBytes = event.scannedBytes
  expect(scannedBytes).toBe(batch.length)
})
