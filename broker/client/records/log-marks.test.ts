import { expect, it } from 'vitest'
import { type BatchHeader, readBatchHeader } from '../../protocol/record-batch.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { LogMarks } from './log-marks.ts'

function toBatch(baseOffset: number, { count = 4, text = 'a', startMs = 0 } = {}): BatchHeader {
  const records = Array.from({ length: count }, (_, index) => ({
    key: null,
    value: Buffer.from(text),
    timestampMs: startMs + baseOffset + index,
  }))
  return readBatchHeader(encodeBatch({ baseOffset, records }), 0)
}

function check(known: readonly BatchHeader[], findAt: (offset: number) => BatchHeader | null) {
  const marks = new LogMarks(true)
  for (const batch of known) marks.add([batch])
  marks.doubt()
  let probeCount = 0
  for (; marks.probe !== null; probeCount += 1) marks.noteProbe(marks.probe, findAt(marks.probe.baseOffset))
  return { probeCount, commonEndOffset: marks.divergence?.commonEndOffset }
}

it.for<[string, BatchHeader | null]>([
  ['the same batch', toBatch(8)],
  ['a batch that retention has deleted', null],
  ['a batch that compaction has removed', toBatch(20)],
  ['a batch that compaction has thinned out', { ...toBatch(8), crc: 1, recordCount: 1 }],
  ['the same records in a longer batch', toBatch(8, { count: 9 })],
  ['the same records in an earlier batch', toBatch(2, { count: 9 })],
])('sees no change in %s', ([, found]) => {
  expect(check([toBatch(8)], () => found)).toEqual({ probeCount: 1, commonEndOffset: undefined })
})

it.for<[string, BatchHeader]>([
  ['other values', toBatch(8, { text: 'b' })],
  ['another epoch', { ...toBatch(8), partitionLeaderEpoch: 9 }],
  ['newer records in a batch of another size', toBatch(6, { count: 9, startMs: 500 })],
])('sees a change in %s', ([, found]) => {
  expect(check([toBatch(8)], () => found).commonEndOffset).toBeNull()
})

it('finds a common batch with few probes, and never one beyond the change', () => {
  const known = Array.from({ length: 1_000 }, (_, index) => toBatch(4 * index))
  for (const changedFrom of [4, 1_200, 3_900, 3_996]) {
    const { probeCount, commonEndOffset } = check(known, (offset) =>
      toBatch(offset, { text: offset < changedFrom ? 'a' : 'b' }),
    )
    expect(probeCount).toBeLessThan(10)
    expect(commonEndOffset).toBeLessThanOrEqual(changedFrom)
    if (changedFrom >= 3_900) expect(commonEndOffset).toBe(changedFrom)
  }
})
