/** Finds the regular expressions that can freeze a thread (STYLE.md, "Regular expressions"; ADR 37). */
import { evaluateExpression, isRegExpCall, UNKNOWN_TEXT } from './evaluate-expression.ts'
import { type Rating, ratePattern } from './rate-pattern.ts'
import { createModuleLoader, type LoadModule, listChildren, type Node, type Scope } from './source-module.ts'

/** Starts a comment that says why a polynomial pattern, or one that is known only at run time, is safe. */
const MARKER = 'Pattern cost:'
const MARKER_COMMENT = new RegExp(String.raw`^[\s*]*${MARKER} \S+ \S`)

/** Users' text does not reach these files, so only exponential patterns fail there. */
const DEVELOPMENT_FILE = /^(?:e2e|bench|scripts)\/|[.]test[.]tsx?$|\/testing\//
/** A slash where an expression can start, and the rest of its line. */
const LITERAL_START = /(?:^|[=(,:;!&|?{[>]|return) *\/(?![/*]).*/gm

export interface PatternReport {
  readonly patternCount: number
  readonly excusedCount: number
  readonly problems: readonly string[]
}

interface PatternUse {
  readonly node: Node
  readonly scope: Scope
  readonly variants: readonly { readonly source: string; readonly flags: string }[]
}

/** `files` has the text of each file, by its path in the repository. */
export function findSlowPatterns(files: ReadonlyMap<string, string>): PatternReport {
  const load = createModuleLoader((name) => files.get(name) ?? null)
  const ratings = new Map<string, Rating>()
  const rate = (source: string, flags: string): Rating => {
    const key = `${flags}/${source}`
    const rating = ratings.get(key) ?? ratePattern(source, flags)
    ratings.set(key, rating)
    return rating
  }
  const problems: string[] = []
  let excusedCount = 0
  for (const [name, text] of files) {
    const isProduct = !DEVELOPMENT_FILE.test(name)
    const module = mayHaveSlowPattern(text, isProduct) ? load(name) : null
    if (module === null) continue
    const locate = (index: number) => `${name}:${text.slice(0, index).split('\n').length}`
    const markers = module.comments.filter(({ value }) => MARKER_COMMENT.test(value))
    const unusedMarkers = new Set(isProduct ? markers : [])
    for (const use of listUses(module.program, { module, ancestors: [] }, load)) {
      const problem = findProblem(use, rate)
      if (problem === null || (problem.canBeExcused && !isProduct)) continue
      const marker = markers.findLast(({ start }) => isAbove(start, use))
      if (marker !== undefined) unusedMarkers.delete(marker)
      if (marker !== undefined && problem.canBeExcused) excusedCount += 1
      else problems.push(`${locate(use.node.start)}: ${problem.text}`)
    }
    for (const { start } of unusedMarkers)
      problems.push(`${locate(start)}: remove this "${MARKER}" comment, because no pattern below needs it.`)
  }
  return { patternCount: ratings.size, excusedCount, problems }
}

/** Parsing takes most of the time. A polynomial pattern has a repetition, and an exponential one a repeated group. */
function mayHaveSlowPattern(text: string, isProduct: boolean): boolean {
  if (text.includes('RegExp(') || text.includes(MARKER)) return true
  const repetition = isProduct ? /[*+{]/ : /\)[*+{]/
  return (text.match(LITERAL_START) ?? []).some((line) => repetition.test(line))
}

function listUses(node: Node, scope: Scope, load: LoadModule): PatternUse[] {
  if (node.type === 'Literal' && 'regex' in node)
    return [{ node, scope, variants: [{ source: node.regex.pattern, flags: node.regex.flags }] }]
  if (!/\/|RegExp/.test(scope.module.text.slice(node.start, node.end))) return []
  const innerScope = { ...scope, ancestors: [...scope.ancestors, node] }
  const uses = listChildren(node).flatMap((child) => listUses(child, innerScope, load))
  if (!isRegExpCall(node)) return uses
  const [sources = [], flagTexts = ['']] = node.arguments.map((each) => evaluateExpression(each, scope, load))
  const variants = sources.flatMap((source) => flagTexts.map((flags) => ({ source, flags })))
  return [{ node, scope, variants }, ...uses]
}

function findProblem({ variants }: PatternUse, rate: typeof ratePattern) {
  const problems = variants.flatMap(({ source, flags }) => {
    // Each unknown part becomes another character, so that two of them do not look ambiguous.
    const knownSource = source.replaceAll(UNKNOWN_TEXT, (_, index: number) =>
      String.fromCharCode(0xe000 + index),
    )
    const rating = rate(knownSource, flags.replaceAll(UNKNOWN_TEXT, ''))
    const pattern = `/${source}/${flags}`.replaceAll(UNKNOWN_TEXT, '…')
    const toProblem = (text: string) => [
      { text: `${pattern}\n  ${text}`, canBeExcused: rating.growth !== 'exponential' },
    ]
    if (rating.growth === 'exponential')
      return toProblem(`takes exponential time: ${rating.cause}. Rewrite it so that each text has one way.`)
    if (rating.growth === 'polynomial')
      return toProblem(
        `takes polynomial time: ${rating.cause}. Rewrite it, or state the limit of its input in "// ${MARKER} …".`,
      )
    if (rating.growth === 'linear' && !(source + flags).includes(UNKNOWN_TEXT)) return []
    return toProblem(
      `is known only at run time. Use constants, escaped text or RE2JS, or say why it is safe in "// ${MARKER} …".`,
    )
  })
  return problems.find(({ canBeExcused }) => !canBeExcused) ?? problems[0] ?? null
}

/** True if the comment stands directly above the pattern, or above a part of its statement that contains it. */
function isAbove(commentStart: number, { node, scope }: PatternUse): boolean {
  const { text, comments } = scope.module
  const blockIndex = scope.ancestors.findLastIndex(({ type }) =>
    /^(?:Program|BlockStatement|ClassBody)$/.test(type),
  )
  let end = commentStart
  for (const comment of comments)
    if (comment.start >= end && text.slice(end, comment.start).trim() === '') end = comment.end
  return [...scope.ancestors.slice(blockIndex + 1), node].some(
    ({ start }) => start >= end && !text.slice(end, start).trimStart().includes('\n'),
  )
}
