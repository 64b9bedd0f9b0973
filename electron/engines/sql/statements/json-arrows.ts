/**
 * DuckDB parses `->` like the arrow of a lambda, which binds less tightly than any operator. Without parentheses, it
 * reads `j->'a'->>'b' = 'x'` as `j -> ('a'->>'b' = 'x')`, and `'x' = j->'a'->>'b'` as `('x' = j) -> 'a'->>'b'`.
 */
import { type SqlSpan, tokenizeSql } from '#logic/sql/sql-text'
import { byteToCharOffset } from './edited-text.ts'
import { allNodes, argumentsOf, type SyntaxNode } from './syntax-tree.ts'

/** A constant key or index. A numeric parameter is in parentheses. */
const KEY = /^('([^']|'')*'|-?\d+|\(-?\d+\))$/
/** The possible numbers of tokens of such a key. */
const KEY_TOKEN_COUNTS = [1, 2, 3, 4]
const ARROW_TOKEN_COUNT = 3

/** Returns the edits that turn `j->'a'->>'b'` into `(j->'a')->>'b'`, and `n = j->'a'` into `n = (j->'a')`. */
export function parenthesizeJsonArrows(root: SyntaxNode, text: string): SqlSpan[] {
  const tokens = tokenizeSql(text)
  const joinTokens = (index: number, count: number) =>
    tokens
      .slice(index, index + count)
      .map((token) => token.text)
      .join('')
  // A node such as a cast has the position of its operator. An unknown position is 0.
  const startOf = (node: SyntaxNode) =>
    byteToCharOffset(
      text,
      allNodes(node).reduce((min, part) => Math.min(min, part.query_location || min), Infinity),
    )
  // The parser copies some expressions, such as the operand of CASE.
  const startByEnd = new Map<number, number>()
  for (const { class: nodeClass, lhs, expr } of allNodes(root)) {
    if (nodeClass !== 'LAMBDA' || lhs === undefined || expr === undefined) continue
    const keyStart = startOf(expr)
    const keyIndex = tokens.findLastIndex((token) => token.start < keyStart && token.text !== '(') + 1
    const keyCount = KEY_TOKEN_COUNTS.find((count) => KEY.test(joinTokens(keyIndex, count)))
    if (keyCount === undefined) continue
    const isBeforeTextArrow = joinTokens(keyIndex + keyCount, ARROW_TOKEN_COUNT) === '->>'
    const start = startOf(findDocument(lhs))
    // A lambda begins with its parameters, never with a condition.
    if (isBeforeTextArrow || followsCondition(lhs))
      startByEnd.set(tokens[keyIndex + keyCount - 1]?.end ?? start, start)
  }
  return [...startByEnd].flatMap(([end, start]) => [
    { start, end: start, text: '(' },
    { start: end, end, text: ')' },
  ])
}

/** Returns the JSON value with which the chain of arrows at the end of `node` begins. */
function findDocument(node: SyntaxNode): SyntaxNode {
  const { lhs, expr } = node
  if (lhs !== undefined && expr !== undefined) return findDocument(isCondition(expr) ? expr : lhs)
  const lastOperand = isCondition(node)
    ? (node.right ?? (node.children ?? argumentsOf(node)).at(-1))
    : undefined
  return lastOperand === undefined ? node : findDocument(lastOperand)
}

/** True if the chain of arrows at the end of `node` is the last operand of a condition. */
function followsCondition(node: SyntaxNode): boolean {
  const { lhs, expr } = node
  return lhs !== undefined && expr !== undefined
    ? isCondition(expr) || followsCondition(lhs)
    : isCondition(node)
}

/** LIKE and ILIKE are functions with names such as `~~` and `!~~*`. */
function isCondition({ class: nodeClass, type, function_name: name }: SyntaxNode): boolean {
  return (
    nodeClass === 'CONJUNCTION' ||
    nodeClass === 'COMPARISON' ||
    type === 'OPERATOR_NOT' ||
    /^!?~~/.test(name ?? '')
  )
}
