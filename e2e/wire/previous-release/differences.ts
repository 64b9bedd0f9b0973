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
    lines: /UNPIVOT .* → \.status was 1, and is 0$/,
    why: 'It refused a short name beside UNPIVOT, which 0.6.0 had answered.',
    entry: 'A short name runs again beside `PIVOT`, `UNPIVOT` and `COLUMNS`',
  },
  {
    lines: /WHERE customerId = customer_id\).* → \.json\.rows was /,
    why: 'It took `customer_id` for `customerId`, and compared that column with itself.',
    entry: '`user_id` means `userId` only in Protobuf',
  },
  {
    lines: /SELECT address\.zip_code FROM customers_(?!proto)/,
    why: 'It answered for a field that the records do not have.',
    entry: '`user_id` means `userId` only in Protobuf',
  },
]
