import { findRuleRefusal, listWriteRules } from '#broker/registry-client/write-rules'
import type { SchemaText } from '#broker/serde/schema-codec'
import { AppError } from '#contract/errors'

/** @throws AppError with code `invalid-input`. Its `detail.writeRules` is a JSON list of the names to ignore. */
export function checkWriteRules(
  schema: Pick<SchemaText, 'ruleSet'>,
  ignoredNames: readonly string[] = [],
  { keepsBytes = false } = {},
): void {
  const refusal = findRuleRefusal(schema, {
    ignoredNames,
    keepsBytes,
    advise: (names) =>
      `select “Ignore the rule” in the app, or pass ${names.map((name) => `--ignore-rule ${name}`).join(' ')}`,
  })
  if (refusal === null) return
  const writeRules = JSON.stringify(listWriteRules(schema).map(({ name }) => name))
  throw new AppError('invalid-input', refusal, { detail: { writeRules } })
}
