import { describeChoices, type MirrorProblem, withoutAllowed } from '#broker/ecosystem/connect/index'
import type { ConnectorConfig, ServerFinding } from '#contract/kafka/connect'

/** Returns the findings that prevent a mirror. Leaves out the problems that its settings allow. */
export function toRefusals(config: ConnectorConfig, problems: readonly MirrorProblem[]): ServerFinding[] {
  return withoutAllowed(config, problems).map((problem) => ({
    level: 'error',
    text: problem.text,
    fix: describeChoices(problem),
  }))
}
