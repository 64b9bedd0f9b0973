import { expect, it, vi } from 'vitest'
import { incomplete } from '#contract/caveat'
import { KAFKA_TABLES } from './kafka-tables.ts'

it.each(['acls', 'subjects'] as const)('warns if kafka.%s lacks entries', async (name) => {
  const list = async () => ({
    state: 'listed',
    acls: [],
    subjects: [],
    caveats: [incomplete('unreadable', 'Cut.')],
  })
  const addCaveat = vi.fn()
  const context = Object.assign(Object.create(null), {
    services: { acls: { list }, schemas: { list } },
    addCaveat,
    needs: () => false,
    valuesOf: () => null,
  })
  await KAFKA_TABLES.find((table) => table.name === name)?.readRows(context)
  expect(addCaveat.mock.calls.map(([caveat]) => caveat)).toMatchObject([
    { effect: 'incomplete', message: 'Cut.' },
  ])
})

it('says that kafka.lag_history can miss a peak', async () => {
  const addCaveat = vi.fn()
  const services = {
    access: { hidden: async () => ({ caveats: [] }) },
    groups: { list: async () => ({ groups: [{ groupId: 'billing' }], caveats: [] }) },
    history: { group: async () => ({ points: [{ timeMs: 0, lagRecords: 686 }] }) },
  }
  const context = Object.assign(Object.create(null), {
    services,
    addCaveat,
    connectionId: 'local',
    nowMs: 0,
    valuesOf: () => null,
  })
  await KAFKA_TABLES.find(({ name }) => name === 'lag_history')?.readRows(context)
  expect(addCaveat.mock.calls).toMatchObject([[{ message: expect.stringContaining('a peak can be higher') }]])
})
