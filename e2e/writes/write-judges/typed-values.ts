/** Generates schemas of Connect, with JSON that a user types for them and what a consumer must then read. */
import type { SeededRandom } from '#broker/base/random'

export interface Typed {
  readonly text: string
  /** As `Judge.java` shows it. Undefined if the schema cannot hold the text. */
  readonly read: unknown
}

export interface Shape {
  readonly schema: object
  readonly type: (mayMisfit: boolean) => Typed
}

type Fit = readonly [text: string, read: unknown]

const same = (...texts: string[]) => texts.map((text): Fit => [text, text])
const logical = (type: string, name: string, more = {}) => ({
  type,
  name: `org.apache.kafka.connect.data.${name}`,
  version: 1,
  ...more,
})

function integer(bitCount: number) {
  const limit = 2n ** BigInt(bitCount - 1)
  const fits = [...same(`${-limit}`, `${limit - 1n}`, '0'), ['7.0', '7'], ['1e2', '100']] satisfies Fit[]
  return {
    schema: { type: `int${bitCount}` },
    fits,
    misfits: [`${limit}`, `${-limit - 1n}`, '1.5', '"1"', 'null'],
  }
}

export const SCALARS: readonly { schema: object; fits: readonly Fit[]; misfits: readonly string[] }[] = [
  ...[8, 16, 32, 64].map(integer),
  { schema: { type: 'float' }, fits: same('3.4028235E38', '-1.4E-45', '1.5'), misfits: ['3.5e38', '1e-50'] },
  {
    schema: { type: 'double' },
    fits: same('1.7976931348623157E308', '4.9E-324', '0.1'),
    misfits: ['1e309', 'true'],
  },
  { schema: { type: 'boolean' }, fits: same('true', 'false'), misfits: ['1', '"true"'] },
  {
    schema: { type: 'string', optional: true },
    fits: [
      ['"é\\n😀"', 'é\n😀'],
      ['null', null],
    ],
    misfits: ['5'],
  },
  {
    schema: { type: 'bytes' },
    fits: [
      ['"AP8="', 'AP8='],
      ['""', ''],
    ],
    misfits: ['"AP8"', '"no base64!"', '"-_-_"'],
  },
  {
    schema: logical('bytes', 'Decimal', { parameters: { scale: '2' } }),
    fits: [
      ...same('19.99', '-92233720368547758080.01'),
      ['"19.99"', '19.99'],
      ['"1999"', '1999.00'],
      ['"B88="', '19.99'],
    ],
    misfits: ['19.999', '"19,99"', '""'],
  },
  {
    schema: logical('int32', 'Date'),
    fits: [
      ['"2026-03-02"', '2026-03-02T00:00:00Z'],
      ['-1', '1969-12-31T00:00:00Z'],
    ],
    misfits: ['"2026-02-30"', '3000000000'],
  },
  {
    schema: logical('int32', 'Time'),
    fits: [['"23:59:59.999"', '1970-01-01T23:59:59.999Z']],
    misfits: ['86400001', '-1'],
  },
  {
    schema: logical('int64', 'Timestamp'),
    fits: [['"2026-03-02T10:00:00.5+01:00"', '2026-03-02T09:00:00.500Z']],
    misfits: ['"2026-03-02T10:00:00.0001Z"'],
  },
]

export function generateShape(random: SeededRandom, depth = 0): Shape {
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item
  const kind =
    depth === 0 ? 'struct' : pick(depth > 1 ? ['scalar'] : ['scalar', 'array', 'map', 'pairs', 'struct'])
  if (kind === 'scalar') {
    const { schema, fits, misfits } = pick(SCALARS)
    const type = (mayMisfit: boolean): Typed => {
      const [text, read] = mayMisfit && random.below(4) === 0 ? [pick(misfits), undefined] : pick(fits)
      return { text, read }
    }
    return { schema, type }
  }
  const inner = generateShape(random, depth + 1)
  const shapes = [inner, kind === 'struct' ? generateShape(random, depth + 1) : inner]
  const names = kind === 'pairs' ? ['-9223372036854775808', '7'] : ['a', 'b']
  const schemas = {
    struct: {
      type: 'struct',
      fields: shapes.map(({ schema }, index) => ({ ...schema, field: names[index] })),
    },
    array: { type: 'array', items: inner.schema },
    map: { type: 'map', keys: { type: 'string' }, values: inner.schema },
    pairs: { type: 'map', keys: { type: 'int64' }, values: inner.schema },
  }
  const type = (mayMisfit: boolean): Typed => {
    const items = shapes.map((shape, index) => ({ name: names[index], ...shape.type(mayMisfit) }))
    const read =
      kind === 'array'
        ? items.map((item) => item.read)
        : Object.fromEntries(items.map((item) => [item.name, item.read]))
    const isList = kind === 'array' || (kind === 'pairs' && random.below(2) === 0)
    const texts = items.map(({ name, text }) =>
      kind === 'array' ? text : isList ? `[${name},${text}]` : `"${name}":${text}`,
    )
    return {
      text: isList ? `[${texts.join()}]` : `{${texts.join()}}`,
      read: items.some((item) => item.read === undefined) ? undefined : read,
    }
  }
  return { schema: schemas[kind as keyof typeof schemas], type }
}
