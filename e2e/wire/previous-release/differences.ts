/** The answers that differ from those of the last release on purpose. Empty this list after each release. */

export interface Difference {
  /** Matches the lines that the test prints for a difference. Keep it narrow. */
  readonly lines: RegExp
  /** Why the old answer was wrong. */
  readonly why: string
  /** Words of the entry in `docs/upgrading.md`. */
  readonly entry: string
}

/** The questions that read through the default masking. */
const MASKED = String.raw`^(consume: |search_records: |the pages of |get_record |trace_key |run_sql ).* → \S*`

const inMasked = (...ends: string[]) => new RegExp(`${MASKED}(${ends.join('|')})$`)
const isShown = (place: string, value: string) => String.raw`${place} was "••••", and is ${value}`
const isHidden = (place: string, value: string) => String.raw`${place} was "${value}", and is "••••"`

/** Adds the lines that say what an exact copy has done with these words of its source. */
function withExactCopy(lines: RegExp, now: 'kept' | 'replaced', words: string): RegExp {
  const line = String.raw`^exact copy: \S+ → \.json\.(${words}) was "\w+", and is "${now}"$`
  return new RegExp(`${lines.source}|${line}`)
}

export const DIFFERENCES: readonly Difference[] = [
  {
    lines: /list_groups .* → \.json\.groups\[0\]\.verdict was "keepsUp", and is "unknown"$/,
    why: 'It said that a group keeps up, although only a reset had ever committed its offsets.',
    entry: 'A group that has never had members is "unknown" instead of "keeps up" or "slow"',
  },
  {
    lines: /topics statistics invoices → \.json\.fields\[\d+\]\.type was "VARCHAR", and is "VARCHAR\[\]"$/,
    why: 'It called a field text that is a list in some records.',
    entry: '`topics statistics` reports the type of such a field as a list',
  },
  {
    lines: /search_records .* → \.json\.warnings was \[(.*)\], and is \[\1,?"This list can have gaps/,
    why: 'It did not say that a list from partly read partitions can lack records between the listed ones.',
    entry: 'a warning if the list can have gaps',
  },
  {
    lines: /^the file out-\d+\.csv → \.json was …[^,]*,,,\\r\\n.*, and is …[^,]*,,,\\"\{\\"\\"v\\"\\":1,/,
    why: 'It did not record the selected character set, so the import of an edited row wrote UTF-8.',
    entry: '`original` is in every row, and names that format',
  },
  {
    lines: withExactCopy(
      inMasked(
        isShown('eventName', '"order.paid"'),
        isShown('fileName', '"invoice.pdf"'),
        isShown('level_name', '"ERROR"'),
        isShown(String.raw`items\[0\]\.name`, '"Desk lamp"'),
        isShown(
          String.raw`(service|scope|file|process|thread|spans\[0\])\.name`,
          '"(checkout|shop|api.py|Main\\w+|GET /orders/\\d+)"',
        ),
        isShown(String.raw`resource\.attributes\[0\]\.value`, String.raw`\{"stringValue":"checkout"\}`),
        isShown(String.raw`headers\[[02]\](\.value|\[1\])`, '"(cdc|postgresql)"'),
      ),
      'kept',
      'checkout|invoice',
    ),
    why: 'Its rule `*name` hid the names of things, by which users find their records.',
    entry: 'the defaults no longer hide the name of a thing',
  },
  {
    lines: inMasked(
      isShown('cardType', '"visa"'),
      isShown('emailVerified', 'true'),
      isShown('tokenCount', '"#812"'),
      isShown('nextPageToken', '"page-2"'),
      isShown('package', '"lodash@4.17.21"'),
    ),
    why: 'It hid harmless values that only resemble a credential, a card or an email address.',
    entry: 'a field that only describes a sensitive one',
  },
  {
    lines: withExactCopy(
      inMasked(
        isHidden('apiKey', 'key-of-ann'),
        isHidden('pin', '#4821'),
        isHidden(String.raw`(headers\[1\](\.value|\[1\])|cookie)`, 'sid=hunter2-p'),
        isHidden('signature', String.raw`[\w+/]{22}==`),
        // The record is cut before its shorter signature.
        String.raw`value was ….{0,30}\(cut: \d+ characters in all\)", and is ….{0,30}\(cut: \d+ characters in all\)"`,
      ),
      'replaced',
      'key-of-ann|hunter2-p',
    ),
    why: 'It showed these credentials to assistants, and kept them in exact copies.',
    entry: 'They also hide `apiKey`, `pin`, `cookie`, `signature`',
  },
  {
    lines: withExactCopy(
      inMasked(
        isHidden('instrument', '4111111111111111'),
        isHidden('assertion', String.raw`eyJ[\w.]+`),
        String.raw`reference was "Refund to DE\d+", and is "Refund to ••••"`,
        String.raw`value was "17,Ann Lee,4111111111111111,DE\d+", and is "17,Ann Lee,••••,••••"`,
        'url was "postgres://shop:hunter2-b@db:5432/shop", and is "postgres://shop:••••@db:5432/shop"',
      ),
      'replaced',
      String.raw`4111111111111111|DE\d+|eyJ\w+|c2ln\w+|hunter2-b`,
    ),
    why: 'It showed these secrets unless the name of their field matched a rule.',
    entry: 'card numbers, IBANs, JSON Web Tokens, private keys and the password in a URL under any name',
  },
  {
    lines: withExactCopy(
      inMasked(
        String.raw`value was "Pair\(key=password, ••••", and is "Pair\(key=password, value=••••"`,
        String.raw`value was "Pair\(value=••••key=password\)", and is "Pair\(value=••••"`,
      ),
      'replaced',
      'password',
    ),
    why: 'It hid the text around the key of a pair, including the values of other pairs, instead of the value.',
    entry: 'the mask starts at the value of the pair and covers the rest of the text',
  },
]
