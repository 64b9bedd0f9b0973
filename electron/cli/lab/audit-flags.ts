/** The flags that say which outputs belong to an input. */
import type { AuditRule } from '#broker/model'
import { type FlagValues, integerFlag, listFlag, textFlag } from '../flags.ts'

export const AUDIT_RULE_FLAGS = {
  from: listFlag('TOPIC', 'an input topic'),
  to: listFlag('TOPIC', 'an output topic'),
  match: textFlag('RULE', 'key, header:NAME, a field, or SQL such as "in.id = out.orderId"'),
  where: textFlag('SQL', 'the inputs that should produce output, such as "in.total > 0"'),
  'dead-letter': listFlag('TOPIC', 'a topic that contains copies of the failed inputs'),
  outputs: integerFlag('the number of outputs for each input (default: 1)', { min: 1, max: 1_000 }),
  group: textFlag('NAME', 'the consumer group, whose commits distinguish lost records from unread records'),
}

export function readAuditRule(flags: FlagValues<typeof AUDIT_RULE_FLAGS>): Partial<AuditRule> {
  const toTopics = (texts: readonly string[]) =>
    texts.length === 0 ? undefined : texts.flatMap((text) => text.split(','))
  const rule = {
    from: toTopics(flags.from),
    to: toTopics(flags.to),
    match: flags.match,
    where: flags.where,
    deadLetters: toTopics(flags['dead-letter']),
    outputsPerInput: flags.outputs,
    group: flags.group,
  }
  return Object.fromEntries(Object.entries(rule).filter(([, value]) => value !== undefined))
}
