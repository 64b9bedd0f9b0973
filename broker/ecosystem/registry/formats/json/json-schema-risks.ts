/** Finds the changes that the compatibility rules accept or ignore, although a reader can reject data. */
import { childAt, compilePattern, pointerTo, stringsOf } from '../../../../data/serde/index.ts'
import { type Incompatibility, RISK } from '../schema-format.ts'
import { canOverlap } from './can-overlap.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { CompatibilityVerdicts, MAX_PAIRS } from './compatibility-verdicts.ts'
import { followReferences, type SchemaNode } from './schema-node.ts'
import { compareSchemas } from './schema-rules.ts'
import { findUncheckedKeywords, type LocatedNode } from './unchecked-keywords.ts'
import { isOpen } from './unlisted-value-rules.ts'

type NodePair = readonly [previous: SchemaNode, next: SchemaNode]
type Finding = readonly [keyword: string, text: string, isMild?: boolean]

const TYPE_FINDING: Finding = ['type', 'differs, so data can have a type that readers reject', true]

/** Returns the risks when `reader` validates data written with `writer`. */
export function findJsonSchemaRisks(writer: LocatedNode, reader: LocatedNode): readonly Incompatibility[] {
  const verdicts = new CompatibilityVerdicts(compareSchemas)
  const inspect = (previous: SchemaNode, next: SchemaNode): readonly Finding[] => [
    ...inspectKeywords({ ...writer, node: previous }, { ...reader, node: next }),
    ...inspectObjects([previous, next], verdicts),
    ...inspectOneOf([previous, next], verdicts),
  ]
  const strictVerdicts = new CompatibilityVerdicts((context, previous, next) => {
    compareWithPatterns(context, previous, next)
    if (inspect(previous, next).length > 0) context.report('TYPE_NARROWED', next.pointer, '')
  })
  const risks = new Map<string, Incompatibility>()
  const report = (path: string, message: string, isMild = false) =>
    risks.set(message, { type: RISK, path, message, isMild })
  const visitedPairs = new Map<SchemaNode, Set<SchemaNode>>()
  const pendingPairs: NodePair[] = [[writer.node, reader.node]]
  // The loop also visits the pairs that it adds.
  for (const pair of pendingPairs) {
    const [previous, next] = [followReferences(pair[0]), followReferences(pair[1])]
    const visitedNodes = visitedPairs.get(previous) ?? new Set()
    if (visitedNodes.has(next) || strictVerdicts.isCompatible(previous, next)) continue
    visitedPairs.set(previous, visitedNodes.add(next))
    for (const [keyword, text, isMild] of inspect(previous, next)) {
      const path = pointerTo(next.pointer, keyword)
      report(path, `${path} ${text}.`, isMild)
    }
    const candidates: NodePair[] = []
    // One safe partner is enough: for each member of the reader's `allOf`, and otherwise for each member of the writer.
    const isProduct = next.shape.kind === 'combined' && next.shape.criterion === 'allOf'
    const safeMembers = new Set<SchemaNode>()
    const context: RuleContext = {
      report: () => {},
      requireCompatible: (...nestedPair) => pendingPairs.push(nestedPair),
      accepts: (from, to) => {
        const isSafe = strictVerdicts.isCompatible(from, to)
        if (isSafe) safeMembers.add(isProduct ? to : from)
        else if (verdicts.isCompatible(from, to)) candidates.push([from, to])
        return isSafe
      },
    }
    compareWithPatterns(context, previous, next)
    for (const candidate of candidates)
      if (!safeMembers.has(candidate[isProduct ? 1 : 0])) pendingPairs.push(candidate)
  }
  if (verdicts.isTooComplex || strictVerdicts.isTooComplex)
    report(
      '/',
      `Warnings can be missing: the schemas have more than ${MAX_PAIRS.toLocaleString('en')} subschema pairs.`,
    )
  return [...risks.values()]
}

function compareWithPatterns(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  // `not` swaps the reader and the writer, so it is compared as an unchecked keyword.
  if (previous.shape.kind === 'not' && next.shape.kind === 'not') return
  compareSchemas(context, previous, next)
  if (previous.shape.kind !== 'object' || next.shape.kind !== 'object') return
  const previousPatterns = new Map(previous.shape.patternProperties)
  for (const [pattern, schema] of next.shape.patternProperties) {
    const previousSchema = previousPatterns.get(pattern)
    if (previousSchema !== undefined) context.requireCompatible(previousSchema, schema)
  }
}

function* inspectKeywords(previous: LocatedNode, next: LocatedNode): Iterable<Finding> {
  const { kind } = next.node.shape
  if (kind !== previous.node.shape.kind && kind !== 'any') {
    if (
      [previous, next].every((each) => declaresType(each) && each.node.keywords['connect.type'] === 'bytes')
    )
      yield TYPE_FINDING
    return
  }
  for (const keyword of findUncheckedKeywords(previous, next))
    yield [keyword, 'differs, and Loupe cannot check whether readers still accept all data']
  if (declaresType(next) && !declaresType(previous)) yield TYPE_FINDING
}

/** False if keywords only imply the type of the node, as `format` implies a string even beside `"type": "integer"`. */
function declaresType({ node, origin }: LocatedNode): boolean {
  const location = origin.locations.get(node.pointer)
  const declaration = location && childAt(location, 'type')?.json
  const types = typeof declaration === 'string' ? [declaration] : [...stringsOf(declaration)]
  return types.some((type) => (type === 'integer' ? 'number' : type) === node.shape.kind)
}

function* inspectObjects(
  [{ shape: previous }, { shape: next }]: NodePair,
  verdicts: CompatibilityVerdicts,
): Iterable<Finding> {
  if (previous.kind !== 'object' || next.kind !== 'object') return
  for (const name of next.required) {
    if (previous.required.has(name)) continue
    const schema = next.properties.get(name)
    if (schema?.hasDefault)
      yield [
        'required',
        `demands the property ${name}, which data can lack. Only some readers fill in its default`,
        true,
      ]
    else if (schema === undefined || (schema.shape.kind === 'any' && !previous.properties.has(name)))
      yield ['required', `demands the property ${name}, which data can lack`]
  }
  const [previousPatterns, nextPatterns] = [
    new Map(previous.patternProperties),
    new Map(next.patternProperties),
  ]
  for (const [pattern, schema] of nextPatterns) {
    const previousSchema = previousPatterns.get(pattern)
    if (
      previousSchema === undefined
        ? schema.shape.kind !== 'any'
        : !verdicts.isCompatible(previousSchema, schema)
    )
      yield ['patternProperties', `can reject values for ${pattern} that the writer schema allows`]
  }
  if (previousPatterns.size > 0 && isOpen(previous.additionalProperties, previous.unevaluatedProperties)) {
    const matchers = [...previousPatterns.keys()].map((pattern) => compilePattern(pattern))
    for (const [name, { shape }] of next.properties)
      if (
        shape.kind !== 'any' &&
        !previous.properties.has(name) &&
        !matchers.some((matches) => matches(name))
      )
        yield ['properties', `restricts ${name}, for which the writer schema allows any value`]
  }
  for (const pattern of previousPatterns.keys())
    if (
      !nextPatterns.has(pattern) &&
      (next.additionalProperties !== true || next.unevaluatedProperties !== null)
    )
      yield [
        'patternProperties',
        `lacks ${pattern} in the reader schema, so readers can reject such properties`,
      ]
}

function* inspectOneOf([previous, { shape }]: NodePair, verdicts: CompatibilityVerdicts): Iterable<Finding> {
  if (shape.kind !== 'combined' || shape.criterion !== 'oneOf') return
  const previousMembers =
    previous.shape.kind === 'combined' && previous.shape.criterion === 'oneOf'
      ? previous.shape.members
      : [previous]
  const unmatchedMembers = new Set(previousMembers)
  for (const member of shape.members) {
    const isEqual = (other: SchemaNode) =>
      verdicts.isCompatible(member, other) && verdicts.isCompatible(other, member)
    const predecessor = [...unmatchedMembers].find(isEqual)
    if (predecessor !== undefined && unmatchedMembers.delete(predecessor)) continue
    if (!shape.members.some((other) => other !== member && canOverlap(member, other))) continue
    yield [
      'oneOf',
      'differs, and its members can overlap. Readers reject data that matches two of them',
      true,
    ]
    return
  }
}
