/**
 * Rules for objects. The content model determines whether properties can be added or removed. An open model allows any
 * additional property, a closed model allows none, and a partially open model has a schema for them.
 */

import type { RuleContext } from './compatibility-rules.ts'
import { pointerTo } from './json-reader.ts'
import { compareLimits, OBJECT_LIMITS } from './limit-rules.ts'
import { compilePattern } from './property-pattern.ts'
import { compareAdditional, compareUnevaluated, isOpen, remainderSchema } from './remainder-rules.ts'
import type { ObjectShape, SchemaNode } from './schema-node.ts'

const ADDITIONAL = {
  removed: 'ADDITIONAL_PROPERTIES_REMOVED',
  narrowed: 'ADDITIONAL_PROPERTIES_NARROWED',
} as const
const UNEVALUATED = {
  removed: 'UNEVALUATED_PROPERTIES_REMOVED',
  narrowed: 'UNEVALUATED_PROPERTIES_NARROWED',
} as const

/** The previous and the next schema, with their shapes. */
export interface ObjectPair {
  readonly previous: SchemaNode
  readonly next: SchemaNode
  readonly before: ObjectShape
  readonly after: ObjectShape
}

export function compareObjects(context: RuleContext, pair: ObjectPair): void {
  const { previous, next, before, after } = pair
  compareProperties(context, pair)
  compareDependencies(context, pair)
  compareAdditional(context, ADDITIONAL, {
    previous: before.additionalProperties,
    next: after.additionalProperties,
    path: pointerTo(next.pointer, 'additionalProperties'),
  })
  compareUnevaluated(context, UNEVALUATED, {
    previous: before.unevaluatedProperties,
    next: after.unevaluatedProperties,
    path: pointerTo(next.pointer, 'unevaluatedProperties'),
  })
  compareLimits(context, { previous, next }, OBJECT_LIMITS)
}

function compareProperties(context: RuleContext, { next, before, after }: ObjectPair): void {
  const contentBefore = contentModelOf(before)
  const contentAfter = contentModelOf(after)
  for (const [name, schema] of before.properties) {
    const nextSchema = after.properties.get(name)
    const property: Property = { name, schema, path: pointerTo(next.pointer, 'properties', name) }
    if (nextSchema === undefined) compareRemovedProperty(context, property, contentAfter)
    else
      compareKeptProperty(context, { ...property, schema: nextSchema }, { previous: schema, before, after })
  }
  for (const [name, schema] of after.properties) {
    if (before.properties.has(name)) continue
    const path = pointerTo(next.pointer, 'properties', name)
    compareAddedProperty(context, { name, schema, path, isRequired: after.required.has(name) }, contentBefore)
  }
}

interface Property {
  readonly name: string
  readonly schema: SchemaNode
  readonly path: string
}

function compareKeptProperty(
  context: RuleContext,
  { name, schema, path }: Property,
  {
    previous,
    before,
    after,
  }: { readonly previous: SchemaNode; readonly before: ObjectShape; readonly after: ObjectShape },
): void {
  if (after.required.has(name) && !before.required.has(name) && !schema.hasDefault) {
    context.report(
      'REQUIRED_ATTRIBUTE_ADDED',
      path,
      `The property ${name} becomes required, but has no default value.`,
    )
  }
  context.include(previous, schema)
}

function compareRemovedProperty(
  context: RuleContext,
  { name, schema, path }: Property,
  next: ContentModel,
): void {
  if (next.isOpen) return
  const remainder = next.schemaFor(name)
  if (remainder !== null) {
    context.include(schema, remainder)
    if (context.accepts(schema, remainder)) return
    const message = `The property ${name} is removed, and the schema of additional properties does not accept its values.`
    context.report('PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
  } else if (schema.shape.kind !== 'never') {
    const message = `The property ${name} is removed, and the new schema does not allow additional properties.`
    context.report('PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL', path, message)
  }
}

function compareAddedProperty(
  context: RuleContext,
  { name, schema, path, isRequired }: Property & { readonly isRequired: boolean },
  previous: ContentModel,
): void {
  if (previous.isOpen) {
    if (schema.shape.kind === 'any') return
    const type = isRequired
      ? schema.hasDefault
        ? 'REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL'
        : 'REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL'
      : 'OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL'
    const reason =
      'The old schema allows additional properties, so existing data can have another value under this name.'
    context.report(type, path, `The property ${name} is new. ${reason}`)
    return
  }
  const remainder = previous.schemaFor(name)
  if (remainder !== null) {
    context.include(remainder, schema)
    if (!context.accepts(remainder, schema)) {
      const message = `The property ${name} is new, and does not accept all values that the old schema allows for it.`
      context.report('PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
    }
  }
  if (!isRequired || schema.hasDefault) return
  const message = `The property ${name} is new and required, but has no default value.`
  context.report('REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL', path, message)
}

function compareDependencies(context: RuleContext, { next, before, after }: ObjectPair): void {
  for (const [name, names] of after.requiredByProperty) {
    const previous = before.requiredByProperty.get(name)
    const added = [...names].filter((required) => !previous?.has(required))
    if (added.length === 0) continue
    const isExtended = previous !== undefined && [...previous].every((required) => names.has(required))
    const type = isExtended ? 'DEPENDENCY_ARRAY_EXTENDED' : 'DEPENDENCY_ARRAY_CHANGED'
    const message = `Objects with the property ${name} also need ${added.join(', ')}.`
    const path = pointerTo(next.pointer, 'dependencies', name)
    context.report(previous === undefined ? 'DEPENDENCY_ARRAY_ADDED' : type, path, message)
  }
  for (const [name, schema] of after.schemaByProperty) {
    const previous = before.schemaByProperty.get(name)
    if (previous !== undefined) context.include(previous, schema)
    else
      context.report(
        'DEPENDENCY_SCHEMA_ADDED',
        schema.pointer,
        `Objects with the property ${name} need to match a new schema.`,
      )
  }
}

interface ContentModel {
  readonly isOpen: boolean
  /** Returns the schema of a property that `properties` does not contain, or null when there is none. */
  schemaFor(name: string): SchemaNode | null
}

function contentModelOf(shape: ObjectShape): ContentModel {
  const { patternProperties, additionalProperties, unevaluatedProperties } = shape
  const remainder = remainderSchema(additionalProperties, unevaluatedProperties)
  let patterns: { readonly matches: (name: string) => boolean; readonly schema: SchemaNode }[] | undefined
  return {
    isOpen: patternProperties.length === 0 && isOpen(additionalProperties, unevaluatedProperties),
    schemaFor(name) {
      patterns ??= patternProperties.map(([pattern, schema]) => ({
        matches: compilePattern(pattern),
        schema,
      }))
      return patterns.find(({ matches }) => matches(name))?.schema ?? remainder
    },
  }
}
