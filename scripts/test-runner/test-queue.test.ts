import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { packFiles, runQueue, selectShard, sortLongestFirst } from './test-queue.ts'
import { EMPTY_REPORT } from './test-reports.ts'

it('packs each file once, and gives a long file a batch of its own', () => {
  const seconds: Record<string, number> = { a: 4, b: 30, c: 5, d: 3, e: 1 }
  expect(packFiles(Object.keys(seconds), (file) => seconds[file] ?? 0, 10)).toEqual([
    { files: ['a', 'c', 'e'], expectedSeconds: 10 },
    { files: ['b'], expectedSeconds: 30 },
    { files: ['d'], expectedSeconds: 3 },
  ])
})

it.each([
  { isIdle: false, busyCount: 2 },
  { isIdle: true, busyCount: 3 },
])(
  'runs $busyCount jobs at once, the longest first, and goes on after a failure',
  async ({ isIdle, busyCount }) => {
    const started: number[] = []
    const busySlots = new Set<number>()
    let mostBusyCount = 0
    const jobs = [2, 9, 1, 5, 3].map((expectedSeconds) => ({
      name: String(expectedSeconds),
      expectedSeconds,
      run: async (slot: number) => {
        expect(busySlots).not.toContain(slot)
        started.push(expectedSeconds)
        mostBusyCount = Math.max(mostBusyCount, busySlots.add(slot).size)
        for (let turn = 0; turn < expectedSeconds; turn += 1) await nextTurn()
        busySlots.delete(slot)
        return { ...EMPTY_REPORT, failures: [String(expectedSeconds)] }
      },
    }))
    const machine = { slotCount: 3, coreCount: 2, hasSpareTime: () => nextTurn(isIdle) }
    expect(await runQueue(sortLongestFirst(jobs), machine)).toHaveLength(5)
    expect(started).toEqual([9, 5, 3, 2, 1])
    expect(mostBusyCount).toBe(busyCount)
  },
)

it('gives each job to one shard, and each shard about the same time', () => {
  const jobs = [1, 9, 4, 5, 8, 3].map((seconds) => ({
    name: `${seconds}`,
    expectedSeconds: seconds,
    run: async () => EMPTY_REPORT,
  }))
  const shards = ['1/3', '2/3', '3/3'].map((shard) => selectShard(jobs, shard).map(({ name }) => name))
  expect(shards).toEqual([
    ['9', '1'],
    ['8', '3'],
    ['5', '4'],
  ])
  for (const shard of ['0/3', '4/3', '2']) expect(() => selectShard(jobs, shard)).toThrow(RangeError)
})
