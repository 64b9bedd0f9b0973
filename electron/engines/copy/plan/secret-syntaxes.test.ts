/** A secret stands under the name of a rule, in a generated syntax. No masker may show it, and each keeps what comes before it. */
import sax from 'sax'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/data/masking/masker'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import type { CopyRule } from '#contract/kafka/copy'
import {
  GUESSED_LISTS,
  GUESSED_TEXTS,
  LISTS,
  OPEN,
  SECRETS,
  TEXTS,
  XML,
} from '../../../testing/secret-syntaxes.ts'
import { Pseudonyms } from '../../mask/replacements/pseudonyms.ts'
import { TextMasker } from '../exact/text-masker.ts'
import { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import { BadRecordError, SourceRecord } from '../source-record.ts'

const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')
const PARTS = /Qhead|Qtail/
const json = JSON.stringify
const drawSecret = () => pick(SECRETS)

async function copy(text: string, rule: CopyRule, warnings: string[] = []) {
  const pipeline = new Pipeline(
    { filters: [], predicate: '', rules: [rule] },
    {
      payloads: new PayloadReader(null, { topic: 't' }),
      convert: (record) => ({ text: String(record.value()) }),
      hashSecret: 'test',
      findsSuspects: true,
      maskingRules: DEFAULT_SETTINGS.maskingRules,
    },
  )
  const content = { key: null, value: Buffer.from(text), headers: [], timestampMs: 1 }
  const [outcome] = await pipeline.process([
    SourceRecord.create(content, { partition: 0, offset: 0, details: null }),
  ])
  warnings.push(...pipeline.ruleWarnings)
  return outcome instanceof BadRecordError ? expect.fail(outcome.message) : (outcome?.text ?? '')
}

const screen = new Masker(DEFAULT_SETTINGS.maskingRules)
const exact = new TextMasker(DEFAULT_SETTINGS.maskingRules, {
  pseudonyms: new Pseudonyms(),
  named: null,
  masksNames: false,
})

async function maskEverywhere(text: string): Promise<Record<string, string>> {
  return {
    screen: screen.mask(text),
    exact: exact.maskText(text, exact.open({ topic: 't', pieces: [], path: '', names: null })),
    settings: await copy(text, { action: 'maskingRules' }),
  }
}

const drawName = () => pick(['password', 'IBAN', 'dbPassword', 'card_number', 'access-token'])

it('hides a secret in each syntax, alone and inside JSON', async () => {
  for (let run = 0; run < caseCount(6_000); run += 1) {
    const [name, secret] = [drawName(), drawSecret()]
    const body = random.below(3) === 0 ? pick(LISTS)(name, secret) : pick(TEXTS)(name, secret)
    const isAlone = typeof body === 'string' && random.below(2) === 0
    const text = isAlone ? body : json({ id: OPEN, body, at: 1 })
    const results = await maskEverywhere(text)
    const target = { type: 'field' as const, path: ['body', name] }
    if (!isAlone) results['rule'] = await copy(text, { action: pick(['mask', 'hash'] as const), target })
    for (const [masker, result] of Object.entries(results)) {
      expect(result, `${masker}: ${text}`).not.toMatch(PARTS)
      expect(result.split(OPEN), `${masker}: ${text}`).toHaveLength(text.split(OPEN).length)
      if (!isAlone) expect(JSON.parse(result).at, `${masker}: ${text}`).toBe(1)
    }
    // A preview ends anywhere. A pair whose name is last has lost it then.
    const cut = text.slice(0, random.below(text.length))
    if (text.indexOf(name) < text.indexOf('Qhead')) expect(screen.mask(cut), cut).not.toMatch(PARTS)
  }
})

it('hides the neighbour of a credential on the screen, and a copy refuses that field', async () => {
  for (const syntax of [...GUESSED_LISTS, ...GUESSED_TEXTS]) {
    const text = json({ body: syntax('password', 'Qhead') })
    for (const result of Object.values(await maskEverywhere(text))) expect(result, text).not.toMatch(PARTS)
    const target = { type: 'field' as const, path: ['body', 'password'] }
    await expect(copy(text, { action: 'hash', target })).rejects.toThrow(
      /^The field body\S* would stay readable/,
    )
  }
  const warnings: string[] = []
  await copy(json({ grant: 'password', client: 'web' }), { action: 'maskingRules' }, warnings)
  expect(warnings).toEqual([expect.stringContaining('The field client is masked')])
})

it.each([
  json({ columnnames: ['iban', 'id'], columnvalues: ['Qhead', OPEN] }),
  json({ columns: [{ name: 'id' }, { name: 'iban' }], rows: [[OPEN, 'Qhead']] }),
  `{"columns":["id","db.password"],"rows":[[6,null],[7,"Qhead"],["${OPEN}","Qtail"]]}`,
])('hides only the column that another list names in %s', async (text) => {
  for (const result of Object.values(await maskEverywhere(text))) {
    expect(result).not.toMatch(PARTS)
    expect(result).toContain(OPEN)
  }
  for (let end = 0; end < text.length; end += 1) expect(screen.mask(text.slice(0, end))).not.toMatch(PARTS)
})

it('keeps XML well formed', async () => {
  for (let run = 0; run < caseCount(500); run += 1)
    for (const result of Object.values(await maskEverywhere(pick(XML)(drawName(), drawSecret()))))
      expect(() => sax.parser(true).write(result).close(), result).not.toThrow()
})

it.each([
  json({ type: 'AddressChanged', data: { id: 7, city: 'Oslo' } }),
  json({ method: 'card', amount: 5 }),
  json({ id: 'p1', method: 'card', currency: 'EUR', amount: 5 }),
  json({ path: '/oauth/token', status: 200, verb: 'POST' }),
  json({ lines: [{ sku: 'A1', category: 'phones', count: 2, price: 10 }] }),
  json({ note: 'Forgot my password, please help', link: 'https://example.org/token', at: '12:30:00' }),
  json({ op: 'c', after: { id: 1 }, source: { connector: 'postgresql', table: 'addresses' } }),
  '\tat shop.TokenService.getName(TokenService.java:12)\n\tat shop.Main.run(Main.java:3)',
  '<Order id="7"><Total currency="EUR">12.50</Total></Order>',
  'CardPayment{id=7, total=12.50}',
  json({ channel: 'email', orderId: 'A-1', steps: ['email', 'sms', 'push'] }),
  json({ items: [{ category: 'phone', productId: 'P-1' }], event: 'reset_password', userId: 'u-1' }),
  "{'channel': 'email', 'orderId': 'A-1'}",
  '<Note><Channel>email</Channel><OrderId>A-1</OrderId></Note>',
  json({ payments: [{ method: 'card', amount: 5 }], items: [{ product: 'iPhone', price: 999 }] }),
  json({ events: [{ type: 'AddressChanged', data: { id: 7 } }] }),
  "{'method': 'card', 'amount': 12.5, 'id': 7}",
  '<Order><Pay method="card" amount="5"/><Method>card</Method><Amount>5</Amount></Order>',
  '10:00:00.123  INFO 1 --- [main] c.a.billing.AddressService : Loaded 14 rules',
  json({ url: 'http://email-service:8080/send' }),
  '\tat a.B.c(B.java:42) ~[token-client-1.0.jar:1.0]\n\tat a.B.d(B.java:43)',
  'Traceback (most recent call last):\n  File "/app/email.py", line 12, in send',
  'TypeError\n    at send (/app/email.js:12:5)\n    at run (/app/main.js:3:1)',
])('leaves %s as it is', async (text) => {
  expect(await maskEverywhere(text)).toEqual({ screen: text, exact: text, settings: text })
})
