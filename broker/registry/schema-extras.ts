/** Metadata and rules of schemas: the settings of a subject can add defaults and overrides. */

import { z } from 'zod'
import { RegistryError } from './registry-error.ts'
import type { RegistryConfig, SchemaInput } from './registry-types.ts'
import type { TagRequest } from './tags/schema-tags.ts'

type Section = Readonly<Record<string, unknown>>

/** Applies the configured default and override metadata and rules to a schema. @throws RegistryError 42210. */
export function withConfiguredExtras(input: SchemaInput, config: RegistryConfig): SchemaInput {
  const { defaultMetadata, overrideMetadata, defaultRuleSet, overrideRuleSet } = config
  const metadata = [defaultMetadata, input.metadata, overrideMetadata].reduce<Section | null>(
    (merged, next) => merge(merged, next ?? null, mergeValues),
    null,
  )
  const ruleSet = [defaultRuleSet, input.ruleSet, overrideRuleSet].reduce<Section | null>(
    (merged, next) => merge(merged, next ?? null, mergeRules),
    null,
  )
  checkRules(ruleSet)
  return { ...input, metadata, ruleSet }
}

/**
 * Returns the metadata and rules after a change of tags. The metadata contains the version, so the schema differs from all
 * older versions.
 */
export function extrasAfterTagging(
  previous: Pick<SchemaInput, 'metadata' | 'ruleSet'>,
  request: TagRequest,
  version: number,
): Pick<SchemaInput, 'metadata' | 'ruleSet'> {
  const properties = { 'confluent:version': String(version) }
  const ruleSet = merge(request.ruleSet ?? previous.ruleSet, request.rulesToMerge, mergeRules)
  const removed = new Set<unknown>(request.rulesToRemove)
  const sections = Object.entries(ruleSet ?? {}).map(([name, rules]) => [
    name,
    Array.isArray(rules) ? rules.filter((rule) => !removed.has(nameOf(rule))) : rules,
  ])
  return {
    metadata: merge(request.metadata ?? previous.metadata, { properties }, mergeValues),
    ruleSet: ruleSet && Object.fromEntries(sections),
  }
}

function merge(
  first: Section | null,
  second: Section | null,
  mergeSections: (first: unknown, second: unknown) => unknown,
): Section | null {
  if (first === null || second === null) return second ?? first
  const names = [...new Set([...Object.keys(first), ...Object.keys(second)])]
  return Object.fromEntries(names.map((name) => [name, mergeSections(first[name], second[name])]))
}

/** Merges one section of the metadata: `tags` and `properties` are objects, and `sensitive` is an array. */
function mergeValues(first: unknown, second: unknown): unknown {
  if (Array.isArray(first) && Array.isArray(second)) return [...new Set([...first, ...second])]
  if (isSection(first) && isSection(second)) return { ...first, ...second }
  return second ?? first
}

/** A rule in `second` replaces the rule with the same name in `first`. */
function mergeRules(first: unknown, second: unknown): unknown {
  if (!Array.isArray(first) || !Array.isArray(second)) return second ?? first
  const byName = new Map([...first, ...second].map((rule: unknown) => [nameOf(rule), rule]))
  return [...byName.values()]
}

const Rules = z.record(
  z.string(),
  z.union([z.array(z.looseObject({ name: z.string().min(1), type: z.string().min(1) })), z.null()]),
)

function checkRules(ruleSet: Section | null): void {
  if (ruleSet === null) return
  const sections = Object.fromEntries(Object.entries(ruleSet).filter(([name]) => name.endsWith('Rules')))
  const parsed = Rules.safeParse(sections)
  if (!parsed.success) throw new RegistryError(42210, `Invalid rule set: ${z.prettifyError(parsed.error)}`)
  const names = Object.values(parsed.data).flatMap((rules) => rules?.map(({ name }) => name) ?? [])
  const duplicateName = names.find((name, index) => names.indexOf(name) !== index)
  if (duplicateName !== undefined)
    throw new RegistryError(42210, `Invalid rule set: The rule ${duplicateName} exists twice.`)
}

function nameOf(rule: unknown): unknown {
  return isSection(rule) ? rule['name'] : rule
}

function isSection(value: unknown): value is Section {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** True if the schema has all these metadata properties. */
export function hasProperties(
  metadata: Section | null,
  requiredProperties: ReadonlyMap<string, string>,
): boolean {
  const properties = metadata?.['properties']
  return [...requiredProperties].every(([name, value]) => isSection(properties) && properties[name] === value)
}

/** True if the schema has a rule of this type, for example `CEL`. */
export function hasRuleOfType(ruleSet: Section | null, type: string): boolean {
  const rules = Object.values(ruleSet ?? {}).flatMap((section): readonly unknown[] =>
    Array.isArray(section) ? section : [],
  )
  return rules.some((rule) => isSection(rule) && rule['type'] === type)
}
