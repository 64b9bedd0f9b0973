/** What a rule hides stays readable nowhere in a record, and different keys stay different. */
import { expect, it } from 'vitest'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import type { CopyRule, CopySpec } from '#contract/kafka/copy'
import { parseRuleTarget } from '#logic/copies/rule-target'
import { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import { BadRecordError, SourceRecord } from '../source-record.ts'
import { ResolvedSpec } from '../worker-contract.ts'
import { planHiddenCopies } from './plan-hidden-copies.ts'

type Row = readonly [key: unknown, value: unknown, header?: string]

const ANN = 'ann@example.org'
const HASH = expect.stringMatching(/^[\da-f]{32}$/)

const rule = (action: 'mask' | 'hash' | 'remove', part: string): CopyRule => ({
  action,
  target: parseRuleTarget(part) ?? expect.fail(part),
})
const equals = (name: string, value: string, isNegated = false): CopySpec['filters'] => [
  { target: { type: 'field', path: [name] }, operator: 'equals', value, isNegated, isCaseSensitive: false },
]

const toBytes = (content: unknown) =>
  content === null || Buffer.isBuffer(content)
    ? content
    : Buffer.from(typeof content === 'string' ? content : JSON.stringify(content))

/** Copies to a compacted topic. A refused record gives the values of its choices. */
async function copy(rows: readonly Row[], settings: Partial<CopySpec>, sampleCount = rows.length) {
  const records = rows.map(([key, value, header], offset) => {
    const headers = header === undefined ? [] : [{ key: 'from', value: Buffer.from(header) }]
    const content = { key: toBytes(key), value: toBytes(value), headers, timestampMs: 1 }
    return SourceRecord.create(content, { partition: 0, offset, details: null })
  })
  const target = { type: 'topic', connectionId: 'local', topic: 'copy' }
  const spec = ResolvedSpec.parse({ source: { type: 'file', path: 'a' }, target, ...settings })
  const call = { spec, hashSecret: 'test', maskingRules: DEFAULT_SETTINGS.maskingRules }
  const payloads = new PayloadReader(null, { topic: 't' })
  const { rulePlan } = await planHiddenCopies(records.slice(0, sampleCount), { call, payloads })
  const convert = (record: SourceRecord) => ({
    key: record.key()?.toString('latin1'),
    value: JSON.parse(String(record.value())),
    header: record.headers()[0]?.value?.toString(),
  })
  const outcomes = await new Pipeline(spec, {
    ...call,
    payloads,
    rulePlan,
    convert,
    isCompacted: true,
  }).process(records)
  return outcomes.map((outcome) =>
    outcome instanceof BadRecordError
      ? { key: undefined, value: undefined, choices: outcome.choices.map(({ value }) => value) }
      : outcome,
  )
}

it.each([
  ['mask', { email: '••••' }],
  ['hash', { email: HASH }],
  ['remove', {}],
] as const)('applies %s to a single name at any depth', async (action, hidden) => {
  const value = { email: 'a', customer: { email: 'b' }, guests: [{ contact: { email: 'c' } }] }
  const [record] = await copy([['k', value]], { rules: [rule(action, 'email')] })
  expect(record?.value).toEqual({ ...hidden, customer: hidden, guests: [{ contact: hidden }] })
})

it.each(['name', 'after.name'])(
  'hides %s in both rows and in the key of a change event, but not in its source',
  async (path) => {
    const source = { connector: 'postgresql', name: 'shop' }
    const event = { before: { name: 'Al' }, after: { name: 'Bo' }, source, op: 'u' }
    const [record, tombstone] = await copy(
      [
        [{ name: 'Bo' }, event],
        [{ name: 'Bo' }, null],
      ],
      { rules: [rule('mask', path)] },
    )
    expect(record?.value).toEqual({ ...event, before: { name: '••••' }, after: { name: '••••' } })
    expect(JSON.parse(record?.key ?? '')).toEqual({ name: HASH })
    expect(tombstone?.key).toBe(record?.key)
  },
)

it('hides a value in the key, in a header and in another field', async () => {
  const rows: Row[] = [
    [ANN, { email: ANN, note: `Write to ${ANN}.` }, ANN],
    [ANN, null],
  ]
  const [record, tombstone] = await copy(rows, { rules: [rule('hash', 'email')] })
  const { email } = record?.value ?? {}
  expect(record).toEqual({ key: email, value: { email: HASH, note: `Write to ${email}.` }, header: email })
  expect(tombstone?.key).toBe(email)
  expect(await copy(rows, { rules: [rule('hash', 'email')], allow: ['readable-copies'] })).toMatchObject([
    { key: ANN },
    { key: ANN },
  ])
})

it('hashes the field that repeats a hashed key, but no number that equals the key by chance', async () => {
  const rows = [1, 2, 3].map((id): Row => [id, { id, count: 2 }])
  for (const record of await copy(rows, { rules: [rule('hash', 'key')] }))
    expect(record?.value).toEqual({ id: Number(record?.key), count: 2 })
  expect((await copy(rows, { rules: [rule('mask', 'count')] })).map((each) => each?.key)).toEqual([
    '1',
    '2',
    '3',
  ])
})

it('keeps the values that equal a removed duplicate, a removed block or a removed row', async () => {
  const row = { id: 'order-1001', city: 'New York' }
  const value = { id: row.id, oldId: row.id, meta: { order: row.id }, before: row, after: row }
  const rules = ['oldId', 'meta', 'before'].map((name) => rule('remove', name))
  expect((await copy([['k', value]], { rules }))[0]?.value).toEqual({ id: row.id, after: row })
})

it('stops at a key with a hidden value that the sample has not shown', async () => {
  const rows: Row[] = [
    ['k', { email: ANN }],
    [ANN, { email: ANN }],
  ]
  expect(await copy(rows, { rules: [rule('mask', 'email')] }, 1)).toMatchObject([
    { key: 'k' },
    { choices: ['readable-copies'] },
  ])
})

it.each([4, 8])('gives a key of %i bytes the hash of its number', async (sizeBytes) => {
  const rows = [0, 7, 65, -3, 70_000, 0x41_42_43_44].map((id): Row => {
    const key = Buffer.alloc(sizeBytes, id < 0 ? 0xff : 0)
    key.writeInt32BE(id, sizeBytes - 4)
    return [key, { id }]
  })
  for (const record of await copy(rows, { rules: [rule('hash', 'key'), rule('hash', 'id')] })) {
    const key = Buffer.from(record?.key ?? '', 'latin1')
    expect([key.length, key.readInt32BE(sizeBytes - 4)]).toEqual([sizeBytes, record?.value.id])
  }
})

it('keeps the keys different that the masking rules hide', async () => {
  const keys = [1, 2].flatMap((n) => [`user${n}@example.org`, { password: n }, Buffer.from([0xff, 0x80, n])])
  const records = await copy(
    keys.map((key) => [key, {}]),
    { rules: [{ action: 'maskingRules' }] },
  )
  expect(new Set(records.map((record) => record?.key)).size).toBe(keys.length)
  expect(JSON.stringify(records)).not.toMatch(/example|choices/)
})

it('hides the key and the header that repeat a field which the masking rules hide', async () => {
  const rows: Row[] = [
    ['hunter2', { password: 'hunter2' }, 'hunter2'],
    ['hunter2', null],
  ]
  const [record, tombstone] = await copy(rows, { rules: [{ action: 'maskingRules' }] })
  expect(record).toEqual({ key: HASH, value: { password: '••••' }, header: '••••' })
  expect(tombstone?.key).toBe(record?.key)
})

it('refuses the record whose key becomes equal to another, also to an unchanged one', async () => {
  const rows: Row[] = [
    ['a', {}],
    ['a', {}],
    ['A', {}],
  ]
  const rules: CopyRule[] = [{ action: 'script', source: 'key = key.toLowerCase()' }]
  expect(await copy(rows, { rules })).toMatchObject([
    { key: 'a' },
    { key: 'a' },
    { choices: ['merged-keys'] },
  ])
  expect((await copy(rows, { rules, allow: ['merged-keys'] }))[2]).toMatchObject({ key: 'a' })
})

it('copies the tombstone of a key that a filter has selected', async () => {
  const rows: Row[] = [
    ['a', { plan: 'gold' }],
    ['b', { plan: 'free' }],
    ['a', null],
    ['b', null],
  ]
  expect(await copy(rows, { filters: equals('plan', 'gold') })).toMatchObject([
    { key: 'a' },
    null,
    { key: 'a', value: null },
    null,
  ])
})

it.each([
  ['x7Kq2a', ['x7Kq2a', 'x7kQ2A'], ['copied', null]],
  ['failed', ['FAILED', 'FAILED'], ['copied', 'copied']],
  ['ord-17', ['ORD-17'], ['copied']],
  ['x7kq2a', ['x7kQ2A'], ['refused']],
  ['aBcD', ['AbCd'], ['refused']],
  ['bob', ['bob', 'Bob'], ['copied', 'refused']],
])('selects by %s from %j', async (value, ids, results) => {
  const records = await copy(
    ids.map((id) => ['k', { id }]),
    { filters: equals('id', value) },
  )
  expect(records.map((record) => record && ('choices' in record ? 'refused' : 'copied'))).toEqual(results)
})
