import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { type KStream, StreamsBuilder, TestDriver } from './index.ts'

function drive(define: (stream: KStream<string, number>) => unknown): TestDriver {
  const builder = new StreamsBuilder()
  define(builder.stream('in'))
  return new TestDriver(builder.build())
}

it('limits the open calls, has one for each key, and keeps the order of the results', async () => {
  const random = new SeededRandom(1)
  const openKeys = new Set<string>()
  let maxCount = 0
  const driver = drive((stream) =>
    stream
      .flatMapAsync(
        async (key, value) => {
          expect(openKeys).not.toContain(key)
          maxCount = Math.max(maxCount, openKeys.add(key).size)
          for (let turn = random.below(5); turn >= 0; turn -= 1) await setImmediate()
          openKeys.delete(key)
          return [
            [key, 2 * value],
            [key, 2 * value + 1],
          ] as const
        },
        { concurrency: 3 },
      )
      .to('out'),
  )
  for (let value = 0; value < 100; value += 1) driver.input('in').pipe(`k${random.below(6)}`, value)
  expect(() => driver.read()).toThrow('have not ended')
  expect((await driver.output('out').readAsync()).map(({ value }) => value)).toEqual([...Array(200).keys()])
  expect(maxCount).toBe(3)
})

it('passes each result on once if several records are piped at the same time', async () => {
  const driver = drive((stream) => stream.mapValuesAsync((value) => setImmediate(value)).to('out'))
  await Promise.all([1, 2, 3].map((value) => driver.input('in').pipeAsync('k', value)))
  expect(
    driver
      .output('out')
      .read()
      .map(({ value }) => value),
  ).toEqual([1, 2, 3])
})

it('fails a call at its time limit, and aborts its signal', async () => {
  const signals: AbortSignal[] = []
  const driver = drive((stream) =>
    stream.foreachAsync((_key, _value, { signal }) => new Promise(() => signals.push(signal)), {
      timeoutMs: 5,
    }),
  )
  await expect(driver.input('in').pipeAsync('k', 1)).rejects.toThrow('5 ms')
  expect(signals.map(({ aborted }) => aborted)).toEqual([true])
})

/* oxlint-disable typescript/no-misused-promises -- These are the mistakes that the library must refuse. */
it.each<(stream: KStream<string, number>) => unknown>([
  // @ts-expect-error
  (stream) => stream.foreach(async () => {}),
  // @ts-expect-error
  (stream) => stream.peek(() => Promise.resolve()),
  // @ts-expect-error
  (stream) => stream.filter(() => Promise.resolve(false)),
  // @ts-expect-error
  (stream) => stream.mapValues(() => Promise.resolve(1)),
  // @ts-expect-error
  (stream) => stream.selectKey(() => Promise.resolve('k')),
  // @ts-expect-error
  (stream) => stream.process(() => async () => {}),
  // @ts-expect-error
  (stream) => stream.toTable().mapValues(() => Promise.resolve(1)),
])('refuses a promise in a synchronous step (%#)', (define) => {
  expect(() => drive(define).input('in').pipe('k', 1)).toThrow(/Async/)
})
