/** The answers that differ from those of a release on purpose. */

export interface Difference {
  /** The question, as the test prints it. */
  readonly question: string
  /** Why the old answer was wrong. */
  readonly why: string
  /** Words of the entry in `CHANGELOG.md`. */
  readonly changelog: string
}

/** By the commit of the release. */
export const DIFFERENCES: Readonly<Record<string, readonly Difference[]>> = {
  '1289d5d8': [
    {
      question: 'loupe consume orders --filter day >= "03/15/2026"',
      why: 'It was refused, although the date has only one meaning, and 0.3.0 had answered it.',
      changelog: 'A filter accepts the times of logs, and a date such as `03/15/2026`',
    },
  ],
}
