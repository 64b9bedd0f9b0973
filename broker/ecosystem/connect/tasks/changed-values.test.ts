/** A pipeline passes each value on, or warns of its field with settings that then keep it. */
import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { runPipeline } from '../testing/run-pipeline.ts'
import { pick } from '../testing/workloads/dialect.ts'

const TRANSFORMS: Record<string, string>[] = [
  { type: 'Flatten$Value' },
  { type: 'ReplaceField$Value', exclude: 'unused' },
  { type: 'Cast$Value', spec: 'b:int64' },
  { type: 'SetSchemaMetadata$Value', 'schema.name': 'row' },
  { type: 'MaskField$Value', fields: 'unused' },
  { type: 'HeaderFrom$Value', fields: 'a', headers: 'a', operation: 'copy' },
]
const toConfig = (transforms: Record<string, string>[]) => ({
  transforms: transforms.map((_, index) => `t${index}`).join(),
  ...Object.fromEntries(
    transforms.flatMap((settings, index) =>
      Object.entries(settings).map(([name, value]) => [`transforms.t${index}.${name}`, value]),
    ),
  ),
})

async function run(config: Record<string, string>, data: unknown) {
  const warnings: string[] = []
  const result = await runPipeline(config, { value: JSON.stringify(data) }, (text) => warnings.push(text))
  // The field `unused` makes a transform copy the row.
  return {
    row: JSON.parse(result?.value ?? 'null').payload,
    warnings: warnings.filter((text) => !text.includes('unused')),
  }
}

it.each(listSeeds(40))('keeps null, or says how to (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const fields = ['a', 'b'].map((field) => ({
    field,
    type: 'int32',
    optional: true,
    default: random.below(2) === 0 ? undefined : 10,
  }))
  const row = { a: pick(random, [null, 1]), b: pick(random, [null, 2]) }
  const isEvent = random.below(2) === 0
  const rowSchema = { type: 'struct', optional: true, fields }
  const parts = [
    { ...rowSchema, field: 'before' },
    { ...rowSchema, field: 'after' },
    { field: 'op', type: 'string' },
  ]
  const data = isEvent
    ? {
        schema: { type: 'struct', name: 't.Envelope', fields: parts },
        payload: { before: { a: null, b: null }, after: row, op: 'u' },
      }
    : { schema: rowSchema, payload: row }
  const config = {
    ...toConfig([
      ...(isEvent ? [{ type: 'ExtractNewRecordState' }] : []),
      ...Array.from({ length: random.below(3) }, () => pick(random, TRANSFORMS)),
    ]),
    ...(random.below(2) === 0 && { 'value.converter.replace.null.with.default': 'false' }),
  }
  const { row: result, warnings } = await run(config, data)
  for (const name of ['a', 'b'] as const)
    if (result[name] !== row[name])
      expect(warnings.join()).toMatch(name === 'a' ? /fields? a\b.* in orders/ : /\bb in orders/)
  if (fields.every(({ field, default: value }) => value === undefined || Reflect.get(row, field) !== null))
    return expect(warnings).toEqual([])
  const advised = Object.fromEntries(
    [...(warnings[0] ?? '').matchAll(/(\S+)=false/g)].map(([, name]) => [name, 'false']),
  )
  expect(await run({ ...config, ...advised }, data)).toEqual({ row, warnings: [] })
})

it.each([
  ['int64', 300, 'int8', true],
  ['int64', 127, 'int8', false],
  ['double', 12.7, 'int32', false],
  ['double', -0.5, 'int32', false],
  ['double', 3e10, 'int32', true],
  ['int64', 16_777_217, 'float32', true],
  ['double', 0.1, 'float32', false],
  ['string', 'yes', 'boolean', true],
  ['string', 'TRUE', 'boolean', false],
])('warns if a cast of the %s %s to %s gives another value: %s', async (type, a, target, isChanged) => {
  const data = { schema: { type: 'struct', fields: [{ field: 'a', type }] }, payload: { a } }
  const { warnings } = await run(toConfig([{ type: 'Cast$Value', spec: `a:${target}` }]), data)
  expect(warnings).toEqual(isChanged ? [expect.stringContaining('the field a')] : [])
})
