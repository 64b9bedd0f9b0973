/** Compares the shortcuts of a scan with the general code, on generated batches. */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { Masker } from '#broker/data/masking/masker'
import { KafkaError } from '#broker/protocol'
import { splitBatches } from '#broker/protocol/record-batch'
import { encodeBatch, forEachRecord } from '#broker/protocol/record-batch-records'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import { createSearchFilter } from '#contract/types/record-filter'
import { toValueLines } from '#logic/records/value-lines'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { compileByteSearch } from '../filters/byte-search.ts'
import { RecordMatcher } from '../filters/record-matcher.ts'
import { toExportRow } from '../rows/export-row.ts'
import { maskRow } from '../rows/mask-records.ts'
import { createValueRowMaker } from '../rows/value-row.ts'
import { scan } from './scan.ts'

const PIECES = [
  'ab',
  'AB',
  'a/b',
  'é',
  '\n',
  '\ufeff',
  'x'.repeat(700),
  '{"schema":{"type":"int32"},"payload":1}',
  'a\\/b',
]

function generateBatches(random: SeededRandom) {
  const piece = () => Buffer.from(PIECES[random.below(PIECES.length + 3)] ?? [random.below(256)])
  const part = () =>
    random.below(4) === 0 ? null : Buffer.concat(Array.from({ length: random.below(4) }, piece))
  const record = () => ({
    timestampMs: 1,
    key: part(),
    value: part(),
    headers: random.below(3) === 0 ? [{ key: String(piece()), value: part() }] : [],
  })
  const bytes = Buffer.concat(
    Array.from({ length: 40 }, () =>
      encodeBatch({ records: Array.from({ length: 1 + random.below(12) }, record) }),
    ),
  )
  return { bytes, batches: splitBatches(bytes, 'strict') }
}

it.each(listSeeds(12))('writes the same line from a value row as from a whole row (seed %i)', (seed) => {
  const { bytes, batches } = generateBatches(new SeededRandom(seed))
  const formats = { key: 'auto', value: (['text', 'hex', 'int16'] as const)[seed % 6] ?? 'auto' } as const
  const decoded = new DecodedRecord(formats)
  const source = { topicId: null, partition: 0, formats, getDecodedPayload: decoded.getDecodedPayload }
  const isMasked = seed % 5 === 4
  const masker = {
    mask: (text: string) => text.replaceAll('a', '*'),
    hidesHeader: () => false,
    hideText: () => '*',
  } as unknown as Masker
  const toValueRow = createValueRowMaker(
    { ...DEFAULT_SCAN_INPUT, predicate: seed % 2 ? 'true' : '' },
    { isMasked },
  )
  for (const batch of batches) {
    const pairs: ReturnType<typeof toValueRow>[][] = []
    forEachRecord(bytes, batch, (record) => {
      decoded.decodedView(record)
      const rows = [toValueRow(record, batch, source), toExportRow(record, batch, source)]
      pairs.push(isMasked ? rows.map((row) => maskRow(row, masker, record)) : rows)
    })
    const [lines, expected] = [0, 1].map((side) => toValueLines(pairs.flatMap((pair) => pair[side] ?? [])))
    expect(String(lines?.bytes)).toBe(pairs.map((pair) => `${pair[1]?.value.text}\n`).join(''))
    expect(lines?.lossyRecord).toEqual(expected?.lossyRecord)
  }
})

it('finds a byte that is not printable at each place of a value', () => {
  const formats = { key: 'auto', value: 'auto' } as const
  const source = { topicId: null, partition: 0, formats, getDecodedPayload: () => null }
  const records = [0x00, 0x1f, 0x80, 0xff].flatMap((byte) =>
    Array.from({ length: 37 }, (_, index) => ({
      timestampMs: 1,
      key: null,
      value: Buffer.alloc(37, 'a').fill(byte, index, index + 1),
    })),
  )
  const bytes = encodeBatch({ records })
  const toValueRow = createValueRowMaker(DEFAULT_SCAN_INPUT, { isMasked: false })
  const kinds: string[] = []
  for (const batch of splitBatches(bytes, 'strict'))
    forEachRecord(bytes, batch, (record) => void kinds.push(toValueRow(record, batch, source).value.kind))
  expect(kinds).toEqual(records.map(() => 'binary'))
})

it.each(listSeeds(12))('rules out records, but none that matches (seed %i)', (seed) => {
  const { bytes, batches } = generateBatches(new SeededRandom(seed))
  const filter = { ...createSearchFilter(['ab', 'a/b'][seed % 3] ?? 'xA'), isCaseSensitive: seed % 2 === 0 }
  const matcher = new RecordMatcher({ filters: [filter], predicate: '' })
  const { decoder } = new DecodedRecord()
  let ruledOutCount = 0
  for (const batch of batches)
    forEachRecord(bytes, batch, (record) => {
      if (matcher.canMatch(record, decoder)) return
      ruledOutCount += 1
      expect(matcher.matches(record, 0)).toBe(false)
    })
  expect(ruledOutCount).toBeGreaterThan(0)
})

it('finds a text across the ends of the chunks of a search', () => {
  const positions = [1, 16, 17, 33].flatMap((kib) => [0, 1, 2, 3].map((back) => kib * 1024 - back))
  const search = compileByteSearch('abc', false)
  expect(positions.map((position) => search(Buffer.from(`${'x'.repeat(position)}ABC`)))).toEqual(positions)
})

it('returns the records that it has fetched ahead before it gives up a partition', async () => {
  // The second partition waits with a full buffer, because the first has the older records.
  const fakeClient = createFakeClient(
    [1, 2].map((timestampMs) => ({ timestamps: Array(400).fill(timestampMs) })),
  )
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) =>
    (await fakeClient.fetchBatches(await nextTurn(query))).map((response, index) =>
      response.partition === 1 && query.partitions[index]?.fetchOffset === 140
        ? { ...response, error: new KafkaError('CORRUPT_MESSAGE') }
        : response,
    )
  const events = scan({
    ...systemRuntime,
    client: { ...fakeClient, fetchBatches },
    input: { ...DEFAULT_SCAN_INPUT, limit: Number.MAX_SAFE_INTEGER },
    toRow: toExportRow,
    signal: new AbortController().signal,
  })
  let rowCount = 0
  for await (const event of events) if (event.type === 'records') rowCount += event.records.length
  expect(rowCount).toBe(540)
})
