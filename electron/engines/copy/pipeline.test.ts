import { describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { pickSeed } from '#broker/testing/case-counts'
import type { CopyRule } from '#contract/kafka/copy'
import type { PayloadFormats } from '#contract/payload-formats'
import { parseRuleTarget } from '#logic/copies/rule-target'
import { Hasher } from '../mask/replacements/hasher.ts'
import { PayloadReader } from './payload-reader.ts'
import { Pipeline } from './pipeline.ts'
import { changesKey } from './plan/plan-target.ts'
import { BadRecordError, SourceRecord } from './source-record.ts'

const rule = (action: 'mask' | 'hash' | 'remove', part: string): CopyRule => ({
  action,
  target: parseRuleTarget(part) ?? expect.fail(part),
})

/** Returns the value after the rules, or the reason why the record is skipped. */
async function transform(value: string | Buffer | null, rules: CopyRule[], formats?: PayloadFormats) {
  const content = {
    key: null,
    value: value === null ? null : Buffer.from(value),
    headers: [],
    timestampMs: 1,
  }
  const pipeline = new Pipeline(
    { filters: [], predicate: '', rules },
    {
      payloads: new PayloadReader(null, { topic: 't', formats }),
      convert: (record) => ({ value: record.value() }),
      hashSecret: 'test',
      maskingRules: { fields: ['pin'], patterns: [] },
    },
  )
  const [outcome] = await pipeline.process([
    SourceRecord.create(content, { partition: 0, offset: 0, details: null }),
  ])
  return outcome instanceof BadRecordError ? outcome.message : (outcome?.value?.toString('latin1') ?? null)
}

describe('a rule', () => {
  it('keeps the bytes of a value that it does not change, and lets a tombstone pass', async () => {
    expect(
      await transform('{ "a" : 1.0 }\n', [rule('mask', 'b'), { action: 'script', source: 'value.a + 1' }]),
    ).toBe('{ "a" : 1.0 }\n')
    expect(await transform(null, [rule('mask', 'b'), rule('hash', 'value')])).toBeNull()
  })

  it('hides a boolean that it hashes', async () => {
    expect(await transform('{"isIll":true,"b":true}', [rule('hash', 'isIll')])).toBe(
      '{"isIll":false,"b":true}',
    )
  })

  it('finds repeated fields, any letter case, and items of arrays', async () => {
    expect(
      await transform('{"a":1,"A":2,"l":[[{"a":3}],4]}', [rule('mask', 'a'), rule('remove', 'l.a')]),
    ).toBe('{"a":0,"A":0,"l":[[{}],4]}')
  })

  it('keeps the dates in an envelope of Kafka Connect as they are written', async () => {
    const schema =
      '{"type":"struct","fields":[{"field":"day","type":"int32","name":"org.apache.kafka.connect.data.Date"}]}'
    const envelope = (pin: number) => `{"schema":${schema},"payload":{"day":19000,"pin":${pin}}}`
    expect(await transform(envelope(7), [rule('mask', 'payload.pin')])).toBe(envelope(0))
  })

  it.for([
    { name: 'io.debezium.time.Date', type: 'int32', dayUnits: 1 },
    { name: 'org.apache.kafka.connect.data.Timestamp', type: 'int64', dayUnits: 86_400_000 },
  ])('hashes a birthday as $name to one that PostgreSQL stores', async ({ name, type, dayUnits }) => {
    const schema = { type: 'struct', fields: [{ field: 'born', type, name }] }
    // The results of `select date '4713-01-01 BC' - date '1970-01-01'`, and of the same for 5874897-12-31.
    const isStored = (value: number) => value >= -2_440_550 * dayUnits && value <= 2_145_042_905 * dayUnits
    for (let day = -20_000; day < 20_000; day += 997) {
      const born = day * dayUnits
      const text = await transform(JSON.stringify({ schema, payload: { born } }), [rule('hash', 'born')])
      const hash = JSON.parse(String(text)).payload.born
      const plainHash = Number(new Hasher('test').hashNumber(String(born)))
      expect([isStored(hash), hash === born, hash === plainHash]).toEqual([true, false, isStored(plainHash)])
    }
  })

  it('encodes the result in the format of the topic', async () => {
    expect(
      await transform(Buffer.from([0, 0, 0, 9]), [rule('mask', 'value')], { key: 'auto', value: 'int32' }),
    ).toBe('\0\0\0\0')
    expect(await transform(Buffer.from('\x81\xa3pin\x07', 'latin1'), [rule('mask', 'pin')])).toBe(
      '\x81\xa3pin\0',
    )
  })

  it('skips a record whose bytes a function would damage', async () => {
    const rules: CopyRule[] = [{ action: 'script', source: 'headers.old = value; value = "x"' }]
    expect(await transform(Buffer.from([0xff, 0x80]), rules)).toContain('binary data as text')
    expect(await transform('\ufffd', rules)).toBe('x')
  })

  it.each([
    ['{"a":1}', 'value.b = value.none * 2', 'b is NaN'],
    ['{"a":1}', 'value.a /= 0', 'a is Infinity'],
    ['{"a":1}', 'value.a = new Date("x")', 'a is Invalid Date'],
    ['{"a":1}', 'key = Number("x")', 'a result is NaN'],
    ['{"a":1}', 'value.a = Number("x") || null', '{"a":null}'],
    ['1E+400', 'key = "k"', '1E+400'],
  ])('writes no null that a function has not asked for: %s, %s', async (value, source, text) => {
    expect(await transform(value, [{ action: 'script', source }])).toContain(text)
  })

  it('applies the masking rules of the settings', async () => {
    expect(await transform('{"pin":"1234","n":1}', [{ action: 'maskingRules' }])).toMatch(
      /^\{"pin":"\D+","n":1\}$/,
    )
  })

  it('skips a record for which a function fails, and rejects code that is invalid', async () => {
    expect(await transform('{}', [{ action: 'script', source: 'value.a.b = 1' }])).toMatch(
      /^The function failed: ⟦Cannot set/,
    )
    expect(await transform('{}', [{ action: 'script', source: 'return value' }])).toContain('assign to value')
    expect(await transform('{}', [{ action: 'script', source: 'timestamp = null' }])).toContain(
      'whole number',
    )
    await expect(transform('{}', [{ action: 'script', source: 'value =' }])).rejects.toThrow('cannot be read')
  })

  it.each([
    ['(record) => { delete value.card }', 'only the body'],
    ['function transform() { delete value.card }', 'only the body'],
    ['(async () => { await 1; delete value.card })()', 'cannot be async'],
  ])('rejects a function that would have no effect: %s', (source, message) =>
    expect(transform('{"card":1}', [{ action: 'script', source }])).rejects.toThrow(message),
  )

  it('keeps the text of every part that a function leaves', async () => {
    const random = new SeededRandom(pickSeed())
    const leaves = [
      '12.50',
      '-0',
      '1E+400',
      '-9007199254740993',
      '7',
      'true',
      'null',
      '"1.0"',
      '"\\" 1.0 \\\\"',
    ]
    const generate = (depth: number): string => {
      const kind = depth === 0 ? 0 : random.below(3)
      if (kind === 0) return leaves[random.below(leaves.length)] ?? ''
      const [first, second] = [generate(depth - 1), generate(depth - 1)]
      return kind === 1 ? `[${first},${second}]` : `{"1.0":${first},"e":${second}}`
    }
    const source = 'function drop(name) { delete value[name] }\ndrop("card")'
    const kept = `"kept":[${Array.from({ length: 200 }, () => generate(3)).join()}]`
    expect(await transform(`{"card":1,${kept}}`, [{ action: 'script', source }])).toBe(`{${kept}}`)
  })
})

it('gives different small integers different hashes that fit in 32 bits, and keeps the shape of other values', () => {
  const hasher = new Hasher('test')
  const hashes = Array.from({ length: 2_000 }, (_, id) => Number(hasher.hashNumber(String(id))))
  expect(new Set(hashes).size).toBe(hashes.length)
  expect(Math.max(...hashes)).toBeLessThan(2 ** 31)
  expect(hasher.hashNumber('-12.50')).toMatch(/^-\d\d\.\d\d$/)
  expect(hasher.hashText('9007199254740993')).toBe(hasher.hashNumber('9007199254740993'))
  expect(hasher.hashText('123e4567-e89b-12d3-a456-426614174000')).toMatch(
    /^[\da-f]{8}-[\da-f]{4}-4[\da-f-]{21}$/,
  )
  expect(new Hasher('other').hashText('a')).not.toBe(hasher.hashText('a'))
})

it.each([
  ['key = value.id', true],
  ['key += "-x"', true],
  ['if (value) key ??= value.id', true],
  ['[key, value] = [value, key]', true],
  ['value.key = key', false],
  ['value[key] = key === "a"', false],
  ['for (let key = 0; ; ) return names.some(key => key)', false],
])('knows whether the script %s changes the key', (source, isChanged) => {
  expect(changesKey({ action: 'script', source })).toBe(isChanged)
})

async function listWarnings(
  records: readonly (readonly [key: Buffer | string, value: string])[],
  rules: CopyRule[],
) {
  const pipeline = new Pipeline(
    { filters: [], predicate: '', rules },
    {
      payloads: new PayloadReader(null, { topic: 't' }),
      convert: (record) => record,
      hashSecret: 'test',
      maskingRules: { fields: ['pin'], patterns: [] },
    },
  )
  await pipeline.process(
    records.map(([key, value], offset) =>
      SourceRecord.create(
        { key: Buffer.from(key), value: Buffer.from(value), headers: [], timestampMs: 1 },
        { partition: 0, offset, details: null },
      ),
    ),
  )
  return [...pipeline.ruleWarnings]
}

it('names the join that a hash breaks', async () => {
  const hash = (key: Buffer | string, type: string) => {
    const schema = { type: 'struct', fields: [{ field: 'id', type }] }
    const rules: CopyRule[] = [
      { action: 'hash', target: { type: 'key' } },
      { action: 'hash', target: { type: 'field', path: ['id'] } },
    ]
    return listWarnings([[key, JSON.stringify({ schema, payload: { id: 7 } })]], rules)
  }
  expect(await hash('7', 'int32')).toEqual([])
  expect(await hash('7', 'int16')).toEqual([expect.stringMatching(/id \(int16\).*A join of id/)])
})

it('lets a tombstone pass a filter if its key can have been copied, and refuses if that is unknown', async () => {
  const select = async (options: object) => {
    const pipeline = new Pipeline(
      { filters: [], predicate: 'value?.plan === "gold"', rules: [] },
      {
        payloads: new PayloadReader(null, { topic: 't' }),
        convert: (record) => String(record.key()),
        hashSecret: '',
        maskingRules: { fields: [], patterns: [] },
        isCompacted: true,
        ...options,
      },
    )
    const records = [['a', '{"plan":"gold"}'], ['a'], ['b']].map(([key = '', value], offset) =>
      SourceRecord.create(
        { key: Buffer.from(key), value: value ? Buffer.from(value) : null, headers: [], timestampMs: 1 },
        { partition: 0, offset, details: null },
      ),
    )
    return pipeline.process(records)
  }
  expect(await select({})).toEqual(['a', 'a', null])
  expect(await select({ isResumed: true, wasEmpty: true })).toEqual(['a', 'a', 'b'])
  expect(await select({ isResumed: true })).toMatchObject(['a', 'a', { choices: [{ value: 'unchecked' }] }])
})
