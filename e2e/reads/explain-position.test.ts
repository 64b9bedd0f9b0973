import { expect, it } from 'vitest'
import { systemRuntime } from '#broker/system'
import { createRecordsService } from '../../electron/services/messages/records-service.ts'
import { explainPosition } from '../../electron/services/recovery/explain-position.ts'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'

it.for([100, 2_000])('names a damaged batch if %i records wait', async (recordCount) => {
  const timestamps = Array.from({ length: recordCount }, (_, offset) => offset)
  const corrupt = (batch: Buffer, baseOffset: number) =>
    baseOffset === 21 ? batch.fill(7, batch.length - 3) : batch
  // The casts are safe, because a read of one partition uses only these parts.
  const client = createFakeClient([{ timestamps, corrupt }]) as never
  const { readRows } = createRecordsService({
    ...systemRuntime,
    clientFor: () => client,
    schemasFor: () => null,
  })
  const context = {
    readRows,
    access: { address: () => ({}) },
    workspace: { read: async () => null },
  } as never
  const { connectionId, topic } = DEFAULT_SCAN_INPUT
  const { caveats, hasMore } = await explainPosition(
    context,
    { connectionId, topic, partition: 0, offset: 14 },
    new AbortController().signal,
  )
  expect({ caveats, hasMore }).toMatchObject({ caveats: [{ code: 'damaged' }], hasMore: recordCount > 100 })
})
