/** A secret that the masker of an earlier release hides must stay hidden: with the same rules, and with today's defaults. */
import path from 'node:path'
import { expect, it } from 'vitest'
import { Masker, type MaskerRules } from '#broker/data/masking/masker'
import { skipUnless } from '#broker/testing/requirements'
import { DEFAULT_MASKING_RULES, EARLIER_MASKING_RULES } from '#contract/types/default-masking'
import {
  GUESSED_LISTS,
  GUESSED_TEXTS,
  LISTS,
  SECRETS,
  TEXTS,
} from '../../electron/testing/secret-syntaxes.ts'
import { extractFiles, hasCommit, ROOT } from '../upgrades/git-history.ts'

const RELEASES = [
  ['0.7.0', '8f889777'],
  ['0.8.0', '0d20f7b14'],
] as const

const CREDENTIALS = ['password', 'secret', 'token', 'Authorization']
const NAMES =
  `dbpassword PASSWORD_HASH clientSecret secretaccesskey csrfmiddlewaretoken refresh_tokens useremail emailAddress homephone
  phonenumber billing_address addressLine1 IBAN card cardNumber cardholder card_cvv name firstname BILLINGLASTNAME user.name
  customerName displayName full_name nickname`.split(/\s+/)

/** Each puts a fault beside the member of an object. */
const BROKEN_JSON = [
  '{M,"note":"a 5" disk"}',
  '{M,"total":}',
  '{M,"at":2026-01-01T10:00:00}',
  '{"_id":ObjectId("65a1"),M}',
  '{"a":1,,M}',
  '[{M}{M}]',
  '{"a":{M}}}',
  'failed: {M,"b":tru e}',
]

/** The masker imports only files of these folders, so the release need not be built. */
async function loadMasker(commit: string): Promise<typeof Masker> {
  const folder = path.join(ROOT, '.loupe', 'releases', `masker-${commit}`)
  extractFiles(commit, ['broker/base', 'broker/serde', ':!*.test.ts'], folder)
  return (await import(path.join(folder, 'broker', 'serde', 'masker.ts'))).Masker
}

function listTexts(
  names: readonly string[],
  syntaxes: readonly ((name: string, secret: string) => unknown)[],
) {
  return names.flatMap((name, nameIndex) =>
    syntaxes.flatMap((syntax, index) => {
      const body = syntax(name, SECRETS[(nameIndex + index) % SECRETS.length] ?? '')
      return [JSON.stringify({ body }), ...(typeof body === 'string' ? [body] : [])]
    }),
  )
}

for (const [version, commit] of RELEASES) {
  const options = skipUnless(hasCommit(commit), 'the repository lacks the release; fetch its whole history')
  it(`hides each secret that ${version} hides`, options, async () => {
    const EarlierMasker = await loadMasker(commit)
    const compare = (texts: readonly string[], earlierRules: MaskerRules, rules: MaskerRules) => {
      const [earlier, current] = [new EarlierMasker(earlierRules), new Masker(rules)]
      const hiddenTexts = texts.filter((text) => !/Qhead|Qtail/.test(earlier.mask(text)))
      expect(hiddenTexts.length).toBeGreaterThan(0)
      expect(hiddenTexts.filter((text) => /Qhead|Qtail/.test(current.mask(text)))).toEqual([])
    }
    const texts = [
      ...listTexts([...NAMES, ...CREDENTIALS], [...TEXTS, ...LISTS, (name, secret) => ({ [name]: secret })]),
      ...listTexts(CREDENTIALS, [...GUESSED_LISTS, ...GUESSED_TEXTS]),
    ]
    compare(texts, EARLIER_MASKING_RULES, EARLIER_MASKING_RULES)
    compare(texts, EARLIER_MASKING_RULES, DEFAULT_MASKING_RULES)
    const members = [
      '{"ssn":"Qhead"}',
      '[{"ssn":"Qhead"}]',
      '[{"key":"ssn","value":"Qhead"}]',
      '"{\\"ssn\\":\\"Qhead\\"}"',
    ]
    const broken = BROKEN_JSON.flatMap((text) =>
      members.map((each) => text.replaceAll('M', `"customer":${each}`)),
    )
    const pathRules = { fields: ['customer.ssn'], patterns: [] }
    compare(broken, pathRules, pathRules)
  })
}
