import { expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { readCopiedOffsets, type TargetLookupContext } from './find-targets.ts'

it('reports the Kafka error if the offsets of the source group cannot be read', async () => {
  const error = new KafkaError('GROUP_AUTHORIZATION_FAILED')
  const client = { admin: { listGroupOffsets: async () => [{ groupId: 'billing', error, partitions: [] }] } }
  const lookupContext = { client } as unknown as TargetLookupContext // this strategy uses only `listGroupOffsets`
  await expect(readCopiedOffsets(lookupContext, { type: 'group', groupId: 'billing' })).rejects.toBe(error)
})
