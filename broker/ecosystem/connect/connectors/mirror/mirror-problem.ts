/** Why a mirror is refused, and how the user can give up the guarantee. */

import { ConnectError } from '../../../../data/serde/index.ts'
import type { MirrorAllowance } from '../../../../model/index.ts'
import { type Config, splitList } from '../../settings.ts'
import { ALLOW_SETTING } from './mirror-settings.ts'

const MAX_NAMED_PROBLEMS = 10

/** A guarantee that a mirror would break. `text` and `fix` are sentences. */
export interface MirrorProblem {
  readonly allowance: MirrorAllowance
  readonly text: string
  readonly fix: string
}

/** Returns the problems whose allowance the config lacks. */
export function withoutAllowed(config: Config, problems: readonly MirrorProblem[]): MirrorProblem[] {
  const allowed = splitList(config[ALLOW_SETTING])
  return problems.filter(({ allowance }) => !allowed.includes(allowance))
}

/** Returns the config with further allowances. */
export function withAllowances(config: Config, allowances: readonly MirrorAllowance[]): Config {
  const allowed = new Set([...splitList(config[ALLOW_SETTING]), ...allowances])
  return allowances.length === 0 ? config : { ...config, [ALLOW_SETTING]: [...allowed].join(',') }
}

/** Returns the sentences that name both choices. */
export function describeChoices({ fix, allowance }: MirrorProblem): string {
  return `${fix} To mirror it all the same, add ${allowance} to the setting ${ALLOW_SETTING}.`
}

/** The mirror has not written the records that the problems concern. */
export class MirrorRefusal extends ConnectError {
  readonly allowances: readonly MirrorAllowance[]

  constructor(problems: readonly MirrorProblem[]) {
    const lines = problems.slice(0, MAX_NAMED_PROBLEMS).map((each) => `${each.text} ${describeChoices(each)}`)
    const hiddenCount = problems.length - lines.length
    super([...lines, ...(hiddenCount > 0 ? [`Further problems: ${hiddenCount}.`] : [])].join('\n'))
    this.allowances = [...new Set(problems.map(({ allowance }) => allowance))]
  }
}
