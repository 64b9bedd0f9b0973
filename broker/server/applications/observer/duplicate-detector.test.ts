import { expect, it } from 'vitest'
import type { Observation } from '../../../model/applications/messages.ts'
import { readBatchHeader } from '../../../protocol/record-batch.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import { Tallies } from '../tallies.ts'
import { DuplicateDetector } from './duplicate-detector.ts'
import type { Exchange } from './observed-client.ts'

function createBatch(offset: number, values: readonly string[]) {
  const bytes = encodeBatch({
    records: values.map((value) => ({ timestampMs: 5, key: null, value: Buffer.from(value) })),
  })
  return { topic: 'orders', partition: 0, offset, bytes, header: readBatchHeader(bytes, 0) }
}

it.each([
  { endOffset: 12, duplicates: [{ count: 2, records: [{ offset: 10 }, { offset: 21 }] }] },
  { endOffset: 10, duplicates: [] },
])(
  'judges a retry after a change of the leader, whose old epoch ends at $endOffset',
  ({ endOffset, duplicates }) => {
    const observations: Observation[] = []
    const exchange = {
      isAnswered: true,
      tallies: new Tallies(),
      connection: { id: '1', client: { identity: { clientId: 'shop' } } },
      reporter: { observe: (observation: Observation) => observations.push(observation) },
      context: {
        services: {
          replicas: {
            find: () => ({
              log: {
                logStartOffset: 0,
                read: () => ({ records: Buffer.alloc(0) }),
                endOffsetForEpoch: () => ({ leaderEpoch: 3, endOffset }),
              },
            }),
          },
        },
      },
    } as unknown as Exchange // the detector reads only these parts
    const detector = new DuplicateDetector()
    detector.noteUnanswered(exchange, { ...createBatch(10, ['a', 'b']), leaderEpoch: 3 })
    detector.check(exchange, createBatch(20, ['new', 'a', 'b', 'a']))
    expect(observations.filter(({ type }) => type === 'duplicate')).toMatchObject(duplicates)
  },
)
