import { expect, it } from 'vitest'
import { listQuotas } from './read-quotas.ts'

it('names the quotas of a vendor, and keeps the known ones of the same entity', async () => {
  const rate = { key: 'producer_byte_rate', value: 5 }
  const entries = [
    { entity: [{ entityType: 'user', entityName: 'a' }], values: [rate, { key: 'vendor_rate', value: 1 }] },
    { entity: [{ entityType: 'client-id-prefix', entityName: 'b' }], values: [rate] },
  ]
  expect(
    await listQuotas({ admin: { listQuotas: async () => entries } }, new AbortController().signal),
  ).toEqual({
    entities: [{ entity: { user: 'a' }, values: { producer_byte_rate: 5 } }],
    caveats: [
      {
        subject: 'quotas',
        code: 'unreadable',
        effect: 'incomplete',
        message: expect.stringMatching(/vendor_rate of a user.*producer_byte_rate of a client-id-prefix/),
      },
    ],
  })
})
