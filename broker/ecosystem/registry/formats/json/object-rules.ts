/**
 * JSON Schema compatibility rules for objects. The content model determines whether properties can be added or removed.
 * An open model allows any additional property, a closed model allows none, and a partially open model allows only
 * additional properties that match a schema.
 */

import { compilePattern, pointerTo } from '../../../../data/serde/index.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { compareLimits, OBJECT_LIMITS } from './limit-rules.ts'
import type { ObjectShape, SchemaNode } from './schema-node.ts'
import {
  compareAdditional,
  compareUnevaluated,
  isOpen,
  schemaForUnlistedValues,
} from './unlisted-value-rules.ts'

/**
 * The old and the new schema, each with its parsed object keywords.
 */
export interface ObjectPair {
  readonly previous: SchemaNode
  readonly next: SchemaNode
  readonly previousShape: ObjectShape
  readonly nextShape: ObjectShape
}

/** Reports the incompatibilities between an old and a new object schema. */
export function compareObjects(context: RuleContext, pair: ObjectPair): void {
  compareProperties(context, pair)
  compareDependencies(context, pair)
  compareAdditional(context, 'additionalProperties', pair)
  compareUnevaluated(context, 'unevaluatedProperties', pair)
  compareLimits(context, pair, OBJECT_LIMITS)
}

function compareProperties(context: RuleContext, { next, previousShape, nextShape }: ObjectPair): void {
  const previousModel = contentModelOf(previousShape)
  const nextModel = contentModelOf(nextShape)
  for (const [name, schema] of previousShape.properties) {
    const nextSchema = nextShape.properties.get(name)
    const path = pointerTo(next.pointer, 'properties', name)
    if (nextSchema === undefined) {
      compareRemovedProperty(context, { name, schema, path }, nextModel)
      continue
    }
    if (nextShape.required.has(name) && !previousShape.required.has(name) && !nextSchema.hasDefault) {
      const message = `The property ${name} is required only in the reader schema, and has no default value.`
      context.report('REQUIRED_ATTRIBUTE_ADDED', path, message)
    }
    context.requireCompatible(schema, nextSchema)
  }
  for (const [name, schema] of nextShape.properties) {
    if (previousShape.properties.has(name)) continue
    const path = pointerTo(next.pointer, 'properties', name)
    compareAddedProperty(
      context,
      { name, schema, path, isRequired: nextShape.required.has(name) },
      previousModel,
    )
  }
}

interface Property {
  readonly name: string
  readonly schema: SchemaNode
  readonly path: string
}

function compareRemovedProperty(
  context: RuleContext,
  { name, schema, path }: Property,
  nextModel: ContentModel,
): void {
  if (nextModel.isOpen) return
  const additionalPropertySchema = nextModel.schemaFor(name)
  if (additionalPropertySchema !== null) {
    context.requireCompatible(schema, additionalPropertySchema)
    if (context.accepts(schema, additionalPropertySchema)) return
    const message = `The property ${name} is only in the writer schema, and the reader schema does not accept its values as additional properties.`
    context.report('PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
  } else if (schema.shape.kind !== 'never') {
    const message = `The property ${name} is only in the writer schema, and the reader schema does not allow additional properties.`
    context.report('PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL', path, message)
  }
}

function compareAddedProperty(
  context: RuleContext,
  { name, schema, path, isRequired }: Property & { readonly isRequired: boolean },
  previousModel: ContentModel,
): void {
  if (previousModel.isOpen) {
    if (schema.shape.kind === 'any') return
    const type = isRequired
      ? schema.hasDefault
        ? 'REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL'
        : 'REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL'
      : 'OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL'
    const reason =
      'The writer schema allows additional properties, so its data can contain this property with a value that does not match.'
    context.report(type, path, `The property ${name} is only in the reader schema. ${reason}`)
    return
  }
  const additionalPropertySchema = previousModel.schemaFor(name)
  if (additionalPropertySchema !== null) {
    context.requireCompatible(additionalPropertySchema, schema)
    if (!context.accepts(additionalPropertySchema, schema)) {
      const message = `The property ${name} is only in the reader schema, and does not accept all values that the writer schema allows for it.`
      context.report('PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
    }
  }
  if (!isRequired || schema.hasDefault) return
  const message = `The property ${name} is only in the reader schema, and is required without a default value.`
  context.report('REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL', path, message)
}

function compareDependencies(context: RuleContext, { next, previousShape, nextShape }: ObjectPair): void {
  for (const [name, requiredNames] of nextShape.dependentRequired) {
    const previous = previousShape.dependentRequired.get(name)
    const addedNames = [...requiredNames].filter((requiredName) => !previous?.has(requiredName))
    if (addedNames.length === 0) continue
    const isExtended =
      previous !== undefined && [...previous].every((requiredName) => requiredNames.has(requiredName))
    const type = isExtended ? 'DEPENDENCY_ARRAY_EXTENDED' : 'DEPENDENCY_ARRAY_CHANGED'
    const message = `In the reader schema, objects with the property ${name} must also have the properties ${addedNames.join(', ')}.`
    const path = pointerTo(next.pointer, 'dependencies', name)
    context.report(previous === undefined ? 'DEPENDENCY_ARRAY_ADDED' : type, path, message)
  }
  for (const [name, schema] of nextShape.dependentSchemas) {
    const previous = previousShape.dependentSchemas.get(name)
    if (previous !== undefined) context.requireCompatible(previous, schema)
    else
      context.report(
        'DEPENDENCY_SCHEMA_ADDED',
        schema.pointer,
        `Only the reader schema restricts objects with the property ${name}.`,
      )
  }
}

interface ContentModel {
  readonly isOpen: boolean
  /** Returns the schema for a property that `properties` does not list, or null if no schema applies. */
  schemaFor(name: string): SchemaNode | null
}

function contentModelOf(shape: ObjectShape): ContentModel {
  const { patternProperties, additionalProperties, unevaluatedProperties } = shape
  const additionalPropertySchema = schemaForUnlistedValues(additionalProperties, unevaluatedProperties)
  let patterns: { readonly matches: (name: string) => boolean; readonly schema: SchemaNode }[] | undefined
  return {
    isOpen: patternProperties.length === 0 && isOpen(additionalProperties, unevaluatedProperties),
    schemaFor(name) {
      patterns ??= patternProperties.map(([pattern, schema]) => ({
        matches: compilePattern(pattern),
        schema,
      }))
      return patterns.find(({ matches }) => matches(name))?.schema ?? additionalPropertySchema
    },
  }
}
