/** Comparisons, IN and LIKE. A comparison with null is false, unless the scope follows SQL. */
import type { ComparisonOperator, Expression, ExpressionOf } from '../language/ast.ts'
import { widenNumbers } from '../types/cast.ts'
import { areEqual, compareValues, foldText, isOrdered } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  BIGINT,
  BOOLEAN,
  formatType,
  isNumeric,
  type SqlType,
  type SqlValue,
  TIMESTAMP,
} from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { findCommonType, unify } from './common-type.ts'
import { type Context, convertTerm, type Evaluate, NULL_OPERAND, type Term } from './term.ts'

const TESTS: Readonly<Record<ComparisonOperator, (left: SqlValue, right: SqlValue) => boolean>> = {
  '=': areEqual,
  '!=': (left, right) => !areEqual(left, right),
  '<': (left, right) => compareValues(left, right) < 0,
  '<=': (left, right) => compareValues(left, right) <= 0,
  '>': (left, right) => compareValues(left, right) > 0,
  '>=': (left, right) => compareValues(left, right) >= 0,
  'IS DISTINCT FROM': (left, right) => !areEqual(left, right),
  'IS NOT DISTINCT FROM': areEqual,
}

/** In a LIKE pattern, the codes for `%` and `_`. */
const [ANY_TEXT, ANY_CHARACTER] = [-1, -2]

/** @throws KsqlError. */
export function compileComparison(
  { operator, span, ...sides }: Omit<ExpressionOf<'comparison'>, 'kind'>,
  context: Context,
): Term {
  const [left, right] = [
    compileSide(sides.left, sides.right, context),
    compileSide(sides.right, sides.left, context),
  ]
  if (left.type.kind === 'NULL' || right.type.kind === 'NULL')
    throw new KsqlError('Nothing can be compared with NULL. Use IS NULL or IS NOT NULL.', span)
  const type = findComparedType(left.type, right.type)
  if (type === undefined || (/[<>]/.test(operator) && (!isOrdered(type) || type.kind === 'BOOLEAN')))
    throw new KsqlError(
      `${formatType(left.type)} and ${formatType(right.type)} cannot be compared with ${operator}.`,
      span,
    )
  const [evaluateLeft, evaluateRight] = [toCompared(left, type, context), toCompared(right, type, context)]
  const test = TESTS[operator]
  const comparesNull = operator.startsWith('IS')
  const unknown = context.scope.followsSql ? null : false
  return {
    type: BOOLEAN,
    span,
    evaluate: (row) => {
      const first = evaluateLeft(row)
      const second = evaluateRight(row)
      return comparesNull || (first !== null && second !== null) ? test(first, second) : unknown
    },
  }
}

/** @throws KsqlError. */
export function compileIn({ operand, items, isNegated, span }: ExpressionOf<'in'>, context: Context): Term {
  const needle = context.compile(operand, context)
  const terms = items.map((item) => compileSide(item, operand, context))
  const type = findCommonType([needle, ...terms])
  const evaluate = toCompared(needle, type, context)
  const candidates = terms.map((term) => toCompared(term, type, context))
  return {
    type: BOOLEAN,
    span,
    evaluate: (row) => {
      const value = evaluate(row)
      if (value !== null && candidates.some((candidate) => areEqual(value, candidate(row)))) return !isNegated
      const isUnknown =
        context.scope.followsSql &&
        (value === null || candidates.some((candidate) => candidate(row) === null))
      return isUnknown ? null : isNegated
    },
  }
}

/** @throws KsqlError. */
export function compileLike(like: ExpressionOf<'like'>, context: Context): Term {
  const [text, pattern] = [context.compile(like.operand, context), context.compile(like.pattern, context)]
  for (const { type, span } of [text, pattern])
    if (type.kind !== 'STRING') throw new KsqlError(`LIKE needs a STRING, not ${formatType(type)}.`, span)
  if (like.escape !== null && like.escape.length !== 1)
    throw new KsqlError('ESCAPE needs exactly one character.', like.span)
  const [evaluateText, evaluatePattern] = [
    toCompared(text, text.type, context),
    toCompared(pattern, text.type, context),
  ]
  let last = { source: '', codes: parseLikePattern('', null) }
  return {
    type: BOOLEAN,
    span: like.span,
    evaluate: (row) => {
      const [value, source] = [evaluateText(row), evaluatePattern(row)]
      if (typeof value !== 'string' || typeof source !== 'string') throw NULL_OPERAND
      if (source !== last.source) last = { source, codes: parseLikePattern(source, like.escape) }
      return matchesLike(value, last.codes) !== like.isNegated
    },
  }
}

function toCompared(term: Term, type: SqlType, { scope }: Context): Evaluate {
  const { evaluate } = convertTerm(term, type)
  return scope.ignoresCase && type.kind === 'STRING' ? (row) => foldText(evaluate(row)) : evaluate
}

/** A text that is compared with ROWTIME or a window bound stands for a timestamp. */
function compileSide(side: Expression, other: Expression, context: Context): Term {
  const term = context.compile(side, context)
  const isTime =
    side.kind === 'string' &&
    other.kind === 'column' &&
    /(^|_)(ROWTIME|WINDOWSTART|WINDOWEND)$/.test(other.name)
  return isTime && context.compile(other, context).type.kind === 'BIGINT'
    ? { ...convertTerm(term, TIMESTAMP), type: BIGINT }
    : term
}

function findComparedType(left: SqlType, right: SqlType): SqlType | undefined {
  if (isNumeric(left) && isNumeric(right)) return widenNumbers(left, right)
  if (left.kind === right.kind) return unify(left, { type: right })
  const [time, other] = isTimeKind(left.kind) ? [left, right] : [right, left]
  if (!isTimeKind(time.kind)) return undefined
  if (other.kind === 'STRING') return time
  return isTimeKind(other.kind) && time.kind !== 'TIME' && other.kind !== 'TIME' ? TIMESTAMP : undefined
}

function parseLikePattern(source: string, escapeCharacter: string | null): readonly number[] {
  const codes: number[] = []
  let isEscaped = false
  for (const character of source) {
    const wildcard = character === '%' ? ANY_TEXT : character === '_' ? ANY_CHARACTER : undefined
    const isEscape: boolean = !isEscaped && character === escapeCharacter
    if (!isEscape) codes.push((isEscaped ? undefined : wildcard) ?? character.codePointAt(0) ?? 0)
    isEscaped = isEscape
  }
  return codes
}

/** Goes back only to the last `%`, so no pattern takes exponential time. */
function matchesLike(text: string, codes: readonly number[]): boolean {
  let [position, index, retryIndex, retryPosition] = [0, 0, -1, 0]
  while (position < text.length) {
    const code = text.codePointAt(position) ?? 0
    if (codes[index] === ANY_TEXT) {
      index += 1
      retryIndex = index
      retryPosition = position
    } else if (codes[index] === code || codes[index] === ANY_CHARACTER) {
      index += 1
      position += code > 0xffff ? 2 : 1
    } else if (retryIndex < 0) return false
    else {
      retryPosition += 1
      index = retryIndex
      position = retryPosition
    }
  }
  while (codes[index] === ANY_TEXT) index += 1
  return index === codes.length
}
