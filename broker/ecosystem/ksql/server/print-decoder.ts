/** Turns the keys and values of any topic into text, for PRINT. */
import { BoundedCache } from '../../../base/index.ts'
import { detectWindowFormat, openSchemaCodec, readText, type SchemaCodec } from '../../../data/serde/index.ts'
import { readInt64, readSchemaFrame, type SchemaIdOrGuid } from '../../../protocol/index.ts'
import { describeOutage } from '../../../system/index.ts'
import { createCellWriter } from '../formats/cell-writer.ts'
import { KAFKA_CODECS } from '../formats/kafka-format.ts'
import { columnsOf, type DataSource, type Part } from '../plan/data-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { KsqlServer } from './ksql-server.ts'

const MAX_CODECS = 100
const TIME_BYTES = 8

/** A stream or table on the topic tells the types. Without one, they are guessed. Rejects while the registry is away. */
export function createPrintDecoder({ engine, registry }: KsqlServer, topic: string) {
  const source = engine.catalog.allSources().find((each) => each.topic === topic)
  const codecs = new BoundedCache<string, Promise<SchemaCodec | null>>(MAX_CODECS)
  const findCodec = (key: SchemaIdOrGuid, part: Part) =>
    registry
      .findById(key, `${topic}-${part}`)
      .then((schema) => schema && openSchemaCodec(schema))
      .catch((error: unknown) => (describeOutage(error) === null ? null : Promise.reject(error)))
  const decode = async (bytes: Buffer, part: Part): Promise<string> => {
    const declared = source && readDeclared(bytes, source, part)
    if (declared !== undefined) return declared
    const frame = readSchemaFrame(bytes)
    const codec =
      frame && (await codecs.getOrCreate(`${part} ${frame.key}`, () => findCodec(frame.key, part)))
    try {
      if (frame && codec) return codec.decode(bytes.subarray(frame.sizeBytes))
    } catch {
      // Bytes can look like a record with a schema by chance.
    }
    return guess(bytes)
  }
  return async (bytes: Buffer | null, part: Part): Promise<string | null> => {
    if (bytes === null) return null
    const timeCount = part === 'key' ? countWindowTimes(bytes, source) : 0
    const keyEnd = bytes.length - timeCount * TIME_BYTES
    if (timeCount === 0 || keyEnd < 0) return decode(bytes, part)
    const endMs = timeCount === 2 ? readInt64(bytes, keyEnd) : '-'
    return `[${await decode(bytes.subarray(0, keyEnd), part)}@${readInt64(bytes, bytes.length - TIME_BYTES)}/${endMs}]`
  }
}

function countWindowTimes(key: Buffer, source: DataSource | undefined): number {
  if (source !== undefined) return source.window === null ? 0 : source.window.type === 'SESSION' ? 2 : 1
  const format = detectWindowFormat(key, 0, key.length)
  return format === 'session-window' ? 2 : Number(format === 'time-window')
}

function readDeclared(bytes: Buffer, source: DataSource, part: Part): string | undefined {
  const type = source[part].format === 'KAFKA' ? columnsOf(source, part)[0]?.type : undefined
  // Any bytes pass for these two types, so PRINT would hide that the declaration is wrong.
  if (type === undefined || type.kind === 'STRING' || type.kind === 'BYTES') return undefined
  try {
    const value = KAFKA_CODECS[type.kind]?.read(bytes) ?? null
    return value === null ? undefined : createCellWriter(type)(value)
  } catch (error) {
    if (error instanceof KsqlError) return undefined
    throw error
  }
}

function guess(bytes: Buffer): string {
  const text = readText(bytes)
  if (typeof text === 'string') return text
  if (bytes.length === 4) return String(bytes.readInt32BE())
  return bytes.length === 8 ? String(readInt64(bytes, 0)) : `0x${bytes.toString('hex')}`
}
