import { expect, it, vi } from 'vitest'
import { gapsOfList } from '#contract/gaps'
import { KAFKA_TABLES } from './kafka-tables.ts'

it.each(['acls', 'subjects'] as const)('warns if kafka.%s lacks entries', async (name) => {
  const list = async () => ({ state: 'listed', acls: [], subjects: [], gaps: gapsOfList(name, 'Cut.') })
  const addCaveat = vi.fn()
  const context = Object.assign(Object.create(null), {
    services: { acls: { list }, schemas: { list } },
    addCaveat,
  })
  await KAFKA_TABLES.find((table) => table.name === name)?.readRows(context)
  expect(addCaveat.mock.calls).toMatchObject([[{ effect: 'incomplete', message: 'Cut.' }]])
})
