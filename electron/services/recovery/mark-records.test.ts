import { expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { Dice } from '#broker/testing/simulation/world/dice'
import { isMarked } from '#contract/kafka/recovery'
import type { HeaderRow } from '../../engines/read/header-rows.ts'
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

/** Three kinds of events, in which `ref` has another type. They have optional fields, lists, tombstones and sampled traces. */
function drawShopRecord(dice: Dice, index: number, badPlace?: string) {
  const amount = (place: string) => (place === badPlace ? '12,50' : dice.below(100))
  const has = (place: string, chance: number) => place === badPlace || dice.chance(chance)
  const type =
    badPlace === undefined ? dice.pick(['paid', 'paid', 'viewed', 'viewed', 'viewed', 'refunded']) : 'paid'
  const lines = Array.from({ length: has('line', 0.5) ? 3 : 1 }, (_, line) => ({
    sku: 'a',
    amount: amount(line === 2 ? 'line' : ''),
  }))
  const paid = {
    ref: amount('ref'),
    lines,
    discount: has('discount', 0.4) ? amount('discount') : null,
    ...(has('tip', 0.15) && { tip: amount('tip') }),
  }
  const event = {
    id: `e-${index}`,
    type,
    country: dice.pick(['DE', 'FR']),
    ...(type === 'paid' ? paid : { ref: 'page', [type]: true }),
  }
  const text = badPlace === undefined && index !== 200 && dice.chance(0.003) ? null : JSON.stringify(event)
  // The outline needs no other field.
  return outlineRecord({
    key: { kind: 'text' },
    value: { kind: text === null ? 'null' : 'json', text: text ?? '' },
    headers: dice.chance(0.003) ? [{ key: 'traceparent', value: { text: `00-${index}` } }] : [],
    sizeBytes: text?.length ?? 0,
  } as unknown as HeaderRow)
}

it.each(listSeeds(12))(
  'marks only a wrong type in a topic with several kinds of events (seed %i)',
  (seed) => {
    const dice = new Dice(seed).fork()
    const badIndex = dice.below(500)
    const badPlace = ['ref', 'line', 'discount', 'tip'][seed % 4]
    const outlines = Array.from({ length: 700 }, (_, index) =>
      drawShopRecord(dice, index, index === 200 + badIndex ? badPlace : undefined),
    )
    const marks = markRecords(outlines.slice(0, 200), outlines.slice(200))
    expect(marks.flatMap((each, index) => (isMarked(each) ? index : []))).toEqual([badIndex])
    expect(marks[badIndex]?.differences).toEqual([expect.stringMatching(/is a string; .* is a number\.$/)])
  },
)
