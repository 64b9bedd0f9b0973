/** The answers that differ from those of the last release on purpose. Empty this list after each release. */

export interface Difference {
  /** Matches the lines that the test prints for a difference. Keep it narrow. */
  readonly lines: RegExp
  /** Why the old answer was wrong. */
  readonly why: string
  /** Words of the entry in `docs/upgrading.md`. */
  readonly entry: string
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
]
