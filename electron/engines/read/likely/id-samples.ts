/** Lists the ids in some records of a fetch: the key, the headers, and each field. */

import type { FetchedBatches } from '#broker/client'
import { openEnvelope, ValueView } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import { readText } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import { readInteger } from '#logic/records/hex-text'
import type { SchemaLoader } from '../../decode/index.ts'
import type { DecodedRecord } from '../decoded-record.ts'
import { MaskedView } from '../filters/masked-view.ts'
import { MAX_ID_CHARACTERS } from './id-text.ts'

/** For one fetch. */
const MAX_SAMPLES = 45
const MAX_SCHEMA_LOADS = 8
/** For one key or value. */
const MAX_PARSED_BYTES = 32_768
const MAX_FIELDS = 200

export interface IdSample {
  readonly offset: number
  readonly timeMs: number
  /** The bytes that the partitioner has seen. */
  readonly key: Buffer | null
  /** Returns the bytes of another key in the same schema. Null if the key has none. @throws PayloadError. */
  readonly encodeKey: ((json: string) => Buffer) | null
  /** By place, such as `key`, `header trace` or `value data id`. */
  readonly ids: ReadonlyMap<string, string>
}

export interface SampleTools {
  readonly record: DecodedRecord
  readonly schemas: SchemaLoader | null
  /** Set if the filters see masked records. Where a search reads must not reveal a hidden value either. */
  readonly masker: Masker | null
}

/** Returns samples that are spread over the batches. @throws KafkaError for a damaged batch. */
export async function sampleIds(batches: FetchedBatches, tools: SampleTools): Promise<IdSample[]> {
  const samples: IdSample[] = []
  const step = (batches.endOffset - batches.nextOffset) / MAX_SAMPLES
  let nextOffset = batches.nextOffset
  for (let loadCount = 0; loadCount <= MAX_SCHEMA_LOADS; loadCount += 1) {
    const loads: unknown[] = []
    batches.read(batches.endOffset, (record) => {
      if (record.offset < nextOffset) return true
      const missingId = tools.record.resolveSchemasOrGetMissingId(record)
      if (missingId !== null) loads.push(tools.schemas?.load(missingId))
      if (missingId !== null) return 'again'
      nextOffset = record.offset + step
      samples.push(toSample(record, tools))
      return true
    })
    if (loads.length === 0) break
    await loads[0]
  }
  return samples
}

function toSample(stored: RecordView, { record, masker }: SampleTools): IdSample {
  const decoded = record.decodedView(stored)
  const view = masker === null ? decoded : new MaskedView(decoded, masker)
  const ids = new Map<string, string>()
  addIds(ids, 'key', view.key())
  addIds(ids, 'value', view.value())
  for (const { key, value } of view.headers().slice(0, MAX_FIELDS)) addIds(ids, `header ${key}`, value)
  const key = stored.key()
  const schema = record.decoder.codecOf('key')
  const frame = key && schema && Buffer.from(key.subarray(0, key.length - schema.bytes.length))
  return {
    offset: stored.offset,
    timeMs: Number(stored.timestampMs),
    key: key && Buffer.from(key),
    encodeKey: frame && schema && ((json) => Buffer.concat([frame, schema.codec.encode(json)])),
    ids,
  }
}

function addIds(ids: Map<string, string>, place: string, bytes: Buffer | null): void {
  if (bytes === null) return
  const add = (name: string, id: string) =>
    id.length <= MAX_ID_CHARACTERS && !ids.has(name) && ids.set(name, id)
  const isShort = bytes.length <= MAX_ID_CHARACTERS
  const text = isShort ? readText(bytes) : bytes.toString('utf8', 0, MAX_PARSED_BYTES)
  const integer = isShort ? readInteger(bytes.toString('hex')) : null
  if (integer !== null) add(`${place} integer`, integer)
  if (typeof text !== 'string') {
    const hex = bytes.toString('hex')
    add(`${place} hex`, hex)
    add(`${place} pairs`, hex.replaceAll(/(..)(?=.)/g, '$1 '))
    add(`${place} uuid`, hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5'))
    return
  }
  add(place, text)
  if (!/^\s{0,8}["[{]/.test(text)) return
  const scalars = ValueView.open(openEnvelope(text)).listScalars({ entersStrings: true })
  for (const scalar of scalars.slice(0, MAX_FIELDS))
    add(`${place} . ${scalar.storedPath.join(' ')}`, scalar.text)
}
