/** A secret has one path, in whatever shape a producer writes it. `ValueView`, both maskers and the rules must agree on that. */
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/data/masking/masker'
import { ValueView } from '#broker/data/paths/value-view'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import type { CopyRule } from '#contract/kafka/copy'
import { Pseudonyms } from '../../mask/replacements/pseudonyms.ts'
import { TextMasker } from '../exact/text-masker.ts'
import { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import { BadRecordError, SourceRecord } from '../source-record.ts'

const SECRET = 'hunter-two'
const OPEN = 'stays-readable'
const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')

function nest(path: readonly string[]): unknown {
  if (path.length === 0) return pick([SECRET, [SECRET], { stringValue: SECRET }])
  const count = 1 + random.below(path.length)
  const [name, value] = [path.slice(0, count).join('.'), nest(path.slice(count))]
  const object = pick([
    { other: OPEN, [name]: value },
    [
      { key: 'other', value: OPEN },
      { key: name, value },
    ],
    [
      { value, name },
      { value: OPEN, name: 'other' },
    ],
  ])
  return pick([object, object, [object], JSON.stringify(object), { 'com.shop.Branch': object }])
}

function wrap(row: unknown): unknown {
  const text = typeof row === 'string' ? row : JSON.stringify(row)
  const source = { connector: 'mongodb' }
  const event = pick([
    row,
    { before: row, after: row, source, op: 'u' },
    { after: text, updateDescription: { updatedFields: text }, source, op: 'u' },
  ])
  return pick([event, { schema: null, payload: event }])
}

async function copy(text: string, rules: CopyRule[], fields: string[] = []) {
  const pipeline = new Pipeline(
    { filters: [], predicate: '', rules },
    {
      payloads: new PayloadReader(null, { topic: 't' }),
      convert: (record) => ({ text: String(record.value()) }),
      hashSecret: 'test',
      maskingRules: { fields, patterns: [] },
    },
  )
  const content = { key: null, value: Buffer.from(text), headers: [], timestampMs: 1 }
  const [outcome] = await pipeline.process([
    SourceRecord.create(content, { partition: 0, offset: 0, details: null }),
  ])
  return outcome instanceof BadRecordError ? outcome.message : (outcome?.text ?? '')
}

it('hides a secret in each shape, and nothing beside it', async () => {
  for (let run = 0; run < caseCount(3_000); run += 1) {
    const path = ['http', 'request', 'headers', 'pin'].slice(random.below(4))
    const text = JSON.stringify(wrap(nest(path)))
    const options = { isCaseSensitive: false, findsCopies: true, findsSecrets: true }
    expect(ValueView.open(text).find(path, options), text).toHaveLength(text.split(SECRET).length - 1)
    const rules = { fields: [path.slice(random.below(path.length)).join('.')], patterns: [] }
    const exact = new TextMasker(rules, { pseudonyms: new Pseudonyms(), named: null, masksNames: false })
    const results = {
      screen: new Masker(rules).mask(text),
      exact: exact.maskText(text, exact.open({ topic: 't', pieces: [], path: '', names: null })),
      settings: await copy(text, [{ action: 'maskingRules' }], rules.fields),
      rule: await copy(text, [{ action: pick(['mask', 'hash'] as const), target: { type: 'field', path } }]),
    }
    for (const [name, result] of Object.entries(results)) {
      const place = `${name}, ${rules.fields[0]}: ${text}`
      expect(result, place).not.toContain(SECRET)
      expect(result.split(OPEN), place).toHaveLength(text.split(OPEN).length)
      expect(() => JSON.parse(result), place).not.toThrow()
    }
  }
})

it('means only the field at the top of a change event, and still finds the row without it', async () => {
  const event = '{"after":{"source":"web","pin":1},"source":{"connector":"postgresql"},"op":"c"}'
  const rules = ['source', 'pin'].map(
    (name): CopyRule => ({ action: 'remove', target: { type: 'field', path: [name] } }),
  )
  expect(await copy(event, rules)).toBe('{"after":{"source":"web"},"op":"c"}')
})
