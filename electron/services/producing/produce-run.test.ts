import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { Producer } from '#broker/client'
import { ProduceRun, type ProduceRunOptions } from './produce-run.ts'
import type { RecordFactory } from './run-records.ts'

it('does not report the final acknowledgements as a burst above the rate limit', async () => {
  const clock = new ManualClock()
  const pending: (() => void)[] = []
  const flush = async () => {
    for (const acknowledge of pending.splice(0)) acknowledge()
  }
  const send = () => new Promise((resolve) => pending.push(() => resolve({ partition: 0 })))
  const run = new ProduceRun({
    id: 'run',
    // The casts are safe, because the run uses only these members.
    input: { ratePerSecond: 1_000, total: 2_000 } as ProduceRunOptions['input'],
    openProducer: () => ({ send, close: flush }) as unknown as Producer,
    partitionCount: 1,
    createRecord: () => ({ topic: 'orders', key: null, value: null }) as ReturnType<RecordFactory>,
    clock,
  })
  void run.run(new AbortController().signal, () => {})
  for (let tick = 0; run.isActive; tick += 1) {
    if (tick % 10 === 0) await flush()
    clock.advance(10)
    await new Promise(setImmediate)
  }
  expect(run.status('job').samples.at(-1)?.ratePerSecond).toBeCloseTo(1_000, -2.5)
})
