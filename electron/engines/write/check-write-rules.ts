import { findRuleRefusal, listWriteRules } from '#broker/client'
import type { SchemaText } from '#broker/data/serde'
import { refusal } from '#contract/errors'

/** @throws AppError with code `refused`, which has the choice `ignoreRule` for each rule that Loupe does not execute. */
export function checkWriteRules(
  schema: Pick<SchemaText, 'ruleSet'>,
  ignoredNames: readonly string[] = [],
  { keepsBytes = false } = {},
): void {
  const advise = () => 'ignore each such rule'
  const message = findRuleRefusal(schema, { ignoredNames, keepsBytes, advise })
  if (message === null) return
  const choices = listWriteRules(schema)
    .filter(({ name, condition }) => (keepsBytes || condition === undefined) && !ignoredNames.includes(name))
    .map(({ name }) => ({ label: `Ignore the rule ${name}`, option: 'ignoreRule', value: name }))
  throw refusal(message, choices)
}
