/** Decodes the events of the binary log of MySQL and MariaDB. An event of an unknown type is never passed over. */
import { inflateRawSync, inflateSync } from 'node:zlib'
import { MIB } from '../../../../../base/index.ts'
import { ConnectError } from '../../../../../data/serde/index.ts'
import { decompress, formatGuid } from '../../../../../protocol/index.ts'
import { ByteReader } from './byte-reader.ts'

const HEADER_BYTES = 19
const CHECKSUM_BYTES = 4
const MAX_INFLATED_BYTES = 1_024 * MIB
const IGNORABLE_FLAG = 0x80

const TYPES = {
  query: 2,
  rotate: 4,
  format: 15,
  xid: 16,
  loadQuery: 18,
  tableMap: 19,
  incident: 26,
  gtid: 33,
  anonymousGtid: 34,
  xaPrepare: 38,
  partialUpdate: 39,
  payload: 40,
  taggedGtid: 42,
  mariaGtid: 162,
  compressedQuery: 165,
}

/** Heartbeats, checkpoints, lists of GTIDs, comments, and the variables and files of a statement that follows. */
const TYPES_WITHOUT_CHANGES = new Set([
  3, 5, 9, 11, 13, 14, 17, 27, 28, 29, 35, 36, 37, 41, 160, 161, 163, 164,
])

/** Each layout has three consecutive types: for inserts, updates and deletes. */
const ROW_LAYOUTS = [
  { firstType: 23, hasExtraData: false, isCompressed: false },
  { firstType: 30, hasExtraData: true, isCompressed: false },
  { firstType: 166, hasExtraData: false, isCompressed: true },
  { firstType: 169, hasExtraData: true, isCompressed: true },
]

/** Where and when an event was logged. */
export interface EventHeader {
  readonly timeMs: number
  readonly serverId: number
  /** Both are 0 inside a transaction of MariaDB 11.4. */
  readonly startPos: number
  readonly endPos: number
}

/** Changed rows of one table. The lists say which columns the old and the new row contain. */
export interface RowsEvent {
  readonly type: 'rows'
  readonly tableId: number
  readonly beforeColumns: readonly boolean[] | null
  readonly afterColumns: readonly boolean[] | null
  readonly hasJsonDiffs: boolean
  readonly bytes: Buffer
}

type EventBody =
  | RowsEvent
  | { readonly type: 'rotate'; readonly file: string; readonly pos: number }
  | { readonly type: 'format' | 'commit' }
  | { readonly type: 'gtid'; readonly gtid: string | null; readonly beginsTransaction: boolean }
  | { readonly type: 'statement'; readonly database: string; readonly sql: string; readonly thread: number }
  | { readonly type: 'table'; readonly tableId: number; readonly bytes: Buffer }
  | { readonly type: 'gap'; readonly reason: string }

/** A decoded event. */
export type BinlogEvent = EventBody & EventHeader

/** Decodes the events of one connection, in their order. */
export class BinlogDecoder {
  #hasChecksums = false;

  /** One packet contains several events if it is a compressed transaction. */
  *decode(packet: Buffer): Generator<BinlogEvent> {
    const type = packet.readUInt8(4)
    if (type === TYPES.format) this.#hasChecksums = packet.at(-CHECKSUM_BYTES - 1) === 1
    const endPos = packet.readUInt32LE(13)
    const startPos = Math.max(0, endPos - packet.length)
    const outer = this.#hasChecksums ? packet.subarray(0, -CHECKSUM_BYTES) : packet
    for (const bytes of type === TYPES.payload ? splitPayload(outer) : [outer]) {
      const body = decodeBody(bytes)
      if (body !== null)
        yield {
          timeMs: bytes.readUInt32LE(0) * 1_000,
          serverId: bytes.readUInt32LE(5),
          startPos,
          endPos,
          ...body,
        }
    }
  }
}

/** Inflates an event or a column of MariaDB. The first byte is 0, or describes the format and the length field. */
export function inflateMariaDb(bytes: Buffer): Buffer {
  const [header = 0] = bytes
  if (header === 0) return bytes.subarray(1)
  const inflate = (header & 8) === 0 ? inflateSync : inflateRawSync
  return inflate(bytes.subarray(1 + (header & 7)), { maxOutputLength: MAX_INFLATED_BYTES })
}

function* splitPayload(bytes: Buffer): Generator<Buffer> {
  const reader = new ByteReader(bytes, HEADER_BYTES)
  const fields: number[] = []
  for (let id = reader.packed(); id !== 0; id = reader.packed())
    fields[id] = new ByteReader(reader.field()).packed()
  const [, , compression, inflatedBytes = 0] = fields
  if (inflatedBytes > MAX_INFLATED_BYTES)
    throw new ConnectError(
      `A compressed transaction in the binary log has more than ${MAX_INFLATED_BYTES / MIB} MiB.`,
    )
  let rest = compression === 0 ? decompress('zstd', reader.bytes(), inflatedBytes) : reader.bytes()
  while (rest.length > 0) {
    const sizeBytes = Math.max(HEADER_BYTES, rest.readUInt32LE(9))
    yield rest.subarray(0, sizeBytes)
    rest = rest.subarray(sizeBytes)
  }
}

function decodeBody(bytes: Buffer): EventBody | null {
  const type = bytes.readUInt8(4)
  const reader = new ByteReader(bytes, HEADER_BYTES)
  switch (type) {
    case TYPES.query:
    case TYPES.loadQuery:
    case TYPES.compressedQuery:
      return decodeStatement(type, reader)
    case TYPES.rotate:
      return { type: 'rotate', pos: Number(reader.uint64()), file: String(reader.bytes()) }
    case TYPES.format:
      return { type: 'format' }
    case TYPES.xid:
    case TYPES.xaPrepare:
      return { type: 'commit' }
    case TYPES.tableMap:
      return { type: 'table', tableId: reader.uint(6), bytes: reader.bytes().subarray(2) }
    case TYPES.gtid:
      reader.skip(1)
      return {
        type: 'gtid',
        gtid: `${formatGuid(reader.bytes(16))}:${reader.uint64()}`,
        beginsTransaction: false,
      }
    case TYPES.anonymousGtid:
    case TYPES.taggedGtid:
      return { type: 'gtid', gtid: null, beginsTransaction: false }
    case TYPES.mariaGtid: {
      const sequence = reader.uint64()
      const gtid = `${reader.uint(4)}-${bytes.readUInt32LE(5)}-${sequence}`
      return { type: 'gtid', gtid, beginsTransaction: (reader.uint(1) & 1) === 0 }
    }
    case TYPES.incident:
      return { type: 'gap', reason: 'The server reports that it could not log some changes.' }
    default:
      if (TYPES_WITHOUT_CHANGES.has(type) || (bytes.readUInt16LE(17) & IGNORABLE_FLAG) !== 0) return null
      return (
        decodeRows(type, reader) ?? {
          type: 'gap',
          reason: `The binary log has an event of the unknown type ${type}.`,
        }
      )
  }
}

function decodeStatement(type: number, reader: ByteReader): EventBody {
  const thread = reader.uint(4)
  reader.skip(4) // the duration
  const nameBytes = reader.uint(1)
  reader.skip(2) // the error code
  reader.skip(reader.uint(2) + (type === TYPES.loadQuery ? 13 : 0)) // the session's variables, and the loaded file
  const database = String(reader.bytes(nameBytes))
  reader.skip(1)
  const sql = String(type === TYPES.compressedQuery ? inflateMariaDb(reader.bytes()) : reader.bytes())
  return { type: 'statement', database, sql, thread }
}

function decodeRows(eventType: number, reader: ByteReader): RowsEvent | null {
  const hasJsonDiffs = eventType === TYPES.partialUpdate
  const type = hasJsonDiffs ? 31 : eventType
  const layout = ROW_LAYOUTS.find(({ firstType }) => type >= firstType && type <= firstType + 2)
  if (layout === undefined) return null
  const tableId = reader.uint(6)
  reader.skip(2)
  if (layout.hasExtraData) reader.skip(reader.uint(2) - 2)
  const columnCount = reader.packed()
  return {
    type: 'rows',
    tableId,
    hasJsonDiffs,
    beforeColumns: type === layout.firstType ? null : reader.flags(columnCount),
    afterColumns: type === layout.firstType + 2 ? null : reader.flags(columnCount),
    bytes: layout.isCompressed ? inflateMariaDb(reader.bytes()) : reader.bytes(),
  }
}
