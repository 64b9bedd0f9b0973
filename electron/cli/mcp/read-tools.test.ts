import { expect, it } from 'vitest'
import { READ_TOOLS } from './read-tools.ts'

it('lists the missing groups of a silent broker among the caveats of list_groups', async () => {
  const client = {
    connections: { attach: async () => ({ id: 'far' }) },
    access: { refresh: async () => ({}), gaps: async () => [] },
    groups: { list: async () => ({ groups: [], unreachable: [2], gaps: [] }) },
    history: { verdicts: async () => ({ groups: [] }) },
  }
  const context = { backend: { client }, clusters: { find: () => ({}) } }
  const tool = READ_TOOLS.find(({ name }) => name === 'list_groups')
  const result = await tool?.run({ connection: 'far' }, context as never) // the tool uses no other member
  expect(result).toMatchObject({
    caveats: [{ effect: 'incomplete', message: expect.stringContaining('broker 2') }],
  })
})
