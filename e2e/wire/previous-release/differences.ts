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
export const DIFFERENCES: Readonly<Record<string, readonly Difference[]>> = {}
