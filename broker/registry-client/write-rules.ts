/**
 * The rules of a data contract that a serializer must execute, such as ENCRYPT. Loupe executes none of them. So each
 * writer refuses the schema, unless the user has named every such rule.
 */
import { fieldsOf } from '../base/objects.ts'
import type { SchemaText } from '../serde/schema-codec.ts'

/** A mode that is not in this list counts as a write, because a wrong guess would publish clear text. */
const MODES_WITHOUT_WRITE: ReadonlySet<unknown> = new Set(['READ', 'UPGRADE', 'DOWNGRADE', 'UPDOWN'])

/** A rule that applies when a record is written. */
export interface WriteRule {
  readonly name: string
  readonly type: string
}

/** The rules that the user has named, and how this writer's user names them. */
export interface RuleOverride {
  readonly ignoredNames: readonly string[]
  /** Completes "To write anyway, …". */
  readonly advise: (names: readonly string[]) => string
}

/** Returns the enabled write rules of a schema. */
export function listWriteRules({ ruleSet }: Pick<SchemaText, 'ruleSet'>): WriteRule[] {
  const { domainRules, encodingRules } = fieldsOf(ruleSet)
  return [domainRules ?? [], encodingRules ?? []]
    .flat()
    .map(fieldsOf)
    .filter(({ mode, disabled }) => disabled !== true && !MODES_WITHOUT_WRITE.has(mode))
    .map(({ name, type }) => ({ name: String(name), type: String(type) }))
}

/** Returns why nothing may be written with this schema, or null. */
export function findRuleRefusal(
  schema: Pick<SchemaText, 'ruleSet'>,
  { ignoredNames, advise }: RuleOverride,
): string | null {
  const rules = listWriteRules(schema)
  const openRules = rules.filter(({ name }) => !ignoredNames.includes(name))
  if (openRules.length === 0) return null
  const list = openRules.map(({ name, type }) => `${name} (${type})`).join(', ')
  const effect = openRules.some(({ type }) => type.includes('ENCRYPT'))
    ? 'Data that must be encrypted would be written in clear text.'
    : 'The records could break the data contract.'
  return `The schema has the write rule${openRules.length === 1 ? '' : 's'} ${list}, which Loupe does not execute. ${effect} To write anyway, ${advise(rules.map(({ name }) => name))}.`
}
