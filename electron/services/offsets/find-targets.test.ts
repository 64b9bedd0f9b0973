import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { partitionKey } from '#broker/base/partition-key'
import { KafkaError } from '#broker/protocol'
import type { ResetStrategy } from '#contract/kafka/offsets'
import type { GroupPosition } from '../../engines/cluster/offsets/group-positions.ts'
import { findTargets, readCopiedOffsets, type TargetLookupContext } from './find-targets.ts'
import { planOffset } from './plan-offset.ts'

it('reports the Kafka error if the offsets of the source group cannot be read', async () => {
  const error = new KafkaError('GROUP_AUTHORIZATION_FAILED')
  const client = { admin: { listGroupOffsets: async () => [{ groupId: 'billing', error, partitions: [] }] } }
  const lookupContext = { client } as unknown as TargetLookupContext // this strategy uses only `listGroupOffsets`
  await expect(readCopiedOffsets(lookupContext, { type: 'group', groupId: 'billing' })).rejects.toBe(error)
})

it.each<ResetStrategy>([
  { type: 'earliest' },
  { type: 'time', timestampMs: 1 },
  { type: 'ago', durationMs: 1 },
  { type: 'match', filters: [], predicate: 'true', fromMs: null },
])('keeps a partition selected if its leader does not answer: $type', async (strategy) => {
  const position: GroupPosition = {
    topic: 'orders',
    partition: 0,
    committedOffset: 7,
    metadata: '',
    startOffset: null,
    endOffset: null,
    error: new KafkaError('NETWORK_EXCEPTION'),
  }
  const client = { admin: { listOffsets: async () => [] } }
  const source = { client, clock: new ManualClock(), signal: new AbortController().signal, copiedOffsets: [] }
  const targets = await findTargets(source as never, strategy, [position]) // no record is read
  expect(planOffset(position, targets.get(partitionKey(position)), 0)).toMatchObject({
    isSelected: true,
    newOffset: null,
    error: expect.stringContaining('NETWORK_EXCEPTION'),
  })
})

it('refuses a time in the future', async () => {
  const clock = new ManualClock()
  const strategy = { type: 'time', timestampMs: clock.nowMs() + 3_600_000 } as const
  await expect(findTargets({ clock } as never, strategy, [])).rejects.toMatchObject({ code: 'refused' }) // nothing is read
})
