/** The answers that differ from those of a release on purpose. */

export interface Difference {
  /** Matches the questions, as the test prints them. */
  readonly questions: RegExp
  /** If set, only this field of the JSON may differ. */
  readonly field?: string
  /** Why the old answer was wrong. */
  readonly why: string
  /** Words of the entry in `CHANGELOG.md` or `docs/upgrading.md`. */
  readonly entry: string
}

/** A topic is named after its client and its number of records, and `new-…` is a key that it lacks. */
const OF_040: readonly Difference[] = [
  {
    questions: /^loupe consume orders --filter day >= "03\/15\/2026"$/,
    why: 'It was refused, although the date has only one meaning, and 0.3.0 had answered it.',
    entry: 'A filter accepts the times of logs, and a date such as `03/15/2026`',
  },
  {
    questions: /^loupe consume orders --filter version = "1\.10"$/,
    why: 'It also found version 1.1.',
    entry: 'a number in quotation marks is a text',
  },
  {
    questions: /^loupe consume orders --filter says "hi"$/,
    why: 'It found nothing, although a record contains the text.',
    entry: 'A search missed a text with',
  },
  {
    questions:
      /^loupe consume orders --where value\?\.(?:tags\?\.map|id === 1 && BigInt\(value\.id\) !== 1)$/,
    why: 'JavaScript gives another answer.',
    entry: 'JavaScript conditions follow JavaScript again',
  },
  {
    questions: /«(?:.*\W)?value ?(?:[<>=!~≠≥]|(?:not )?in )/,
    why: 'The value "paid" of a JSON serializer was not equal to paid, although the table shows it so.',
    entry: 'A key or value that is a JSON string is compared without its quotation marks',
  },
  {
    questions: /«id=17&status»/,
    why: 'A pasted part of a URL found nothing, although a record contains it.',
    entry: 'A pasted text that only looks like a condition',
  },
  {
    questions: /^the command writes \S+ to (?:Connect|Spring|Streams)-(?:[3-9]|\d\d): content$/,
    why: 'The consumers of the topic could not read the record.',
    entry: '0.4.0 wrote what their consumers could not read',
  },
  {
    questions: / writes (?:k-1 to kcat-\d+|\S+ to kcat-(?:[89]|\d\d)): partition$/,
    why: "The key went to another partition than with the topic's producer.",
    entry: 'or put a key into a second partition',
  },
]

const OF_050: readonly Difference[] = [
  {
    questions: /^run_sql$/,
    field: 'caveats',
    why: 'It had notes about columns that the query does not use.',
    entry: 'a note about a column that is text appears only if the query names the column',
  },
  {
    questions: /«(?:.*\W)?(?:key|value) ?(?:[<>]=?|≥) ?\d/,
    why: 'A word was greater than every number.',
    entry: '`discount > 100` also found texts such as `n/a`',
  },
  {
    questions: /^the command writes new-2 to Spring-(?:[3-9]|\d\d): content$/,
    why: 'The header said that the number 42 is an order.',
    entry: 'A value of another kind, such as a number among objects, gets no type header',
  },
]

/** By the commit of the release. */
export const DIFFERENCES: Readonly<Record<string, readonly Difference[]>> = {
  '1289d5d8': OF_040,
  '1a961a41': OF_050,
}
