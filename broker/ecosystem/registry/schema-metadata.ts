/**
 * Merges and validates the metadata and rule sets of schemas. The config of a subject can define defaults and overrides
 * for both.
 */

import { z } from 'zod'
import { isObject } from '../../base/index.ts'
import { type RegistryConfig, type SchemaInput, toComparable } from '../../client/index.ts'
import { RegistryError } from './registry-error.ts'
import type { TagRequest } from './tags/schema-tags.ts'

type Section = Readonly<Record<string, unknown>>

/** A request that omits the rules keeps those of `previous`, with the metadata that holds their tags. An empty rule set removes them. */
export function withRulesOf(
  previous: Pick<SchemaInput, 'metadata' | 'ruleSet'> | undefined,
  input: SchemaInput,
): SchemaInput {
  if (!previous?.ruleSet || input.ruleSet !== null) return input
  return { ...input, ruleSet: previous.ruleSet, metadata: input.metadata ?? previous.metadata }
}

/** Applies the configured default and override metadata and rules to a schema. @throws RegistryError 42210. */
export function withConfiguredMetadataAndRules(input: SchemaInput, config: RegistryConfig): SchemaInput {
  const { defaultMetadata, overrideMetadata, defaultRuleSet, overrideRuleSet } = config
  const metadata = [defaultMetadata, input.metadata, overrideMetadata].reduce<Section | null>(
    (merged, next) => merge(merged, next ?? null, mergeMetadataSection),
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
 * Returns the metadata and rules after tags are added or removed. The metadata includes the new version number, so that
 * the registry does not treat the tagged schema as a duplicate of an older version.
 */
export function metadataAndRulesAfterTagging(
  previous: Pick<SchemaInput, 'metadata' | 'ruleSet'>,
  request: TagRequest,
  version: number,
): Pick<SchemaInput, 'metadata' | 'ruleSet'> {
  const properties = { 'confluent:version': String(version) }
  const ruleSet = merge(request.ruleSet ?? previous.ruleSet, request.rulesToMerge, mergeRules)
  const removedRuleNames = new Set<unknown>(request.rulesToRemove)
  const sections = Object.entries(ruleSet ?? {}).map(([name, rules]) => [
    name,
    Array.isArray(rules) ? rules.filter((rule) => !removedRuleNames.has(ruleName(rule))) : rules,
  ])
  return {
    metadata: merge(request.metadata ?? previous.metadata, { properties }, mergeMetadataSection),
    ruleSet: ruleSet && Object.fromEntries(sections),
  }
}

function merge(
  base: Section | null,
  overrides: Section | null,
  mergeSections: (base: unknown, overrides: unknown) => unknown,
): Section | null {
  if (base === null || overrides === null) return overrides ?? base
  const names = [...new Set([...Object.keys(base), ...Object.keys(overrides)])]
  return Object.fromEntries(names.map((name) => [name, mergeSections(base[name], overrides[name])]))
}

/** Merges one section of the metadata: `tags` and `properties` are objects, and `sensitive` is an array. */
function mergeMetadataSection(base: unknown, overrides: unknown): unknown {
  if (Array.isArray(base) && Array.isArray(overrides)) return [...new Set([...base, ...overrides])]
  if (isObject(base) && isObject(overrides)) return { ...base, ...overrides }
  return overrides ?? base
}

/** A rule in `overrides` replaces the rule with the same name in `base`. */
function mergeRules(base: unknown, overrides: unknown): unknown {
  if (!Array.isArray(base) || !Array.isArray(overrides)) return overrides ?? base
  const rulesByName = new Map([...base, ...overrides].map((rule: unknown) => [ruleName(rule), rule]))
  return [...rulesByName.values()]
}

const RulesBySection = z.record(
  z.string(),
  z.union([z.array(z.looseObject({ name: z.string().min(1), type: z.string().min(1) })), z.null()]),
)

function checkRules(ruleSet: Section | null): void {
  if (ruleSet === null) return
  const sections = Object.fromEntries(Object.entries(ruleSet).filter(([name]) => name.endsWith('Rules')))
  const parseResult = RulesBySection.safeParse(sections)
  if (!parseResult.success)
    throw new RegistryError(42210, `Invalid rule set: ${z.prettifyError(parseResult.error)}`)
  const names = Object.values(parseResult.data).flatMap((rules) => rules?.map(({ name }) => name) ?? [])
  const duplicateName = names.find((name, index) => names.indexOf(name) !== index)
  if (duplicateName !== undefined)
    throw new RegistryError(42210, `Invalid rule set: More than one rule is named ${duplicateName}.`)
}

function ruleName(rule: unknown): unknown {
  return isObject(rule) ? rule['name'] : rule
}

/** True if `metadata` contains all of `requiredProperties`, with the same values. */
export function hasProperties(
  metadata: Section | null,
  requiredProperties: ReadonlyMap<string, string>,
): boolean {
  const properties = metadata?.['properties']
  return [...requiredProperties].every(([name, value]) => isObject(properties) && properties[name] === value)
}

/** True if `ruleSet` contains a rule of this type, for example `CEL`. */
export function hasRuleOfType(ruleSet: Section | null, type: string): boolean {
  const rules = Object.values(ruleSet ?? {}).flatMap((section): readonly unknown[] =>
    Array.isArray(section) ? section : [],
  )
  return rules.some((rule) => isObject(rule) && rule['type'] === type)
}

/** Returns a key that is equal for equal metadata and rules. */
export function metadataAndRulesKey({
  metadata,
  ruleSet,
}: Pick<SchemaInput, 'metadata' | 'ruleSet'>): string {
  return JSON.stringify(toComparable({ metadata, ruleSet }))
}
