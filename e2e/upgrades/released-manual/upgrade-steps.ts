/** With each release, name its commit here and empty the list. */
export const RELEASE_COMMIT = '86a2351ae'

interface UpgradeStep {
  readonly page: string
  /** The whole text of the example or the name, as its test has it. */
  readonly example: string
  /** Words that `CHANGELOG.md` or `docs/upgrading.md` must have gained since the release. */
  readonly step: string
  /** True for a command whose flags are still valid, so that only a run can fail. */
  readonly stillParses?: true
}

/** The examples of the released manual that no longer work. */
export const UPGRADE_STEPS: readonly UpgradeStep[] = []
