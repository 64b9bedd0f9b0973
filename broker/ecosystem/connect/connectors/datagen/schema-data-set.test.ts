import { Readable } from 'node:stream'
import avro from 'avsc'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../../../base/random.ts'
import { Struct } from '../../../../data/serde/model/schema.ts'
import { listSeeds } from '../../../../testing/case-counts.ts'
import { Settings } from '../../settings.ts'
import { findFileFormat } from '../storage/file-formats.ts'
import { compileDataSet } from './schema-data-set.ts'

const PATTERN = String.raw`(User|Ä\.)_[1-9]{0,2}\d+[^a-z]?`
const toSchema = (fields: Record<string, unknown>) =>
  JSON.stringify({
    type: 'record',
    name: 'Row',
    fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
  })
const ruled = (type: string, rules: object) => ({ type, 'arg.properties': rules })

it.each(listSeeds(2))(
  'follows the rules of a schema, in an Avro file that avsc reads (seed %i)',
  async (seed) => {
    const { schema, create } = compileDataSet(
      toSchema({
        id: ruled('long', { iteration: { start: 10, step: 5, restart: 30 } }),
        user: ruled('string', { regex: PATTERN }),
        price: ruled('double', { range: { min: 0.5, max: 2 } }),
        tags: { ...ruled('array', { length: 2 }), items: ['null', ruled('string', { options: ['a'] })] },
      }),
    )
    const random = new SeededRandom(seed)
    const rows = Array.from({ length: 1_001 }, (_, index) =>
      create({ number: index + 1, nowMs: 0, below: (limit) => random.below(limit) }),
    )
    const format = findFileFormat(
      new Settings([], {
        'format.class': 'avro.AvroFormat',
        'avro.codec': seed % 2 === 0 ? 'null' : 'deflate',
      }),
    )
    const file = await format.join(
      schema,
      rows.map((values) => format.encode({ schema, value: new Struct(schema, values) })),
    )
    const records = await Readable.from([file]).pipe(new avro.streams.BlockDecoder()).toArray()
    expect(records.map((record) => Object.values(record))).toEqual(rows)
    expect(records.slice(0, 5).map(({ id }) => id)).toEqual([10, 15, 20, 25, 10])
    expect(
      records.filter(
        ({ user, price }) => !new RegExp(`^${PATTERN}$`).test(user) || price < 0.5 || price >= 2,
      ),
    ).toEqual([])
    expect(new Set(records.map(({ tags }) => tags.join()))).toEqual(new Set([',', 'a,', ',a', 'a,a']))
  },
)

it('names a rule that it does not know', () => {
  expect(() => compileDataSet(toSchema({ id: ruled('int', { rnage: {} }) }))).toThrow('rnage')
})
