/** Three tables with equal column names, and the forms in which producers write their rows. */
import type { Random } from '#broker/base/random'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { registerSchema } from '../company/service-calls.ts'

export type Row = Readonly<Record<string, unknown>>

export interface ShopTable {
  readonly name: string
  readonly numbers: readonly string[]
  readonly texts: readonly string[]
  readonly rowCount: number
}

/** Each also has the struct `address` with `city` and `zipCode`. A sample of the newest orders has no `coupon`. */
export const SHOP_TABLES: readonly ShopTable[] = [
  { name: 'customers', numbers: ['id', 'total'], texts: ['name', 'country'], rowCount: 9 },
  { name: 'orders', numbers: ['id', 'customer_id', 'total'], texts: ['status', 'coupon'], rowCount: 230 },
  { name: 'payments', numbers: ['id', 'customer_id', 'fee'], texts: ['name', 'status'], rowCount: 12 },
]

export const FORMS = [
  'flat',
  'changes',
  'envelope',
  'string',
  'avro',
  'avro_changes',
  'avro_union',
  'proto',
] as const
export type Form = (typeof FORMS)[number]

export const TEXTS = ['a', 'b', 'FR', '']

export function drawRows({ name, numbers, texts, rowCount }: ShopTable, random: Random): Row[] {
  return Array.from({ length: rowCount }, (_, index) => {
    // The first row has all fields, so that each form has all columns.
    const orNull = <Value>(value: Value) => (index > 0 && random.below(6) === 0 ? null : value)
    const drawText = () => orNull(TEXTS[random.below(TEXTS.length)])
    const hasText = (column: string) => column !== 'coupon' || index < 20
    return {
      ...Object.fromEntries(numbers.map((column) => [column, orNull(random.below(12))])),
      id: name === 'orders' ? index : index + 1,
      ...Object.fromEntries(texts.filter(hasText).map((column) => [column, drawText()])),
      address: { city: drawText(), zipCode: drawText() },
    }
  })
}

/** Returns the values of the rows in a form, and registers its schema. */
export async function encodeRows(
  rows: readonly Row[],
  { table, form, registry }: { readonly table: ShopTable; readonly form: Form; readonly registry: string },
): Promise<Buffer[]> {
  const whole = (row: Row) => ({ ...Object.fromEntries(table.texts.map((name) => [name, null])), ...row })
  const toValue: Record<Form, (row: Row, index: number) => unknown> = {
    flat: (row) => row,
    changes: toChange,
    envelope: (row, index) => ({ schema: { type: 'struct', fields: [] }, payload: toChange(row, index) }),
    string: (row) => ({ ...row, address: JSON.stringify(row['address']) }),
    avro: whole,
    avro_changes: (row, index) => toChange(whole(row), index),
    avro_union: (row, index) => ({ [index % 3 === 0 ? 'shop.Created' : 'shop.Changed']: whole(row) }),
    proto: (row) => row,
  }
  const texts = rows.map((row, index) => JSON.stringify(toValue[form](row, index)))
  const schema = schemaOf(table, form)
  if (schema === null) return texts.map((text) => Buffer.from(text))
  const id = await registerSchema(registry, `${table.name}_${form}-value`, {
    schema: schema.text,
    ...(schema.type === 'PROTOBUF' && { schemaType: schema.type }),
  })
  const codec = openSchemaCodec({ ...schema, references: [] })
  return texts.map((text) => withSchemaFrame(id, codec.encode(text)))
}

/** The old row of an update has only its key, as with PostgreSQL's default replica identity. */
function toChange(row: Row, index: number): Row {
  const op = 'cuud'.charAt(index % 4)
  const keyOnly = { ...Object.fromEntries(Object.keys(row).map((name) => [name, null])), id: -1 }
  const before = op === 'd' ? row : op === 'u' ? keyOnly : null
  return { before, after: op === 'd' ? null : row, source: { name: 'shop' }, op }
}

function schemaOf(
  { numbers, texts }: ShopTable,
  form: Form,
): { type: 'AVRO' | 'PROTOBUF'; text: string } | null {
  const fieldsOf = (names: readonly string[], type: unknown) =>
    names.map((name) => ({ name, type: ['null', type] }))
  const record = (name: string, fields: readonly unknown[]) => ({
    type: 'record',
    name: `shop.${name}`,
    fields,
  })
  const row = (name: string) =>
    record(name, [
      ...fieldsOf(numbers, 'long'),
      ...fieldsOf(texts, 'string'),
      ...fieldsOf(['address'], record(`${name}Address`, fieldsOf(['city', 'zipCode'], 'string'))),
    ])
  const avro = (schema: unknown) => ({ type: 'AVRO', text: JSON.stringify(schema) }) as const
  if (form === 'avro') return avro(row('Row'))
  if (form === 'avro_union') return avro([row('Created'), row('Changed')])
  if (form === 'avro_changes')
    return avro(
      record('Envelope', [
        ...fieldsOf(['before'], row('Value')),
        ...fieldsOf(['after'], 'shop.Value'),
        { name: 'source', type: record('Source', fieldsOf(['name'], 'string')) },
        { name: 'op', type: 'string' },
      ]),
    )
  if (form !== 'proto') return null
  const fields = [
    ...numbers.map((name) => `int64 ${name}`),
    ...texts.map((name) => `string ${name}`),
    'Address address',
  ]
  const text = `syntax = "proto3"; message Row { ${fields.map((field, index) => `optional ${field} = ${index + 1};`).join(' ')} }
    message Address { optional string city = 1; optional string zip_code = 2; }`
  return { type: 'PROTOBUF', text }
}
