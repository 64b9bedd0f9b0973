import { assert } from '#broker/base'
import { encodeBatch, forEachRecord, isCrcValid, readBatchHeader } from '#broker/protocol'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { toRecordRow } from '../../engines/read/index.ts'

/** Enough for the batch to need the native checksum and decoder, and for V8 to optimize the loop over its records. */
const RECORD_COUNT = 2_000
const ROW_COUNT = 100

/** Reads a made-up batch, so that the first real one finds its libraries loaded and its code compiled. No cluster is asked. */
export function rehearseRead(): void {
  const records = Array.from({ length: RECORD_COUNT }, (_, id) => ({
    timestampMs: 1_700_000_000_000 + id,
    key: Buffer.from(`key-${id}`),
    value: Buffer.from(JSON.stringify({ id, share: id / 7 })),
    headers: [],
  }))
  const batch = encodeBatch({ records, compression: 'lz4' })
  const header = readBatchHeader(batch, 0)
  assert(isCrcValid(batch, header), 'a new batch has a valid checksum')
  const source = { topicId: null, partition: 0, formats: AUTOMATIC_FORMATS, getDecodedPayload: () => null }
  forEachRecord(batch, header, (record) => {
    if (record.offset < ROW_COUNT) toRecordRow(record, header, { ...source, readsWideValues: true })
  })
}
