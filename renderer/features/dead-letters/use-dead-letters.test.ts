import { expect, it } from 'vitest'
import type { DeadLetter } from '#contract/kafka/recovery'
import { groupByCause } from './use-dead-letters.ts'

it('gives a cause its usual message, and counts the letters with another one', () => {
  const letters = [
    'Could not commit',
    'Order a96577db-1361-46d7-bf0b-2d5be83253e4 failed after 30 s',
    'Order f09104e9-af22-4816-a91a-519df39152dc failed after 5 s',
  ].map((message) => ({ cause: 'IllegalStateException', message, originalTopic: 'orders', sent: null }))
  // The grouping reads no other field.
  expect(groupByCause(letters as DeadLetter[])).toMatchObject([
    { message: letters[1]?.message, otherMessageCount: 1 },
  ])
})
