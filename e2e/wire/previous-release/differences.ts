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
  {
    questions: /«(?: ?500 | 1|id ?= ?1|total>5|version exists)»/,
    why: 'A condition also found its own text in other records, and a text lost its spaces.',
    entry: '`id=1` also found `?id=17`, and a filter lost the spaces around a text',
  },
  {
    questions: / writes (?:new-\d to kcat-[2-7]: partition|\S+ to (?:Connect|Spring|Streams)-[12]: content)$/,
    why: 'A few records of another client changed what was written, although they prove no rule of the topic.',
    entry: 'One envelope or two keys of another client could change their bytes or their partition',
  },
  {
    questions: /^the command writes new-[2-4] to Connect-\d+: /,
    why: 'The command stopped at a line that did not fit its guess, and wrote none of the later lines.',
    entry: 'a line that does not fit a guessed envelope, Long or format is sent as it is',
  },
  {
    questions: /^Python writes new-5 to \S+: content$/,
    why: 'It differed from `json.dumps`.',
    entry: 'The Python kit wrote the name of an Enum key instead of its value',
  },
  {
    questions: /^copy (?:envelope|changes) --(?:mask|hash|remove) /,
    why: 'The rules missed the row, which arrived readable.',
    entry: '`--mask email` left the rows inside `payload`, `before` and `after` readable',
  },
]

const OF_060: readonly Difference[] = [
  {
    questions: /^copy envelope --remove email$/,
    why: 'The record lacked a field that its own schema requires, so Connect could not read it.',
    entry: 'a copy to a topic masks a required field instead of removing it',
  },
]

/** By the commit of the release. */
export const DIFFERENCES: Readonly<Record<string, readonly Difference[]>> = {
  '1a961a41': OF_050,
  '86963be9': OF_060,
}
