import { expect, it } from 'vitest'
import { describePartialUndo } from './partial-undo.ts'

const resultWith = (...errors: (string | null)[]) => ({
  partitions: errors.map((error, partition) => ({
    topic: 'orders',
    partition,
    previousOffset: 9,
    committedOffset: 9,
    error,
  })),
})

it('counts the restored partitions, and names the others with their reasons', () => {
  expect(describePartialUndo(resultWith(null, null))).toBeNull()
  expect(describePartialUndo(resultWith(null, 'It remains.', 'It was deleted.', 'It remains.'))).toEqual({
    title: 'Restored 1 of 4 partitions.',
    text: 'orders-1 and orders-3: It remains. orders-2: It was deleted.',
  })
})
