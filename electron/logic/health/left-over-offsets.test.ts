import { expect, it } from 'vitest'
import { findDeletionProblem, listReadTopics } from './left-over-offsets.ts'

const partitions = [{ topic: 'refunds', isLeftOver: true }, { topic: 'orders' }]

it.each([
  ['classic', 0, 'orders', true],
  ['classic', 1, 'orders', false],
  ['classic', 1, 'refunds', true],
  ['consumer', 1, 'refunds', true],
  ['share', 1, 'refunds', false],
] as const)('a %s group with %d members may lose the offsets of %s: %s', (kind, length, topic, isAllowed) => {
  expect(findDeletionProblem({ kind, members: Array.from({ length }), partitions }, topic) === null).toBe(
    isAllowed,
  )
})

it('leaves left-over offsets out of the topics that a group reads', () => {
  const topics = ['orders', 'refunds']
  expect(listReadTopics({ topics, leftOverTopics: ['refunds'] })).toEqual(['orders'])
  expect(listReadTopics({ topics })).toEqual(topics)
})
