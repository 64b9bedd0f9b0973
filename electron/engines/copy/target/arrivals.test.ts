import { expect, it } from 'vitest'
import { BatchSendError } from '#broker/client'
import { Arrivals } from './arrivals.ts'

/** The first character of an id is the partition of its record. */
const toWrite = (...ids: string[]) => ({
  records: ids.map((id) => ({ partition: Number(id[0]), key: null, value: Buffer.from(id) })),
  idOf: (index: number) => ids[index] ?? '',
})

const SENT = Promise.resolve({ topic: 't', partitions: [], offsets: [] })

const failAt = (index: number) =>
  Promise.reject(
    new BatchSendError({ topic: 't', partitions: [], offsets: [] }, new Map([[index, new Error('silent')]])),
  )

it('lists no record that has overtaken a failed one, or whose outcome is unknown', async () => {
  const arrivals = new Arrivals(undefined)
  arrivals.track(toWrite('0a', '1a'), SENT)
  arrivals.track(toWrite('0b', '1b'), failAt(1))
  arrivals.track(toWrite('0c', '1c'), SENT)
  arrivals.track(toWrite('0d'), Promise.reject(new Error('closed')))
  await arrivals.whenTracked
  expect(arrivals.list()).toEqual(['0a', '1a', '0b', '0c'])
  expect(arrivals.isComplete).toBe(false)
})

it('omits the records of an earlier run, and remembers each until a commit includes it', async () => {
  const arrivals = new Arrivals(['0a', '0b'])
  const rest = arrivals.omitArrived(toWrite('0a', '1a'))
  expect([rest.records.length, rest.idOf(0)]).toEqual([1, '1a'])
  expect(arrivals.list()).toEqual(['0a', '0b'])
  arrivals.track(rest, SENT)
  await arrivals.commit()
  expect(arrivals.list()).toEqual(['0b'])
  arrivals.omitArrived(toWrite('0b'))
  await arrivals.commit()
  expect(arrivals.list()).toBeUndefined()
})
