/**
 * A row with only the whole value, for `toValueLines`. Printable ASCII stays bytes. The kind of a text does not tell JSON
 * from other text, which would need a parse.
 */
import { int64ToJson } from '#broker/protocol'
import type { PayloadPreview, ScanInput } from '#contract/kafka/messages'
import { isUtf8 } from '../../decode/index.ts'
import { compileTimeRange } from '../time-range.ts'
import { toFullPayload } from './export-row.ts'
import { readPlainText } from './payload.ts'
import type { toRecordRow } from './record-rows.ts'

const NO_PAYLOAD: PayloadPreview = { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }

/** With `isMasked`, every value becomes a text, because masking changes only texts. */
export function createValueRowMaker(
  input: Pick<ScanInput, 'filters' | 'predicate' | 'from' | 'to'>,
  { isMasked }: { readonly isMasked: boolean },
): typeof toRecordRow {
  // A row that points into a fetch response keeps all of it in memory, so the few matches of a search are copied.
  const isSearch = input.filters.length > 0 || input.predicate !== '' || compileTimeRange(input) !== null
  let batchBytes: Buffer | null = null
  let words: DataView = new DataView(new ArrayBuffer(0))
  let memory = { buffer: words.buffer, start: 0 }
  return (record, batch, { topicId, partition, formats, getDecodedPayload }) => {
    const { bytes, valueStart, valueEnd, headerCount } = record
    if (bytes !== batchBytes) {
      memory = { buffer: bytes.buffer, start: bytes.byteOffset }
      words = new DataView(memory.buffer, memory.start, bytes.length)
    }
    batchBytes = bytes
    if (headerCount > 0) record.headers() // throws for damaged headers, as in the other outputs
    const decoded = getDecodedPayload('value')
    const sizeBytes = valueStart < 0 ? 0 : valueEnd - valueStart
    const isText = decoded === null && sizeBytes > 0 && isUtf8(formats.value)
    const asciiBytes =
      isText && !isMasked && isPlainAscii(words, valueStart, valueEnd)
        ? new Uint8Array(memory.buffer, memory.start + valueStart, sizeBytes)
        : undefined
    let value = NO_PAYLOAD
    if (asciiBytes === undefined) {
      const text = isText
        ? readPlainText(bytes.subarray(valueStart, valueEnd), formats.value, sizeBytes)
        : null
      value =
        text === null
          ? toFullPayload(record.value(), formats.value, decoded)
          : { kind: 'text', sizeBytes, text, isTruncated: false }
    }
    return {
      topicId,
      partition,
      offset: record.offset,
      timestampMs: int64ToJson(record.timestampMs),
      timestampType: batch.timestampType === 'LogAppendTime' ? 'logAppendTime' : 'createTime',
      key: NO_PAYLOAD,
      value,
      asciiBytes: isSearch ? asciiBytes?.slice() : asciiBytes,
      headerCount,
      sizeBytes: record.end - (record.keyStart < 0 ? record.keyEnd : record.keyStart),
    }
  }
}

/** True if all bytes are from 0x20 to 0x7f. Any other byte has its highest bit set before or after the subtraction. */
function isPlainAscii(words: DataView, start: number, end: number): boolean {
  let bits = 0
  let position = start
  // Four words in each turn, because the checks of a turn cost more than a word.
  for (; position + 16 <= end; position += 16)
    bits |=
      markBytes(words.getInt32(position, true)) |
      markBytes(words.getInt32(position + 4, true)) |
      markBytes(words.getInt32(position + 8, true)) |
      markBytes(words.getInt32(position + 12, true))
  for (; position < end; position += 1) bits |= words.getInt8(position) - 0x20
  return (bits & 0x8080_8080) === 0
}

const markBytes = (word: number): number => word | (word - 0x2020_2020)
