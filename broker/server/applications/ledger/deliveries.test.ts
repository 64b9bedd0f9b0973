import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { caseCount, pickSeed } from '../../../testing/case-counts.ts'
import { createIdentity } from '../../../testing/client-identity.ts'
import { ApplicationRecord } from './application-record.ts'
import { Deliveries } from './deliveries.ts'
import { Part } from './part.ts'

const PLACE = { topic: 'orders', topicId: 'id', partition: 0 }

function openMember(group: string): Part {
  const part = new Part(createIdentity(group), 0)
  part.application = new ApplicationRecord(group)
  part.application.tallies.count('member', group)
  part.application.tallies.count('read', PLACE.topic)
  return part
}

it('finds exactly the offsets that a group has committed and never fetched', () => {
  const random = new SeededRandom(pickSeed())
  for (let round = 0; round < caseCount(2_000); round += 1) {
    const deliveries = new Deliveries()
    const [billing, other] = [openMember('billing'), openMember('other')]
    const fetched = new Set<number>()
    const start = random.below(50)
    const read = (part: Part, offset: number, { endOffset, atMs }: { endOffset: number; atMs: number }) =>
      deliveries.addRead(
        { ...PLACE, offset, endOffset, atMs, logStartOffset: 0, recordCount: 1, lastRecordOffset: offset },
        { part, observer: deliveries },
      )
    read(other, 0, { endOffset: 1_000, atMs: 0 })
    let [position, committed] = [start, start]
    for (let atMs = 1; atMs < 20; atMs += 1) {
      const step = atMs === 1 ? 0 : random.below(8)
      if (step === 7) position = Math.max(0, position + random.below(30) - 15)
      else if (step > 4)
        deliveries.addCommit(
          { ...PLACE, group: 'billing', offset: (committed = position), atMs },
          billing.identity,
        )
      else {
        const endOffset = position + 1 + random.below(9)
        read(billing, position, { endOffset, atMs })
        while (position < endOffset) fetched.add(position++)
      }
    }
    const range = (from: number, to: number) =>
      Array.from({ length: Math.max(0, to - from) }, (_, index) => from + index)
    const jumps = billing.records.flatMap((record) => deliveries.listJumps(record, 20))
    expect(jumps.flatMap(({ offset, endOffset }) => range(offset, endOffset))).toEqual(
      range(start, committed).filter((offset) => !fetched.has(offset)),
    )
  }
})

it.each([
  ['tool', [{ offset: 5, endOffset: 15 }]],
  ['billing', []],
])('compares the first fetch of a client without membership with a commit by %s', (name, jumps) => {
  const deliveries = new Deliveries()
  const part = openMember('billing')
  part.application?.setParts('billing', [
    { identity: part.identity, meaning: { stem: null }, reason: '', isAssigned: false },
  ])
  for (const [atMs, offset] of [2, 5].entries())
    deliveries.addCommit({ ...PLACE, group: 'billing', offset, atMs }, createIdentity(name))
  deliveries.addRead(
    { ...PLACE, offset: 15, endOffset: 20, atMs: 2, logStartOffset: 0, recordCount: 5, lastRecordOffset: 19 },
    { part, observer: deliveries },
  )
  deliveries.addCommit({ ...PLACE, group: 'billing', offset: 20, atMs: 3 }, part.identity)
  expect(part.records.flatMap((record) => deliveries.listJumps(record, 10))).toMatchObject(jumps)
})

it('takes no deliveries for a jump that a killed broker may not have reported', () => {
  const deliveries = new Deliveries()
  const [part, broker] = [openMember('billing'), {}]
  const range = { ...PLACE, logStartOffset: 0, recordCount: 10, lastRecordOffset: 0, atMs: 1 }
  const listJumps = () => part.records.flatMap((record) => deliveries.listJumps(record, 10))
  deliveries.addRead({ ...range, offset: 0, endOffset: 10 }, { part, observer: broker })
  deliveries.dropObserver(broker)
  deliveries.addCommit({ ...PLACE, group: 'billing', offset: 20, atMs: 2 }, part.identity)
  expect(listJumps()).toEqual([])
  deliveries.addRead({ ...range, offset: 20, endOffset: 30 }, { part, observer: {} })
  deliveries.addCommit({ ...PLACE, group: 'billing', offset: 35, atMs: 3 }, part.identity)
  expect(listJumps()).toMatchObject([{ offset: 30, endOffset: 35 }])
})
