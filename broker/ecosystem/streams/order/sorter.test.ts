import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { type ResumePoint, Sorter } from './sorter.ts'

it.each(listSeeds(100))(
  'yields each record once across crashes, in order if the claims are true (seed %i)',
  (seed) => {
    const random = new SeededRandom(seed)
    const hasFalseClaims = seed % 3 === 0
    const writers = [{ timeMs: 0 }, { timeMs: 0 }, { timeMs: 0 }]
    const log = Array.from({ length: 200 }, (_, offset) => {
      const writer = writers[random.below(1 + random.below(3))] ?? expect.unreachable()
      writer.timeMs += random.below(5)
      const watermarkMs =
        hasFalseClaims && random.below(10) === 0
          ? writer.timeMs
          : Math.min(...writers.map(({ timeMs }) => timeMs))
      return { offset, orderMs: writer.timeMs, watermarkMs }
    })
    const processed: typeof log = []
    for (let point: ResumePoint = { offset: 0, marks: [] }; point.offset < log.length;) {
      const queue: { item: (typeof log)[number]; before: ResumePoint }[] = []
      const sorter = new Sorter<(typeof log)[number]>(point.marks, (item, before) =>
        queue.push({ item, before }),
      )
      const position: number = Math.min(log.length, point.offset + random.below(250))
      for (const item of log.slice(point.offset, position)) sorter.add(item)
      sorter.release(position, () => position === log.length)
      processed.push(...queue.splice(0, random.below(20)).map(({ item }) => item))
      point = queue[0]?.before ?? sorter.resumePoint(position)
    }
    expect(processed.toSorted((left, right) => left.offset - right.offset)).toEqual(log)
    if (hasFalseClaims) return
    expect(processed).toEqual(log.toSorted((left, right) => left.orderMs - right.orderMs))
  },
)
