import { expect, it } from 'vitest'
import { ReadSpeed } from './read-speed.ts'

it('estimates the time for a remote cluster only from a read of that cluster', () => {
  const speed = new ReadSpeed()
  const size = { recordCount: 30_000, sizeBytes: 30_000_000 }
  speed.note([undefined], { recordCount: 10_000, elapsedMs: 100 })
  speed.note(['far', undefined], { recordCount: 10_000, elapsedMs: 900 })
  expect([speed.estimateMs(undefined, size), speed.estimateMs('far', size)]).toEqual([300, null])
  speed.note(['far', 'far'], { recordCount: 10_000, elapsedMs: 5_000 })
  expect([speed.estimateMs('far', size), speed.estimateMs('other', size)]).toEqual([15_000, null])
})
