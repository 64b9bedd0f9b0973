import { expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { Dice } from '#broker/testing/simulation/world/dice'
import { isMarked } from '#contract/recovery'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { markRecords, outlineRecord } from './mark-records.ts'

/** A topic with two event types, an optional field, and a map whose names are ids. */
function drawEvent(dice: Dice, index: number) {
  const data = dice.chance(0.8) ? { amount: index, currency: 'EUR' } : { reason: 'expired' }
  const items = { [`sku-${index}`]: 1 }
  return { id: `order-${index}`, version: 1, data, items, ...(dice.chance(0.2) && { coupon: 'A' }) }
}

const DAMAGES: readonly ((event: object) => string | null)[] = [
  (event) => JSON.stringify(event).slice(0, 20),
  (event) => JSON.stringify({ ...event, version: '1' }),
  (event) => JSON.stringify({ ...event, id: undefined }),
  (event) => JSON.stringify({ ...event, data: null }),
  (event) => JSON.stringify({ ...event, id: 'x'.repeat(5_000) }),
  () => null,
]

function toOutline(text: string | null) {
  const value = { kind: text === null ? 'null' : text.endsWith('}') ? 'json' : 'text', text: text ?? '' }
  // The outline needs no other field.
  return outlineRecord({
    key: { kind: 'null' },
    value,
    headers: [],
    sizeBytes: value.text.length,
  } as unknown as HeaderRow)
}

it.each(listSeeds(18))('marks the damaged record among 500, and no other (seed %i)', (seed) => {
  const dice = new Dice(seed).fork()
  const processedCount = [0, 8, 200][seed % 3] ?? 0
  const badIndex = dice.below(500)
  const damage = DAMAGES[Math.floor(seed / 3) % DAMAGES.length]
  const outlines = Array.from({ length: processedCount + 500 }, (_, index) => {
    const event = drawEvent(dice, index)
    return toOutline(damage && index === processedCount + badIndex ? damage(event) : JSON.stringify(event))
  })
  const marks = markRecords(outlines.slice(0, processedCount), outlines.slice(processedCount))
  expect(marks.flatMap((each, index) => (isMarked(each) ? index : []))).toEqual([badIndex])
})

it('marks all records from a change of the producer on', () => {
  const outlines = Array.from({ length: 100 }, (_, id) =>
    toOutline(JSON.stringify({ id: id < 15 ? id : String(id) })),
  )
  expect(markRecords(outlines.slice(0, 10), outlines.slice(10)).findIndex(isMarked)).toBe(5)
})
