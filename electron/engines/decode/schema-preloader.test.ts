import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { FetchedBatches } from '#broker/client/records/fetched-batches'
import { PartitionReader } from '#broker/client/records/partition-reader'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { type SchemaIdOrGuid, withSchemaFrame } from '#broker/protocol/schema-frame'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { RecordDecoder } from './record-decoder.ts'
import type { SchemaDecoder } from './schema-decoders.ts'
import { SchemaPreloader } from './schema-preloader.ts'

const SCHEMA: SchemaText = { type: 'AVRO', text: '"string"', references: [] }
const CODEC = openSchemaCodec(SCHEMA)
const FORMATS = { ...AUTOMATIC_FORMATS, topic: 'events' }

const listIds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

interface Read {
  readonly ids: readonly number[]
  readonly toKey?: (id: number) => Buffer | null
  readonly isKnown?: (key: SchemaIdOrGuid) => boolean
  readonly limit?: number
}

/** Reads like a scan. The registry answers all open requests together, which is one round. */
async function read({ ids, toKey = () => null, isKnown = () => true, limit = ids.length }: Read) {
  const records = ids.map((id) => ({
    timestampMs: 0,
    key: toKey(id),
    value: withSchemaFrame(id, CODEC.encode(`"event ${id}"`)),
    headers: [],
  }))
  const batches = [0, 100].flatMap((baseOffset) =>
    baseOffset < ids.length
      ? encodeBatch({ records: records.slice(baseOffset, baseOffset + 100), baseOffset, compression: 'gzip' })
      : [],
  )
  const reader = new PartitionReader({ topic: 'events', partition: 0 }, { offset: 0 })
  const fetched = { records: Buffer.concat(batches), abortedTransactions: [] }
  // The batches need no other field of a response.
  reader.addFetchedBatches(new FetchedBatches(fetched as never, { offset: 0, isolation: 'readUncommitted' }))
  const decoders = new Map<SchemaIdOrGuid, SchemaDecoder>()
  const requests = new Map<SchemaIdOrGuid, PromiseWithResolvers<void>>()
  const schemas = {
    find: (key: SchemaIdOrGuid) => decoders.get(key),
    load: (key: SchemaIdOrGuid) => {
      const request = requests.get(key) ?? Promise.withResolvers<void>()
      requests.set(key, request)
      return request.promise
    },
  }
  const preloader = new SchemaPreloader({ formats: FORMATS, schemas, maxRecords: limit })
  const decoder = new RecordDecoder(FORMATS, schemas)
  const texts: (string | null)[] = []
  for (let roundCount = 0; ; roundCount += 1) {
    reader.read((record) => {
      const key = decoder.prepare(record)
      if (key !== null) void schemas.load(key)
      if (key !== null) return 'again'
      const value = decoder.decode('value')
      return texts.push(value !== null && 'text' in value ? value.text : null) < limit
    })
    if (texts.length === limit) return { texts, roundCount, requestCount: requests.size }
    preloader.preload(reader)
    for (const [key, { resolve }] of requests) {
      decoders.set(key, isKnown(key) ? { schema: SCHEMA, codec: CODEC } : { reason: 'No.', cause: 'missing' })
      resolve()
    }
    await setImmediate()
  }
}

it('loads 200 schemas in four rounds, and leaves the records to the read', async () => {
  const ids = listIds(200)
  const texts = ids.map((id) => `"event ${id}"`)
  expect(await read({ ids })).toEqual({ texts, roundCount: 4, requestCount: 200 })
})

it('requests no schema of a record beyond the limit of the read', async () => {
  expect(await read({ ids: listIds(200), limit: 5 })).toMatchObject({ roundCount: 1, requestCount: 5 })
})

it('returns to parallel loads after a deleted schema', async () => {
  const { texts, roundCount } = await read({ ids: listIds(200), isKnown: (key) => key !== 3 })
  expect(texts.filter((text) => text === null)).toHaveLength(1)
  expect(roundCount).toBeLessThanOrEqual(6)
})

it('does not take the Long keys of the next records for schema ids', async () => {
  const toKey = (id: number) => withSchemaFrame(100_000 + id, Buffer.alloc(3))
  const { requestCount } = await read({ ids: listIds(200), toKey, isKnown: (key) => Number(key) <= 200 })
  expect(requestCount).toBe(200 + 10)
})

it('requests one id at a time while the registry knows none', async () => {
  const { roundCount } = await read({ ids: listIds(30), isKnown: () => false })
  expect(roundCount).toBe(1 + (30 - 8))
})
