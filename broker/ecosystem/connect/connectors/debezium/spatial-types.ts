/** Debezium's schemas for shapes and vectors. */
import { type Schema, Struct } from '../../../../data/serde/index.ts'
import { structOf } from './change-events.ts'

const SRID: Schema = { type: 'int32', optional: true }
const FLOAT64: Schema = { type: 'float64' }
const named = (name: string, doc: string) => ({ name: `io.debezium.data.geometry.${name}`, version: 1, doc })

/** Any shape, as well-known binary, with the id of its reference system. */
export const GEOMETRY = structOf(
  { ...named('Geometry', 'Geometry'), version: 2 },
  {
    wkb: { type: 'bytes' },
    srid: SRID,
    extensions: { type: 'map', keys: { type: 'string' }, values: { type: 'string' }, optional: true },
  },
)

/** A shape on the globe. */
export const GEOGRAPHY = structOf(named('Geography', 'Geography'), { wkb: { type: 'bytes' }, srid: SRID })

/** A shape that also has its coordinates as numbers. */
export const POINT = structOf(named('Point', 'Geometry (POINT)'), {
  x: FLOAT64,
  y: FLOAT64,
  wkb: { type: 'bytes', optional: true },
  srid: SRID,
})

/** PostgreSQL's line, on which ax + by + c is 0. */
export const LINE = structOf(named('Line', 'Geometry (LINE)'), { a: FLOAT64, b: FLOAT64, c: FLOAT64 })

/** PostgreSQL's circle. */
export const CIRCLE = structOf(named('Circle', 'Geometry (CIRCLE)'), { center: POINT, radius: FLOAT64 })

/** A vector that lists only its items other than 0. */
export const SPARSE_VECTOR = structOf(
  { name: 'io.debezium.data.SparseDoubleVector', version: 1, doc: 'Sparse double vector' },
  { dimensions: { type: 'int16' }, vector: { type: 'map', keys: { type: 'int16' }, values: FLOAT64 } },
)

/** `wkb` is little-endian. */
export function toPoint(wkb: Buffer, srid: number | null): Struct {
  return new Struct(POINT, [wkb.readDoubleLE(5), wkb.readDoubleLE(13), wkb, srid])
}

/** Returns the schema of a dense vector. */
export function vectorSchema(type: 'float32' | 'float64'): Schema {
  return {
    type: 'array',
    items: { type },
    name: `io.debezium.data.${type === 'float32' ? 'Float' : 'Double'}Vector`,
    version: 1,
  }
}
