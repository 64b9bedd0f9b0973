/** With each release, name its commit here and empty the list. */
export const RELEASE_COMMIT = 'c3ac826d5'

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
export const UPGRADE_STEPS: readonly UpgradeStep[] = [
  { page: 'reference/control-port', example: 'records, notes', step: 'except for the `notes` of an audit' },
  { page: 'guides/my-access', example: 'gaps', step: '`gaps`, `warnings`' },
  { page: 'guides/my-access', example: 'extent', step: 'its `extent` is gone' },
  { page: 'guides/my-access', example: 'reason', step: "A gap's `reason` is the `message`" },
  {
    page: 'guides/schemas',
    example: 'loupe schemas check proto/ --schema-registry http://localhost:8081',
    step: '`schemas check` with a file that has no subject yet',
    stillParses: true,
  },
  { page: 'guides/assistants', example: 'cut', step: '`notes` or `cut`' },
  {
    page: 'reference/sql',
    example: 'loupe sql --mixed-as-text',
    step: 'Replace `--mixed-as-text` with a cast',
  },
  { page: 'reference/sql', example: 'upper(tags)', step: '`upper(tags::VARCHAR)`' },
  { page: 'reference/sql', example: "tags = 'vip'", step: "`tags::VARCHAR = 'vip'`" },
  { page: 'reference/sql', example: "line ->> 'sku'", step: "`line::VARCHAR ->> 'sku'`" },
]
