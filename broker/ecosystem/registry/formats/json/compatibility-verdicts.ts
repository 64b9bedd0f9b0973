/**
 * Decides which pairs of schemas are compatible. A pair is compatible if the rules report no incompatibility for it.
 * Every subschema pair that the rules pass to `requireCompatible` must be compatible too.
 *
 * References can make the graph of pairs cyclic. Therefore each pair counts as compatible until the rules find an
 * incompatibility. When a pair becomes incompatible, the pairs that depend on it are compared again. An incompatible
 * pair never becomes compatible again, so the comparison terminates.
 */
import type { CompatibilityRules, RuleContext } from './compatibility-rules.ts'
import { followReferences, type SchemaNode } from './schema-node.ts'

/**
 * Maximum number of subschema pairs in one comparison. A schema of 1 MB with 10,000 linked definitions has 20,000
 * pairs.
 */
export const MAX_PAIRS = 200_000

interface SchemaPair {
  readonly previous: SchemaNode
  readonly next: SchemaNode
  isCompatible: boolean
  isOutdated: boolean
  /** The pairs whose verdict depends on this pair. */
  readonly dependents: Set<SchemaPair>
}

/** Computes and caches whether pairs of schemas are compatible. */
export class CompatibilityVerdicts {
  readonly #rules: CompatibilityRules
  readonly #pairs = new Map<SchemaNode, Map<SchemaNode, SchemaPair>>()
  #pairCount = 0
  /** Pairs that the rules have not compared yet. */
  readonly #uncomparedPairs: SchemaPair[] = []
  /**
   * Pairs to compare again, because a pair that they depend on became incompatible. They form the next batch of
   * `#readyPairs`.
   */
  #outdatedPairs: SchemaPair[] = []
  #readyPairs: SchemaPair[] = []
  readonly #representatives = new Map<SchemaNode, SchemaNode>()
  readonly #representativesByUnionKey = new Map<string, SchemaNode>()
  readonly #nodeIds = new Map<SchemaNode, number>()

  constructor(rules: CompatibilityRules) {
    this.#rules = rules
  }

  /** True if the comparison has exceeded `MAX_PAIRS`. In that case, the verdicts are not reliable. */
  get isTooComplex(): boolean {
    return this.#pairCount > MAX_PAIRS
  }

  isCompatible(previous: SchemaNode, next: SchemaNode): boolean {
    const rootPair = this.#getOrCreatePair(previous, next)
    for (
      let pair = this.#takePendingPair();
      pair !== undefined && !this.isTooComplex;
      pair = this.#takePendingPair()
    ) {
      if (pair.isCompatible && !this.#passesRules(pair)) this.#markIncompatible(pair)
    }
    return rootPair.isCompatible
  }

  #takePendingPair(): SchemaPair | undefined {
    const uncomparedPair = this.#uncomparedPairs.pop()
    if (uncomparedPair !== undefined) return uncomparedPair
    if (this.#readyPairs.length === 0) {
      this.#readyPairs = this.#outdatedPairs.toReversed()
      this.#outdatedPairs = []
    }
    const pair = this.#readyPairs.pop()
    if (pair !== undefined) pair.isOutdated = false
    return pair
  }

  /** Runs the rules on one pair, using the current verdicts for its subschemas. */
  #passesRules(pair: SchemaPair): boolean {
    let isAccepted = true
    const accepts = (previous: SchemaNode, next: SchemaNode): boolean => {
      const dependency = this.#getOrCreatePair(previous, next)
      if (dependency.isCompatible) dependency.dependents.add(pair)
      return dependency.isCompatible
    }
    const context: RuleContext = {
      accepts,
      requireCompatible: (previous, next) => {
        if (!accepts(previous, next)) isAccepted = false
      },
      report: () => {
        isAccepted = false
      },
    }
    this.#rules(context, pair.previous, pair.next)
    return isAccepted
  }

  #markIncompatible(pair: SchemaPair): void {
    pair.isCompatible = false
    for (const dependent of pair.dependents) {
      if (dependent.isOutdated || !dependent.isCompatible) continue
      dependent.isOutdated = true
      this.#outdatedPairs.push(dependent)
    }
    pair.dependents.clear()
  }

  #getOrCreatePair(previous: SchemaNode, next: SchemaNode): SchemaPair {
    const [previousNode, nextNode] = [this.#representativeOf(previous), this.#representativeOf(next)]
    const pairsOfPrevious = this.#pairs.get(previousNode) ?? new Map<SchemaNode, SchemaPair>()
    this.#pairs.set(previousNode, pairsOfPrevious)
    const existingPair = pairsOfPrevious.get(nextNode)
    if (existingPair !== undefined) return existingPair
    const pair: SchemaPair = {
      previous: previousNode,
      next: nextNode,
      isCompatible: true,
      isOutdated: false,
      dependents: new Set(),
    }
    pairsOfPrevious.set(nextNode, pair)
    this.#pairCount++
    this.#uncomparedPairs.push(pair)
    return pair
  }

  /**
   * Maps all unions with the same members to a single representative node. A generated schema can repeat the same union
   * in every type. Without this mapping, every copy in the old schema would be compared with every copy in the new
   * schema.
   */
  #representativeOf(node: SchemaNode): SchemaNode {
    const target = followReferences(node)
    if (target.shape.kind !== 'combined') return target
    const cachedNode = this.#representatives.get(target)
    if (cachedNode !== undefined) return cachedNode
    const { criterion, members } = target.shape
    const key = `${criterion} ${members.map((member) => this.#nodeIdOf(followReferences(member))).join()}`
    const representative = this.#representativesByUnionKey.get(key) ?? target
    this.#representativesByUnionKey.set(key, representative)
    this.#representatives.set(target, representative)
    return representative
  }

  #nodeIdOf(node: SchemaNode): number {
    const nodeId = this.#nodeIds.get(node) ?? this.#nodeIds.size
    this.#nodeIds.set(node, nodeId)
    return nodeId
  }
}
