/** Converts PostgreSQL's geometric types, and those of PostGIS and pgvector, between their text and Debezium's values. */
import { isMap, Struct, type Value } from '../../../../data/serde/index.ts'
import type { ColumnType } from '../debezium/column-types.ts'
import {
  CIRCLE,
  GEOGRAPHY,
  GEOMETRY,
  LINE,
  POINT,
  SPARSE_VECTOR,
  toPoint,
  vectorSchema,
} from '../debezium/spatial-types.ts'

const WKB = { point: 1, lineString: 2, polygon: 3 }
/** Set in the type of PostGIS's extended binary if the id of a reference system follows. */
const SRID_FLAG = 0x2000_0000

const readNumbers = (text: string) => text.match(/[^,:/()[\]{}<>]+/g)?.map(Number) ?? []

/** Returns null for any other type. */
export function mapShapeType(name: string): ColumnType | null {
  switch (name) {
    case 'point':
      return { schema: POINT, parse: (text) => toPoint(writeWkb([WKB.point], readNumbers(text)), null) }
    case 'line':
      return { schema: LINE, parse: (text) => new Struct(LINE, readNumbers(text)) }
    case 'circle':
      return {
        schema: CIRCLE,
        parse: (text) => {
          const [x = 0, y = 0, radius = 0] = readNumbers(text)
          return new Struct(CIRCLE, [toPoint(writeWkb([WKB.point], [x, y]), null), radius])
        },
      }
    case 'lseg':
    case 'path':
    case 'box':
    case 'polygon':
      return { schema: GEOMETRY, parse: (text) => toGeometry(name, text) }
    case 'geometry':
    case 'geography': {
      const schema = name === 'geometry' ? GEOMETRY : GEOGRAPHY
      return {
        schema,
        parse: (text) => {
          const wkb = Buffer.from(text, 'hex')
          return new Struct(schema, [wkb, readUint32(wkb, 1) & SRID_FLAG ? readUint32(wkb, 5) : null])
        },
      }
    }
    case 'vector':
      return { schema: vectorSchema('float64'), parse: readNumbers }
    case 'halfvec':
      return { schema: vectorSchema('float32'), parse: (text) => readNumbers(text).map(Math.fround) }
    case 'sparsevec':
      return {
        schema: SPARSE_VECTOR,
        parse: (text) => {
          const numbers = readNumbers(text)
          return new Struct(SPARSE_VECTOR, [numbers.pop() ?? 0, new Map(toPairs(numbers))])
        },
      }
    default:
      return null
  }
}

/** Returns the text for a column of the type `name`, or null if that is no shape. @throws DataError. */
export function formatShape(name: string, shape: Struct): string | null {
  const list = (struct: Value, ...fields: string[]) =>
    fields.map((field) => (struct instanceof Struct ? Number(struct.get(field)) : '')).join(',')
  if (name === 'point') return `(${list(shape, 'x', 'y')})`
  if (name === 'line') return `{${list(shape, 'a', 'b', 'c')}}`
  if (name === 'circle') return `<(${list(shape.get('center'), 'x', 'y')}),${list(shape, 'radius')}>`
  if (name === 'sparsevec') {
    const items = shape.get('vector')
    return isMap(items)
      ? `{${[...items].map((pair) => pair.map(Number).join(':')).join(',')}}/${list(shape, 'dimensions')}`
      : null
  }
  const wkb = /^(lseg|path|box|polygon|geometry|geography)$/.test(name) ? shape.get('wkb') : null
  if (!Buffer.isBuffer(wkb)) return null
  if (name.startsWith('geo')) return withSrid(wkb, Number(shape.get('srid'))).toString('hex')
  const numbers: number[] = []
  for (let position = readUint32(wkb, 1) === WKB.polygon ? 13 : 9; position + 8 <= wkb.length; position += 8)
    numbers.push(wkb[0] === 1 ? wkb.readDoubleLE(position) : wkb.readDoubleBE(position))
  const points = toPairs(numbers).map((pair) => `(${pair.join(',')})`)
  if (name === 'box') return `${points[0]},${points[2]}`
  if (name === 'polygon') return `(${points.slice(0, Math.max(1, points.length - 1)).join(',')})`
  const extensions = shape.get('extensions')
  return isMap(extensions) && extensions.get('closed') === 'true'
    ? `(${points.join(',')})`
    : `[${points.join(',')}]`
}

/** Returns PostGIS's extended binary, or for the id 0, standard well-known binary. */
export function withSrid(wkb: Buffer, srid: number): Buffer {
  const type = readUint32(wkb, 1)
  const header = writeWkb(
    srid === 0 ? [(type & ~SRID_FLAG) >>> 0] : [(type | SRID_FLAG) >>> 0, srid],
    [],
  ).subarray(1)
  return Buffer.concat([
    wkb.subarray(0, 1),
    wkb[0] === 1 ? header : header.swap32(),
    wkb.subarray(type & SRID_FLAG ? 9 : 5),
  ])
}

function toGeometry(name: string, text: string): Struct {
  const given = readNumbers(text)
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = given
  const isRing = name === 'box' || name === 'polygon'
  const numbers = name === 'box' ? [x1, y1, x1, y2, x2, y2, x2, y1, x1, y1] : given
  if (isRing && (numbers.at(-2) !== x1 || numbers.at(-1) !== y1)) numbers.push(x1, y1)
  const extensions = new Map([['type', name]])
  if (name === 'path') extensions.set('closed', String(text.startsWith('(')))
  const header = isRing ? [WKB.polygon, 1] : [WKB.lineString]
  return new Struct(GEOMETRY, [writeWkb([...header, numbers.length / 2], numbers), null, extensions])
}

/** Little-endian. `header` is the type and the counts. */
function writeWkb(header: readonly number[], coordinates: readonly number[]): Buffer {
  const wkb = Buffer.alloc(1 + header.length * 4 + coordinates.length * 8)
  let position = wkb.writeUInt8(1)
  for (const value of header) position = wkb.writeUInt32LE(value, position)
  for (const value of coordinates) position = wkb.writeDoubleLE(value, position)
  return wkb
}

function readUint32(wkb: Buffer, position: number): number {
  return wkb[0] === 1 ? wkb.readUInt32LE(position) : wkb.readUInt32BE(position)
}

function toPairs(numbers: readonly number[]): [number, number][] {
  return Array.from({ length: numbers.length >> 1 }, (_, index) => [
    numbers[index * 2] ?? 0,
    numbers[index * 2 + 1] ?? 0,
  ])
}
