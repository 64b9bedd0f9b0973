/** The text form of the part of a record that a rule changes. It is the same as in a filter. */
import { RuleTarget } from '#contract/kafka/copy'
import { parseCondition } from '../filter/condition.ts'

/** Parses `key`, `value`, `header NAME`, `key.FIELD` or a field such as `card.number`. Returns null for other text. */
export function parseRuleTarget(text: string): RuleTarget | null {
  const [, headerName] = /^headers?[ .:]\s*(\S.*)$/i.exec(text.trim()) ?? []
  if (headerName !== undefined) return { type: 'header', name: headerName }
  return RuleTarget.safeParse(parseCondition(`${text.trim()} = x`)?.target).data ?? null
}
