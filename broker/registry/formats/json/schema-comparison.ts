/** Finds the reasons why two schemas are incompatible. */
import type { Incompatibility } from '../schema-format.ts'
import type { CompatibilityRules } from './compatibility-rules.ts'
import { CompatibilityVerdicts, MAX_PAIRS } from './compatibility-verdicts.ts'
import { type SchemaNode, targetOf } from './schema-node.ts'

type SchemaNodes = readonly [previous: SchemaNode, next: SchemaNode]

/** Returns each incompatibility once, even when several references lead to it. */
export function compareNodes(
  rules: CompatibilityRules,
  previous: SchemaNode,
  next: SchemaNode,
): Incompatibility[] {
  const verdicts = new CompatibilityVerdicts(rules)
  const found: Incompatibility[] = []
  const visited = new Map<SchemaNode, Set<SchemaNode>>()
  const pending: SchemaNodes[] = [[previous, next]]
  for (let nodes = pending.pop(); nodes !== undefined; nodes = pending.pop()) {
    const [from, to] = [targetOf(nodes[0]), targetOf(nodes[1])]
    const visitedWithPrevious = visited.get(from) ?? new Set()
    if (visitedWithPrevious.has(to) || verdicts.isCompatible(from, to)) continue
    visited.set(from, visitedWithPrevious.add(to))
    const included: SchemaNodes[] = []
    const context = {
      report: (type: string, path: string, message: string) => found.push({ type, path, message }),
      include: (...inner: SchemaNodes) => included.push(inner),
      accepts: (...inner: SchemaNodes) => verdicts.isCompatible(...inner),
    }
    rules(context, from, to)
    for (const inner of included.toReversed()) pending.push(inner)
  }
  return verdicts.isTooComplex ? [tooComplex(next)] : found
}

function tooComplex({ pointer }: SchemaNode): Incompatibility {
  const limit = MAX_PAIRS.toLocaleString('en')
  const message = `The schemas are too complex to compare: they have more than ${limit} subschema pairs.`
  return { type: 'COMBINED_TYPE_SUBSCHEMAS_CHANGED', path: pointer, message }
}
