import { expect, it, vi } from 'vitest'
import { KafkaError } from '#broker/protocol'
import { describeDataLoss } from './data-loss.ts'

vi.mock('./topic-use.ts', () => ({
  readGroups: async () => ({
    value: [{ group: { groupId: 'billing' }, offsets: [{ topic: 'orders' }] }],
    caveats: [],
  }),
}))

it('names the groups that can lose records if a broker does not answer', async () => {
  const client = { metadata: () => Promise.reject(new KafkaError('REQUEST_TIMED_OUT')) }
  const context = { client, isPreview: true, signal: new AbortController().signal }
  const loss = { topic: 'orders', reason: 'age', limit: 1, causes: [] } as const
  expect(await describeDataLoss([loss], context as never)).toContain('may lose records: billing') // it reads no more
})
