import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { StreamsBuilder, serdes, TestDriver } from '../index.ts'
import { decodeMetadata } from '../order/offset-metadata.ts'
import { takeOrderHeader } from '../order/order-header.ts'
import { NO_INPUT } from '../task/input-record.ts'
import { HISTORY_ROWS } from './table-history.ts'

const TEXT = { key: serdes.string, value: serdes.string }

function startLookup(stateFrom?: TestDriver): TestDriver {
  const builder = new StreamsBuilder()
  builder
    .stream('stream', TEXT)
    .leftJoinTable(builder.table('table', TEXT), (_, row) => row ?? 'none')
    .to('out', TEXT)
  return new TestDriver(builder.build(), { followsJava: false, stateFrom })
}

function lookUp(driver: TestDriver, key: string, timeMs: number) {
  driver.input('stream', TEXT).pipe(key, 'x', timeMs)
  return driver.output('out', TEXT).read()[0]?.value
}

it.each(listSeeds(3))('finds the last row that is not dated after a record (seed %i)', (seed) => {
  const random = new SeededRandom(seed)
  let driver = startLookup()
  const rows: { key: string; value: string | null; timeMs: number }[] = []
  for (let count = 0; count < 300; count += 1) {
    const key = 'abc'.charAt(random.below(3))
    const timeMs = Math.floor(count / 10) + random.below(8)
    if (random.below(50) === 0) driver = startLookup(driver)
    if (random.below(2) === 0) {
      const value = random.below(5) === 0 ? null : String(count)
      rows.push({ key, value, timeMs })
      driver.input('table', TEXT).pipe(key, value, timeMs)
    } else
      expect(lookUp(driver, key, timeMs)).toBe(
        rows.findLast((row) => row.key === key && row.timeMs <= timeMs)?.value ?? 'none',
      )
  }
})

it('keeps a limited number of rows', () => {
  const driver = startLookup()
  const table = driver.input('table', TEXT)
  for (let timeMs = 1; timeMs <= 2 * HISTORY_ROWS + 10; timeMs += 1) table.pipe('a', String(timeMs), timeMs)
  expect([9, 10, 11].map((timeMs) => lookUp(driver, 'a', timeMs))).toEqual(['10', '10', '11'])
})

it('reads the first version of the order header and of the offset metadata', () => {
  const doubles = (...numbers: number[]) => Buffer.from(Float64Array.from(numbers).buffer).swap64()
  const headers = [{ key: 'loupe.order', value: Buffer.concat([Buffer.of(1), doubles(7, 5)]) }]
  expect(takeOrderHeader({ ...NO_INPUT, headers })).toMatchObject({ orderMs: 7, watermarkMs: 5, ownMs: 7 })
  const metadata = Buffer.concat([Buffer.of(2, 0, 0, 0, 0, 0, 0, 0, 9, 1), doubles(10, 11, 40, 12, 33)])
  expect(decodeMetadata(metadata.toString('base64'))).toEqual({
    highestMs: 9,
    timeMs: 9,
    nextOrderMs: 10,
    lastOrderMs: 11,
    clock: { aheadMs: -1, trustedMs: 11, expiryMs: Number.POSITIVE_INFINITY },
    marks: [{ endOffset: 40, orderMs: 12, offset: 33 }],
  })
})
