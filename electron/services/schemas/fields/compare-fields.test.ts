import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { schemas } from '#contract/kafka/schemas'
import { foldFieldChanges } from '#logic/changes/fold-field-changes'
import { compareVersions } from './compare-fields.ts'

function listChanges(type: 'AVRO' | 'JSON' | 'PROTOBUF', previous: unknown, next: unknown) {
  const toSchema = (schema: unknown) => ({
    type,
    text: type === 'PROTOBUF' ? `syntax = "proto3"; ${String(schema)}` : JSON.stringify(schema),
    references: [],
  })
  // The types of a parser can promise more than it returns, and the service refuses a result that breaks the contract.
  const { changes } = schemas.compare.output.parse(compareVersions(toSchema(previous), toSchema(next)))
  return changes.map(({ path, change, before, after }) => `${path} ${change} ${before} ${after}`)
}

it.each(listSeeds(30))('finds no change between a schema and itself, seed %d', (seed) => {
  const random = new SeededRandom(seed)
  let recordCount = 0
  const generate = (depth: number): { avro: unknown; json: unknown } => {
    if (depth === 0 || random.below(4) === 0) {
      const type = random.below(2) === 0 ? 'string' : 'boolean'
      return { avro: type, json: { type } }
    }
    const branches = Array.from({ length: 1 + random.below(3) }, () =>
      ['id', 'at'].slice(random.below(2)).map((name) => ({ name, ...generate(depth - 1) })),
    )
    return {
      avro: branches.map((fields) => ({
        type: 'record',
        name: `R${recordCount++}`,
        fields: fields.map(({ name, avro }) => ({ name, type: avro })),
      })),
      json: {
        oneOf: branches.map((fields) => ({
          properties: Object.fromEntries(fields.map(({ name, json }) => [name, json])),
        })),
      },
    }
  }
  const { avro, json } = generate(3)
  expect([...listChanges('AVRO', avro, avro), ...listChanges('JSON', json, json)]).toEqual([])
})

it('finds the change of one branch among those that share a field name', () => {
  const union = (...types: string[]) => ({ oneOf: types.map((type) => ({ properties: { id: { type } } })) })
  const previous = union('integer', 'string')
  expect(listChanges('JSON', previous, union('number', 'string'))).toEqual(['id type integer number'])
  expect(listChanges('JSON', previous, union('string'))).toEqual(['id removed integer null'])
  expect(listChanges('JSON', previous, union('null', 'integer', 'string'))).toEqual(['id added null null'])
})

it.each(['items', 'prefixItems'])('lists the changes in a tuple of %s', (keyword) => {
  const tuple = (type: string) => ({
    properties: { t: { type: 'array', [keyword]: [{ type }, { properties: { x: { type } } }] } },
  })
  expect(listChanges('JSON', tuple('string'), tuple('number'))).toEqual([
    't type array of [string, object] array of [number, object]',
    't.x type string number',
  ])
})

it('compares a Protobuf message with itself when another one becomes the first', () => {
  const order = 'message Order { string id = 1; }'
  const batch = `message Batch { repeated Order orders = 1; } ${order}`
  expect(listChanges('PROTOBUF', order, batch)).toEqual([
    'Batch.orders added null array of Order',
    'Batch.orders.id added null string',
  ])
  expect(listChanges('PROTOBUF', batch, order).join()).not.toContain('renamed')
})

it.each([
  ['timestamp', 'Timestamp'],
  ['wrappers', 'StringValue'],
  ['struct', 'Struct'],
  ['any', 'Any'],
])('lists a well-known type of %s.proto as one value', (file, type) => {
  const next = `import "google/protobuf/${file}.proto"; message E { google.protobuf.${type} at = 1; }`
  expect(listChanges('PROTOBUF', 'message E {}', next)).toEqual([`at added null ${type}`])
})

it('compares Protobuf comments only if both versions have some', () => {
  const order = (comment: string) => `message Order {\n${comment}\nstring id = 1; }`
  expect(listChanges('PROTOBUF', order(''), order('// The key'))).toEqual([])
  expect(listChanges('PROTOBUF', order('// The key'), order(''))).toEqual([])
  expect(listChanges('PROTOBUF', order('// Key'), order('// Id'))).toEqual(['id doc Key Id'])
})

it('lists the change of a Protobuf enum that no field uses', () => {
  const [state, swapped] = ['enum S { A = 0; B = 1; C = 2; }', 'enum S { A = 0; B = 2; C = 1; }']
  const change = 'type enum A, B, C enum A, B = 2, C = 1'
  expect(listChanges('PROTOBUF', state, swapped)).toEqual([`S ${change}`])
  expect(listChanges('PROTOBUF', `message M { ${state} }`, `message M { ${swapped} }`)).toEqual([
    `M.S ${change}`,
  ])
  const user = 'message M { S s = 1; }'
  expect(listChanges('PROTOBUF', state + user, swapped + user)).toEqual([`s ${change}`])
  expect(listChanges('PROTOBUF', state, state + user)).toEqual(['s added null enum of 3'])
})

it('folds a new message, and a field of a new type, into one change each', () => {
  const toSchema = (text: string) => ({
    type: 'PROTOBUF' as const,
    text: `syntax = "proto3"; ${text}`,
    references: [],
  })
  const previous = 'message Order { string id = 1; }'
  const next = `message Order { string id = 1; Money total = 2; string note = 3; }
    message Money { string currency = 1; int64 units = 2; } message Refund { string id = 1; Money amount = 2; }`
  const fold = (a: string, b: string) =>
    foldFieldChanges(compareVersions(toSchema(a), toSchema(b)).changes).map(
      ({ path, change }) => `${path} ${change}`,
    )
  expect(fold(previous, next)).toEqual(['total added', 'note added', 'Refund added'])
  expect(fold(next, previous)).toEqual(['total removed', 'note removed', 'Refund removed'])
})

/** Each level is a type whose `width` fields have the type of the next level, so the paths multiply. */
function toLevels(type: 'AVRO' | 'JSON' | 'PROTOBUF', widths: readonly number[], extra: readonly number[]) {
  const fieldsAt = (level: number) => [
    ...(extra.includes(level) ? [{ name: 'extra', isLeaf: true, number: 1_000 }] : []),
    ...Array.from({ length: widths[level] ?? 0 }, (_, index) => ({
      name: `f${index}`,
      isLeaf: level === widths.length - 1,
      number: index + 1,
    })),
  ]
  const toAvro = (level: number): object => ({
    type: 'record',
    name: `L${level}`,
    fields: fieldsAt(level).map(({ name, isLeaf }) => ({
      name,
      type: isLeaf ? 'string' : name === 'f0' ? toAvro(level + 1) : `L${level + 1}`,
    })),
  })
  const toJson = (level: number) => ({
    properties: Object.fromEntries(
      fieldsAt(level).map(({ name, isLeaf }) => [
        name,
        isLeaf ? { type: 'string' } : { $ref: `#/$defs/${level + 1}` },
      ]),
    ),
  })
  const toMessage = (level: number) =>
    `message L${level} { ${fieldsAt(level)
      .map(({ name, isLeaf, number }) => `${isLeaf ? 'string' : `L${level + 1}`} ${name} = ${number};`)
      .join(' ')} }`
  const levels = [...widths.keys()]
  const text = {
    AVRO: JSON.stringify(toAvro(0)),
    JSON: JSON.stringify({
      ...toJson(0),
      $defs: Object.fromEntries(levels.map((level) => [level, toJson(level)])),
    }),
    PROTOBUF: `syntax = "proto3"; ${levels.map(toMessage).join(' ')}`,
  }[type]
  return { type, text, references: [] }
}

it.each(listSeeds(9))(
  'lists exactly the added paths of a large schema, or says to which level, seed %d',
  (seed) => {
    const random = new SeededRandom(seed)
    const type = (['AVRO', 'JSON', 'PROTOBUF'] as const)[seed % 3] ?? 'AVRO'
    const sizes = [
      [60 + random.below(40), 90 + random.below(40)],
      [40 + random.below(20), 40, 40],
      Array.from({ length: 21 + random.below(5) }, () => 1),
    ]
    const widths = sizes[Math.floor(seed / 3) % 3] ?? []
    const extra = [...widths.keys()].filter((level) => level === widths.length - 1 || random.below(2) === 0)
    const { changes, caveats } = compareVersions(toLevels(type, widths, []), toLevels(type, widths, extra))
    const levelCount = [2, 2, 20][sizes.indexOf(widths)] ?? 0
    const expected: string[] = []
    let prefixes = ['']
    for (const [level, length] of widths.slice(0, levelCount).entries()) {
      if (extra.includes(level)) expected.push(...prefixes.map((prefix) => `added ${prefix}extra`))
      prefixes = prefixes.flatMap((prefix) => Array.from({ length }, (_, index) => `${prefix}f${index}.`))
    }
    expect(changes.map(({ change, path }) => `${change} ${path}`).sort()).toEqual(expected.sort())
    expect(caveats.map(({ message }) => message)).toEqual(
      levelCount === widths.length ? [] : [expect.stringContaining(`first ${levelCount} levels`)],
    )
  },
)
