import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { NO_END } from './offset-set.ts'
import { TargetTail } from './target-tail.ts'

/** The high watermark is 5. */
function open(logEnd: number, unknownEnd: number) {
  const listOffsets = async (_: unknown, { isolation }: { isolation: string }) => [
    { partition: 0, offset: isolation === 'logEnd' ? logEnd : 5, error: null },
  ]
  return TargetTail.open({
    client: { admin: { listOffsets } } as unknown as KafkaClient, // an empty tail needs no other call
    topic: 'orders',
    partitionCount: 1,
    configs: {},
    unknownOffsets: [{ partition: 0, from: 5, to: unknownEnd }],
    isRepeatable: true,
    findAuthor: () => 'copy',
    signal: new AbortController().signal,
  })
}

it('does not resume while a record of the last run can be above the high watermark', async () => {
  await expect(open(6, NO_END)).rejects.toMatchObject({ code: 'timeout', isRetriable: true })
  await expect(open(5, NO_END)).resolves.toBeInstanceOf(TargetTail)
  await expect(open(6, 5)).resolves.toBeInstanceOf(TargetTail)
})
