/** Finds the reasons why two schemas are incompatible. */
import type { Incompatibility } from '../schema-format.ts'
import type { CompatibilityRules } from './compatibility-rules.ts'
import { CompatibilityVerdicts, MAX_PAIRS } from './compatibility-verdicts.ts'
import { followReferences, type SchemaNode } from './schema-node.ts'

type SchemaNodePair = readonly [previous: SchemaNode, next: SchemaNode]

/** Returns each incompatibility once, even when several references lead to it. */
export function compareNodes(
  rules: CompatibilityRules,
  previous: SchemaNode,
  next: SchemaNode,
): Incompatibility[] {
  const verdicts = new CompatibilityVerdicts(rules)
  const incompatibilities: Incompatibility[] = []
  const visitedPairs = new Map<SchemaNode, Set<SchemaNode>>()
  const pendingPairs: SchemaNodePair[] = [[previous, next]]
  for (let pair = pendingPairs.pop(); pair !== undefined; pair = pendingPairs.pop()) {
    const [previousNode, nextNode] = [followReferences(pair[0]), followReferences(pair[1])]
    const visitedWithPrevious = visitedPairs.get(previousNode) ?? new Set()
    if (visitedWithPrevious.has(nextNode) || verdicts.isCompatible(previousNode, nextNode)) continue
    visitedPairs.set(previousNode, visitedWithPrevious.add(nextNode))
    const nestedPairs: SchemaNodePair[] = []
    const context = {
      report: (type: string, path: string, message: string) =>
        incompatibilities.push({ type, path, message }),
      requireCompatible: (...nestedPair: SchemaNodePair) => nestedPairs.push(nestedPair),
      accepts: (...nestedPair: SchemaNodePair) => verdicts.isCompatible(...nestedPair),
    }
    rules(context, previousNode, nextNode)
    for (const nestedPair of nestedPairs.toReversed()) pendingPairs.push(nestedPair)
  }
  return verdicts.isTooComplex ? [tooComplexIncompatibility(next)] : incompatibilities
}

function tooComplexIncompatibility({ pointer }: SchemaNode): Incompatibility {
  const formattedLimit = MAX_PAIRS.toLocaleString('en')
  const message = `The schemas are too complex to compare: they have more than ${formattedLimit} subschema pairs.`
  return { type: 'COMBINED_TYPE_SUBSCHEMAS_CHANGED', path: pointer, message }
}
