/** Types for the JSON Schema compatibility rules and their callbacks. */
import type { IncompatibilityType } from './incompatibility-type.ts'
import type { SchemaNode } from './schema-node.ts'

/** The callbacks through which a rule reports incompatibilities and compares subschemas. */
export interface RuleContext {
  /** Reports a reason why data written with the old schema does not match the new schema. */
  report(type: IncompatibilityType, pointer: string, message: string): void
  /** Compares two subschemas, and reports their incompatibilities. */
  requireCompatible(previous: SchemaNode, next: SchemaNode): void
  /** Returns true if `next` accepts all data that is valid for `previous`. */
  accepts(previous: SchemaNode, next: SchemaNode): boolean
}

/** Compares an old schema with a new schema, and reports the result through `context`. */
export type CompatibilityRules = (context: RuleContext, previous: SchemaNode, next: SchemaNode) => void
