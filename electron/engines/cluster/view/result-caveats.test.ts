import { expect, it } from 'vitest'
import { KafkaError } from '#broker/protocol'
import { listUnreadGroups } from './result-caveats.ts'

it('tells the limit of Loupe from groups that could not be read', () => {
  const listing = { groups: ['a', 'b', 'c'], failedBrokers: [] }
  const read = { error: null }
  const listReasons = (...results: { error: KafkaError | null }[]) =>
    listUnreadGroups(listing, results).map(({ message }) => message)
  expect(listReasons(read, read, read)).toEqual([])
  expect(listReasons(read, read)).toEqual(['Loupe reads only the first 2 of the 3 groups here.'])
  expect(listReasons(read, { error: new KafkaError('NOT_COORDINATOR') })).toEqual([
    '1 of 3 groups could not be read.',
    'Loupe reads only the first 2 of the 3 groups here.',
  ])
})
