import { expect, it } from 'vitest'
import { WritePlan } from '#contract/types/write-plan'
import { migrateWritePlan } from './migrate-write-plan.ts'

it('keeps what the plan of an import from 0.9.0 has decided', () => {
  const part = { guess: null, integerFormat: null, envelope: null, springType: null, doubt: 'few-types' }
  const springType = { headers: [{ key: '__TypeId__', text: 'shop.Order' }], kinds: ['object'] }
  const placement = { partitionCount: 6, partitioner: 'murmur2', reason: 'no-fit', strayKeys: [] }
  const writePlan = { key: part, value: { ...part, springType }, hasEvents: false, isBlind: false, placement }
  const stored = { spec: { target: { topic: 'orders' } }, decisions: { writePlan } }
  const { decisions } = migrateWritePlan(stored) as typeof stored
  expect(WritePlan.parse(decisions.writePlan)).toMatchObject({
    topic: 'orders',
    value: { springTypes: [springType] },
    placement: { partitioner: 'murmur2', reason: 'default' },
  })
  expect(migrateWritePlan({ decisions: {} })).toEqual({ decisions: {} })
})
