/** The functions that the compatibility rules call while they compare two schemas. */
import type { IncompatibilityType } from './incompatibility-type.ts'
import type { SchemaNode } from './schema-node.ts'

export interface RuleContext {
  /** Reports a reason why data written with the previous schema does not match the next schema. */
  report(type: IncompatibilityType, pointer: string, message: string): void
  /** Compares two subschemas, and includes their incompatibilities in the result. */
  include(previous: SchemaNode, next: SchemaNode): void
  /** True when `next` accepts the data of `previous`. */
  accepts(previous: SchemaNode, next: SchemaNode): boolean
}

export type CompatibilityRules = (context: RuleContext, previous: SchemaNode, next: SchemaNode) => void
