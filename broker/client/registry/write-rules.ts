/**
 * The rules of a data contract that a serializer must execute, such as ENCRYPT. Loupe evaluates CEL conditions. With
 * any other rule, each writer refuses the schema, unless the user has named the rule.
 */
import { fieldsOf } from '../../base/index.ts'
import type { SchemaCodec, SchemaText } from '../../data/serde/index.ts'

/** A mode that is not in this list counts as a write, because a wrong guess would publish clear text. */
const MODES_WITHOUT_WRITE: ReadonlySet<unknown> = new Set(['READ', 'UPGRADE', 'DOWNGRADE', 'UPDOWN'])

/** A rule that applies when a record is written. */
export interface WriteRule {
  readonly name: string
  readonly type: string
  /** The expression of a CEL condition. */
  readonly condition?: string
}

/** The rules that the user has named, and how this writer's user names them. */
export interface RuleOverride {
  readonly ignoredNames: readonly string[]
  /** True for a writer that encodes nothing, and so evaluates no condition. */
  readonly keepsBytes?: boolean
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
    .map(({ name, type, kind, expr, onFailure }) => ({
      name: String(name),
      type: String(type),
      // With the action NONE, a serializer writes the record whatever the result.
      ...(type === 'CEL' &&
        kind === 'CONDITION' &&
        typeof expr === 'string' && { condition: /^NONE(,|$)/.test(String(onFailure)) ? 'true' : expr }),
    }))
}

/** Returns the write rules that Loupe evaluates. */
export function listConditions(schema: Pick<SchemaText, 'ruleSet'>): WriteRule[] {
  return listWriteRules(schema).filter(({ condition }) => condition !== undefined)
}

/** Returns the payload, which has no frame, if it meets the conditions. @throws PayloadError. */
export type ConditionCheck = (payload: Buffer, ignoredNames: readonly string[]) => Buffer

/** Returns null for a schema without conditions, and then does not load the CEL library. */
export async function loadConditions(schema: SchemaText): Promise<ConditionCheck | null> {
  return listConditions(schema).length === 0
    ? null
    : (await import('./cel-conditions.ts')).compileConditions(schema, listConditions(schema))
}

/** Returns a codec whose `encode` also evaluates the conditions. */
export async function withConditions(
  codec: SchemaCodec,
  schema: SchemaText,
  ignoredNames: readonly string[] = [],
): Promise<SchemaCodec> {
  const check = await loadConditions(schema)
  return check === null ? codec : { ...codec, encode: (text) => check(codec.encode(text), ignoredNames) }
}

/** Returns why nothing may be written with this schema, or null. */
export function findRuleRefusal(
  schema: Pick<SchemaText, 'ruleSet'>,
  { ignoredNames, advise, keepsBytes = false }: RuleOverride,
): string | null {
  const rules = listWriteRules(schema).filter(({ condition }) => keepsBytes || condition === undefined)
  const openRules = rules.filter(({ name }) => !ignoredNames.includes(name))
  if (openRules.length === 0) return null
  const list = openRules.map(({ name, type }) => `${name} (${type})`).join(', ')
  const effect = openRules.some(({ type }) => type.includes('ENCRYPT'))
    ? 'Data that must be encrypted would be written in clear text.'
    : 'The records could break the data contract.'
  return `The schema has the write rule${openRules.length === 1 ? '' : 's'} ${list}, which Loupe does not execute${openRules.some(({ condition }) => condition) ? ' in a copy' : ''}. ${effect} To write anyway, ${advise(rules.map(({ name }) => name))}.`
}
