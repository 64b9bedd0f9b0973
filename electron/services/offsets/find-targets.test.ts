import { expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { findTargets, type TargetSource } from './find-targets.ts'

it('reports the Kafka error if the offsets of the source group cannot be read', async () => {
  const error = new KafkaError('GROUP_AUTHORIZATION_FAILED')
  const client = { admin: { listGroupOffsets: async () => [{ groupId: 'billing', error, partitions: [] }] } }
  const source = { client } as unknown as TargetSource // this strategy uses only `listGroupOffsets`
  await expect(findTargets(source, { type: 'group', groupId: 'billing' }, [])).rejects.toBe(error)
})
