/**
 * The work of a prefilter thread: it tests the records of fetched batches, and names those that the scan must still look at.
 *
 * A prefilter decides only one thing: that a record is an ordinary miss. It leaves all else to the scan, which tests such a
 * record again: a match, a condition that fails or is slow, a payload that does not decode, a time that cannot be read, and a
 * schema that this thread lacks. So rows, counts, warnings and errors all come from the same code as without a prefilter.
 */
import type { MessagePort } from 'node:worker_threads'
import { LONG_BYTES } from '#broker/base'
import type { SchemaText } from '#broker/data/serde'
import { BatchRecordReader, type RecordView, type SchemaIdOrGuid, splitBatches } from '#broker/protocol'
import type { ScanInput } from '#contract/kafka/messages'
import type { SchemaDecoder, TopicFormats } from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { RecordMatcher } from '../filters/record-matcher.ts'

/** The scan fails if 64 records in a row take two seconds. It must see such records itself, so this is below 2,000 / 64. */
const MAX_RECORD_MS = 25

/** What a thread needs to know of its scan. */
export interface PrefilterJob extends Pick<ScanInput, 'filters' | 'predicate'> {
  readonly formats: TopicFormats
  readonly hasRegistry: boolean
}

export interface PrefilterRequest {
  readonly partition: number
  /** Whole batches, as they were fetched. */
  readonly bytes: Uint8Array
  /** Those that this thread has not received yet. */
  readonly schemas: readonly (readonly [SchemaIdOrGuid, SchemaText])[]
}

/** The offsets of the records that are not ruled out, or null if the thread could not read the batches. */
export type PrefilterAnswer = ReadonlySet<number> | null

/** Answers each request on the port, in their order. */
export async function servePrefilter(job: PrefilterJob, port: MessagePort): Promise<void> {
  const codecs = job.hasRegistry ? await import('#broker/data/serde/vendor-codec') : null
  const decoders = new Map<SchemaIdOrGuid, SchemaDecoder>()
  // Whatever looks like an id of any registry counts as one, so a payload is either decoded as in the scan, or not at all.
  const schemas = codecs && { find: (key: SchemaIdOrGuid) => decoders.get(key), serves: () => true }
  const isMiss = compileMissTest(job, new DecodedRecord(job.formats, schemas))
  const answer = ({ partition, bytes, schemas: newSchemas }: PrefilterRequest): PrefilterAnswer => {
    const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    const offsets = new Set<number>()
    try {
      for (const [key, schema] of newSchemas)
        if (codecs !== null) decoders.set(key, { schema, codec: codecs.openCodecOfKey(key, schema) })
      for (const batch of splitBatches(buffer, 'strict')) {
        if (batch.isControl) continue
        const records = new BatchRecordReader(buffer, batch)
        while (records.next()) if (!isMiss(records.view, partition)) offsets.add(records.view.offset)
      }
      return offsets
    } catch {
      return null // the scan meets the same damaged batch or failing condition, and reports it
    }
  }
  port.on('message', (request: PrefilterRequest) => port.postMessage(answer(request)))
}

function compileMissTest(job: PrefilterJob, decoded: DecodedRecord) {
  const matcher = new RecordMatcher(job)
  /** Only the subjects of a schema, which the scan has, tell a payload of eight bytes from a Long. */
  const mayBeLong = (part: 'key' | 'value') => {
    const schema = decoded.schemaOf(part)
    return (
      schema !== null &&
      (schema.payload.rawBytes.length === LONG_BYTES || decoded.decoder.mayBeWindowed(part))
    )
  }
  return (record: RecordView, partition: number): boolean => {
    if (!matcher.canMatch(record, decoded.decoder)) return true
    if (decoded.resolveSchemasOrGetMissingId(record) !== null) return false
    if (mayBeLong('key') || mayBeLong('value')) return false
    const startMs = performance.now()
    matcher.unreadableTime = null
    if (matcher.matches(decoded.decodedView(record), partition)) return false
    return (
      matcher.unreadableTime === null &&
      decoded.findFailure(false) === null &&
      performance.now() - startMs < MAX_RECORD_MS
    )
  }
}
