/** A secret stands under the name of a rule, in a generated syntax. No masker may show it, and each keeps what comes before it. */
import sax from 'sax'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/serde/masker'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import type { CopyRule } from '#contract/copy'
import { DEFAULT_SETTINGS } from '#contract/settings'
import { Pseudonyms } from './exact/pseudonyms.ts'
import { TextMasker } from './exact/text-masker.ts'
import { PayloadReader } from './payload-reader.ts'
import { Pipeline } from './pipeline.ts'
import { BadRecordError, SourceRecord } from './source-record.ts'

const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')
const OPEN = 'readable'
const PARTS = /Qhead|Qtail/
const json = JSON.stringify
const xml = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
const python = (text: string) => `'${json(text).slice(1, -1).replaceAll("'", "\\'")}'`

/** Between its two parts, a secret has a character that could be taken for its end. */
const drawSecret = () =>
  `Qhead${pick(['', ' ', ',', ', x=', ';', '}', ')', ']', '"', "'", "', ", '\\', '\n', '&', '<', '>', ':', '</a>'])}Qtail`

type Syntax = (name: string, secret: string) => string

const XML: Syntax[] = [
  (n, s) => `<Doc><Id>${OPEN}</Id><${n}>${xml(s)}</${n}></Doc>`,
  (n, s) =>
    `<?xml version="1.0"?>\n<a:Doc xmlns:a="urn:a" id="${OPEN}">\n <a:${n} lang="de">${xml(s)}</a:${n}>\n</a:Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n}><${n}>1</${n}><Part>${xml(s)}</Part></${n}></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n}><![CDATA[</${n}>${s}]]></${n}></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n} value="${xml(s)}"/></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><entry key="${n}">${xml(s)}</entry></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><p value="${xml(s)}" name="${n}"/></Doc>`,
  (n, s) => `<dict id="${OPEN}"><key>${n}</key><string>${xml(s)}</string></dict>`,
]

const TEXTS: Syntax[] = [
  ...XML,
  (n, s) => `<Doc id="${OPEN}" ${n}="${xml(s)}"/>`,
  (n, s) => `<Body id="${OPEN}">${xml(`<${n}>${xml(s)}</${n}>`)}</Body>`,
  (n, s) => `Call ${OPEN} failed with <Doc><${n}>${xml(s)}</${n}></Doc>`,
  (n, s) => `Struct{id=${OPEN},after=Struct{${n}=${s}},op=c}`,
  (n, s) => `User(id=${OPEN}, ${n}=${s}, age=3)`,
  (n, s) => `User{id='${OPEN}', ${n}='${s}'}`,
  (n, s) => `{'id': '${OPEN}', '${n}': ${pick(['', 'b'])}${python(s)}, 'ok': True}`,
  (n, s) => `[('id', '${OPEN}'), ('${n}', ${python(s)})]`,
  (n, s) => `{'id': '${OPEN}', 'all': [{'k': '${n}', 'v': ${python(s)}}]}`,
  (n, s) => `{'id': '${OPEN}', 'all': [{'value': ${python(s)}, 'name': '${n}'}]}`,
  (n, s) => `${OPEN} RecordHeader(key = ${n}, value = ${s})`,
  (n, s) => `level=${OPEN} ${n}=${json(s)} took=3ms`,
  (n, s) => `id=${OPEN};${n}=${s};timeout=3`,
  (n, s) =>
    `GET /login?id=${OPEN}&${pick([n, `user[${n}]`, `user%5B${n}%5D`])}=${encodeURIComponent(s)}&page=2`,
  (n, s) => `id: ${OPEN}\n${n}: ${s}\nage: 3`,
  (n, s) => `id: "${OPEN}" ${n} { part: ${json(s)} }`,
  (n, s) => `{:id=>"${OPEN}", :${n}=>${json(s)}}`,
  (n, s) => `Map(id -> ${OPEN}, ${n} -> ${s})`,
  (n, s) => `{:id "${OPEN}", :${n} ${json(s)}}`,
  (n, s) => `a:2:{s:2:"id";s:8:"${OPEN}";s:${n.length}:"${n}";s:${s.length}:"${s}";}`,
  (n, s) => `${OPEN} Detail: Key (shop, ${n})=(7, ${s}) already exists.`,
  (n, s) => `INSERT INTO ${OPEN} ("id","${n}") VALUES (7,'${s}')`,
  (n, s) => `${OPEN} {'type': '${n}', 'status': 'new', 'value': ${python(s)}}`,
  (n, s) => `${OPEN} {'what': '${n}', 'content': ${python(s)}}`,
  (n, s) => `${OPEN} https://${n}:80${encodeURIComponent(s)}@host/`,
  (n, s) => `java -Did=${OPEN} -D${n}=${s}`,
  (n, s) => `run --id ${OPEN} --${n} ${s}`,
  (n, s) => `{"id": "${OPEN}", ${n}: ${json(s)},}`,
  (n, s) => `{"id": "${OPEN}" "${n}": ${json(s)}}`,
  (n, s) => `{"id": "${OPEN}", "${n}": ${s.replace(/[,}\]]/, ' ')}}`,
  (n, s) => `[INFO] ${OPEN} ${n}=${json({ part: s })}`,
  (n, s) => `[INFO] ${OPEN} body=${json(json({ [n]: s }))}`,
]

const LISTS: ((name: string, secret: string) => unknown)[] = [
  (n, s) => [[n, s]],
  (n, s) => ['--id', '1', `--${n}`, s],
  (n, s) => [{ name: n, values: [s] }],
  (n, s) => [{ key: n, vType: 'STRING', vStr: s, vLong: null }],
  (n, s) => [{ op: 'replace', path: `/${n}`, value: s }],
  (n, s) => [{ field: n, old: s, new: s, by: 7 }],
  (n, s) => [{ [pick(['a', 'what', 'Feld'])]: n, [pick(['b', 'content', 'Wert'])]: s }],
  (n, s) => [{ content: s, what: n }],
  (n, s) => [{ type: n, number: s, isPrimary: true }],
  (n, s) => ({ what: n, content: s }),
]

async function copy(text: string, rule: CopyRule) {
  const pipeline = new Pipeline(
    { filters: [], predicate: '', rules: [rule] },
    {
      payloads: new PayloadReader(null, { topic: 't' }),
      convert: (record) => ({ text: String(record.value()) }),
      hashSecret: 'test',
      maskingRules: DEFAULT_SETTINGS.maskingRules,
    },
  )
  const content = { key: null, value: Buffer.from(text), headers: [], timestampMs: 1 }
  const [outcome] = await pipeline.process([
    SourceRecord.create(content, { partition: 0, offset: 0, details: null }),
  ])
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

it.each([
  json({ columnnames: ['iban', 'id'], columnvalues: ['Qhead', OPEN] }),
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
  json({ channel: 'email', status: 'sent' }),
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
