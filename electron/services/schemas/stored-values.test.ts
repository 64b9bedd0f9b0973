/** Writes values with one schema and reads them with the next through avsc and protobufjs. The check must object exactly if one changes. */
import avsc from 'avsc'
import * as fc from 'fast-check'
import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { schemaFormats } from '#broker/ecosystem/registry/index'
import { checkCompatibilityLevels } from './check-draft.ts'
import { compareVersions } from './fields/compare-fields.ts'

const RUNS = { seed: 152, numRuns: 600 }

function resolve(type: 'AVRO' | 'PROTOBUF', text: string) {
  return { type, text, references: [], parsed: schemaFormats[type].parse(text, []) }
}

/** Returns null if a registry refuses the last text anyway. */
function isObjected(type: 'AVRO' | 'PROTOBUF', texts: readonly string[]): boolean | null {
  const versions = texts.slice(0, -1).map((text, index) => ({ ...resolve(type, text), version: index + 1 }))
  const { levels, harms } = checkCompatibilityLevels(resolve(type, texts.at(-1) ?? ''), versions)
  return levels.find(({ level }) => level === 'BACKWARD')?.problemCount === 0 ? harms.length > 0 : null
}

interface AvroCase {
  readonly type: unknown
  readonly values: readonly unknown[]
  /** What the specification says that a decoded value means. */
  readonly meaning?: (value: never) => string
}

const decimal = (precision: number, scale: number): AvroCase => ({
  type: { type: 'bytes', logicalType: 'decimal', precision, scale },
  values: [Buffer.from((10 ** precision - 1).toString(16).padStart(12, '0'), 'hex')],
  meaning: (bytes: Buffer) =>
    bytes.length === 6
      ? `amount ${Number((bytes.readIntBE(0, 6) / 10 ** scale).toPrecision(precision))}`
      : 'no amount',
})
const time = (type: string, logicalType: string, origin: string, unitMs: number): AvroCase => ({
  type: { type, logicalType },
  values: [20_001],
  meaning: (count: number) => `${count * unitMs} ms after ${origin}`,
})
const symbols = (...names: string[]): AvroCase => ({
  type: { type: 'enum', name: 'E', symbols: ['NONE', ...names], default: 'NONE' },
  values: names,
})

/** A change stays within a family, so that most changes are compatible. avsc has no longs that a double would round. */
const AVRO_FAMILIES: readonly (readonly AvroCase[])[] = [
  [
    { type: 'int', values: [2 ** 31 - 1] },
    { type: 'long', values: [2 ** 52 + 1] },
    { type: 'float', values: [0.5] },
  ],
  [
    { type: 'int', values: [2 ** 31 - 1] },
    { type: 'float', values: [0.5] },
    { type: 'double', values: [0.1] },
  ],
  [
    { type: 'string', values: ['é'] },
    { type: 'bytes', values: [Buffer.from([255])] },
  ],
  [decimal(6, 2), decimal(9, 2), decimal(9, 3)],
  [
    time('long', 'timestamp-millis', '1970', 1),
    time('long', 'timestamp-micros', '1970', 0.001),
    time('long', 'local-timestamp-millis', 'local 1970', 1),
    time('int', 'date', '1970', 86_400_000),
    time('int', 'time-millis', 'midnight', 1),
  ],
  [symbols('A'), symbols('A', 'B'), symbols('B', 'A'), symbols('B', 'C')],
]

const WRAPPERS = [
  { type: (type: unknown) => type, wrap: (value: unknown) => value },
  { type: (type: unknown) => ['null', type], wrap: (value: unknown) => value },
  { type: (items: unknown) => ({ type: 'array', items }), wrap: (value: unknown) => [value] },
  { type: (values: unknown) => ({ type: 'map', values }), wrap: (value: unknown) => ({ key: value }) },
]

const unwrap = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Buffer.isBuffer(value)
    ? unwrap(Object.values(value)[0])
    : value

const record = (...fields: unknown[]) => JSON.stringify({ type: 'record', name: 'R', fields })

it('objects to an Avro change exactly if a stored value gets another meaning', async () => {
  const pair = fc
    .constantFrom(...AVRO_FAMILIES)
    .chain((family) => fc.tuple(fc.constantFrom(...family), fc.constantFrom(...family)))
  const counts = { valid: 0, harmful: 0 }
  const property = fc.property(
    pair,
    fc.constantFrom(...WRAPPERS),
    fc.boolean(),
    ([from, to], wrapper, isRenamed) => {
      const oldText = record({ name: 'f', type: wrapper.type(from.type) })
      const name = isRenamed ? { name: 'g', aliases: ['f'] } : { name: 'f' }
      const newText = record(
        { ...name, type: wrapper.type(to.type) },
        { name: 'added', type: 'int', default: 0 },
      )
      const verdict = isObjected('AVRO', [oldText, newText])
      if (verdict === null) return
      const [writer, reader] = [
        avsc.Type.forSchema(JSON.parse(oldText)),
        avsc.Type.forSchema(JSON.parse(newText)),
      ]
      const describe = ({ meaning }: AvroCase, value: unknown) =>
        meaning?.(value as never) ??
        Buffer.from(Buffer.isBuffer(value) ? value : String(value)).toString('hex')
      const isHarmful = from.values.some((value) => {
        const read = reader.fromBuffer(
          writer.toBuffer({ f: wrapper.wrap(value) }),
          reader.createResolver(writer),
        )
        // avsc leaves the rounding of a promotion to the next write.
        return describe(from, value) !== describe(to, unwrap(reader.fromBuffer(reader.toBuffer(read))))
      })
      counts[isHarmful ? 'harmful' : 'valid'] += 1
      expect(verdict).toBe(isHarmful)
    },
  )
  await fc.assert(property, RUNS)
  expect(Math.min(counts.valid, counts.harmful)).toBeGreaterThan(80)
})

const PROTO_VALUES: Readonly<Record<string, readonly unknown[]>> = {
  int32: [-5, 2 ** 31 - 1],
  int64: [-5, 2 ** 40],
  uint32: [2 ** 32 - 1],
  uint64: ['18446744073709551615'],
  sint32: [-5],
  sint64: [-(2 ** 40)],
  fixed32: [2 ** 32 - 1],
  sfixed32: [-5],
}

it('objects to a Protobuf change exactly if a stored value is read as another one', async () => {
  const field = fc.record({
    type: fc.constantFrom(...Object.keys(PROTO_VALUES)),
    id: fc.constantFrom(1, 1, 1, 2),
  })
  const counts = { valid: 0, harmful: 0 }
  const property = fc.property(field, field, (from, to) => {
    const toText = ({ type, id }: typeof from) => `syntax = "proto3"; message M { ${type} f = ${id}; }`
    const verdict = isObjected('PROTOBUF', [toText(from), toText(to)])
    if (verdict === null) return
    const [writer, reader] = [
      protobuf.parse(toText(from)).root.lookupType('M'),
      protobuf.parse(toText(to)).root.lookupType('M'),
    ]
    const isHarmful = (PROTO_VALUES[from.type] ?? []).some((f) => {
      const read = reader.decode(writer.encode(writer.fromObject({ f })).finish())
      return String(reader.toObject(read, { longs: String })['f']) !== String(f)
    })
    counts[isHarmful ? 'harmful' : 'valid'] += 1
    expect(verdict).toBe(isHarmful)
  })
  await fc.assert(property, RUNS)
  expect(Math.min(counts.valid, counts.harmful)).toBeGreaterThan(30)
})

it('compares with every version, but does not object again to what the latest version does', () => {
  const price = (scale: number) =>
    record({ name: 'f', type: ['null', decimal(9, scale).type], default: null })
  expect(isObjected('AVRO', [price(2), record(), price(3)])).toBe(true)
  expect(isObjected('AVRO', [price(2), price(3), price(3)])).toBe(false)
  const message = (fields: string) => `syntax = "proto3"; message M { ${fields} }`
  expect(isObjected('PROTOBUF', ['int32 discount = 1;', '', 'int32 tax = 1;'].map(message))).toBe(true)
  expect(isObjected('PROTOBUF', ['int32 a = 1;', 'int32 b = 1;', 'int32 c = 1;'].map(message))).toBe(false)
})

it('lists no change for a union in another order', () => {
  const [before, after] = [
    ['null', 'float', 'string'],
    ['string', 'float', 'null'],
  ].map((type) => resolve('AVRO', record({ name: 'f', type })))
  expect(after && compareVersions(before, after).changes).toEqual([])
})
