import { expect, it } from 'vitest'
import { Masker } from '#broker/data/masking/masker'
import { MaskingRules } from '#contract/app/settings'
import {
  addDefaultRules,
  DEFAULT_MASKING_RULES,
  EARLIER_MASKING_RULES,
} from '#contract/types/default-masking'
import { createSettingsService } from './settings-service.ts'

const masker = new Masker(MaskingRules.parse(DEFAULT_MASKING_RULES))

/** Writes a name such as `api key` in each case style. */
function listStyles(name: string): string[] {
  const camelCase = name.replace(/ (.)/g, (_, letter: string) => letter.toUpperCase())
  return [camelCase, name.replaceAll(' ', '-'), name.replaceAll(' ', '_').toUpperCase()]
}

const nest = (path: string) =>
  JSON.stringify(path.split('.').reduceRight<unknown>((value, name) => ({ [name]: value }), 'Q'))

it('hides sensitive names in each case style', () => {
  const names = `x api key, proxy authorization, set cookie, db password, aws secret access key, refresh tokens, debtor iban,
    credit card.number, card cvv, account number, first name, name, after.name, next of kin.name, account holder name, address 2,
    consumer name, counterparty name, given names, name first, x functions key, oob code, login key, customer ref.name`
  for (const name of names.split(/,\s+/).flatMap(listStyles))
    expect(masker.mask(nest(name)), name).not.toContain('Q')
})

it('shows harmless names in each case style', () => {
  const names = `cardiff, cardinality, prompt tokens, token type, headphones, event name, logger name, file name, service.name,
    repository.full name, address id, author, partition key, secretary, passenger count, shipping, order lines.name`
  for (const name of names.split(/,\s+/).flatMap(listStyles))
    expect(masker.mask(nest(name)), name).toContain('Q')
})

it.each([
  '4242424242424242',
  '5555 5555 5555 4444',
  '3782-822463-10005',
  'DE02120300000000202051',
  'GB82 WEST 1234 5698 7654 32',
  'eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.c2ln',
  '-----BEGIN RSA PRIVATE KEY-----\nMII\n-----END RSA PRIVATE KEY-----',
  'jürgen@müller.de',
  'иван@пример.рф',
  '用户@例子.广告',
  "o'neil@example.org",
  'ann%40example.org',
  'Bearer abcdefghijklmnopqrst',
])('hides %s under any name', (text) => {
  expect(masker.mask(JSON.stringify({ note: `see ${text} now` }))).toBe('{"note":"see •••• now"}')
})

it('hides the password of a URL', () => {
  expect(masker.mask('postgres://app:a/b@db:5432/shop')).toBe('postgres://app:••••@db:5432/shop')
})

it.each([
  '4242424242424241',
  '0.4242424242424242',
  '1700000000000004',
  'DE03120300000000202051',
  'git@github.com',
  'org-7@github.com:shop/cart.git',
  'lodash@4.17.21',
  'logo@2x.png',
  'i3GZzW0560OtnO3egZ18pw==',
  'https://example.org:8080/@ann',
])('shows %s', (text) => {
  expect(masker.mask(text)).toBe(text)
})

it('lets a rule that a user adds override a default exemption, and the reverse', () => {
  const own = new Masker({
    fields: [...DEFAULT_MASKING_RULES.fields, 'items.name', 'address_id', '!city.name'],
    patterns: [],
  })
  const isHidden = (path: string) => !own.mask(nest(path)).includes('Q')
  expect(['items.name', 'address_id', 'city.name', 'service.name'].map(isHidden)).toEqual([
    true,
    true,
    false,
    false,
  ])
})

it('hides a credential beside a label that is exempt', () => {
  expect(masker.mask('{"key":"address_id","password":"Q"}')).not.toContain('Q')
})

it('replaces the earlier defaults, and keeps the rules that a user has added', () => {
  const rules = addDefaultRules({
    ...EARLIER_MASKING_RULES,
    fields: [...EARLIER_MASKING_RULES.fields, 'salary'],
  })
  expect(rules).toEqual({ ...DEFAULT_MASKING_RULES, fields: [...DEFAULT_MASKING_RULES.fields, 'salary'] })
})

it("keeps a user's rule that was also a default of earlier versions", () => {
  const { fields } = addDefaultRules({ fields: ['*name', '*token*'], patterns: [] })
  expect(fields).toEqual([...DEFAULT_MASKING_RULES.fields, '*name', '*token*'])
})

it('refuses a check that does not exist, but not a repetition', async () => {
  const service = createSettingsService({ update: () => null } as never) // only `update` is called
  const save = (pattern: string) =>
    service.update({ maskingRules: { fields: [], patterns: [pattern] } }, new AbortController())
  for (const pattern of ['{phone}', '{Email}', '{iban}|{jwt}'])
    await expect(save(pattern)).rejects.toThrow('{card-number}')
  for (const pattern of ['{iban}', String.raw`\d{4}\p{Greek}\x{fe}`, String.raw`\{phone}`])
    await save(pattern)
})

it('hides hashes of passwords and the ids of a state, also in JSON with a replacement character', () => {
  const hidden = ['pwd_hash', 'nationalId', 'customer_tax_id', 'passportNo']
  const readable = { taxRate: 'a', tax_id_type: 'b', commitHash: 'c', note: 'Gr\ufffd\ufffde' }
  const json = JSON.stringify({ ...Object.fromEntries(hidden.map((name) => [name, 'x'])), ...readable })
  const masked = JSON.parse(String(new Masker(DEFAULT_MASKING_RULES).maskBytes(Buffer.from(json))))
  expect(masked).toEqual({ ...Object.fromEntries(hidden.map((name) => [name, '••••'])), ...readable })
})
