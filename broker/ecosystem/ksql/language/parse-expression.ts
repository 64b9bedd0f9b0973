/** Reads expressions by precedence climbing. */
import type { ComparisonOperator, Expression, FunctionCall, WhenClause } from './ast.ts'
import { childrenOf } from './expression-tree.ts'
import { acceptLiteral, normalizeDecimal, readType, timeUnitOf } from './parse-type.ts'
import { isName, type TokenReader } from './token-reader.ts'

/** The deepest nesting of an expression. Each operator of a chain such as `a OR b OR c` counts as a level. */
export const MAX_EXPRESSION_DEPTH = 500

const Level = { or: 1, and: 2, not: 3, predicate: 4, concat: 5, sum: 6, product: 7, sign: 8 } as const

const OPERATOR_LEVELS = new Map<string, number>([
  ['OR', Level.or],
  ['AND', Level.and],
  ...'= != <> < <= > >= IS NOT BETWEEN IN LIKE'.split(' ').map((text) => [text, Level.predicate] as const),
  ['||', Level.concat],
  ['+', Level.sum],
  ['-', Level.sum],
  ['*', Level.product],
  ['/', Level.product],
  ['%', Level.product],
])

const TAKES_TIME_UNIT = /^(DATE|TIME|TIMESTAMP)(ADD|SUB)$|^TIMESTAMPDIFF$/
/** The aggregate functions that ignore NULL, so that FILTER can replace the other values with it. */
const TAKES_FILTER = /^(COUNT|COUNT_DISTINCT|SUM|AVG|MIN|MAX)$/

/** Reads an expression. It stops before `->*`. */
export function readExpression(reader: TokenReader): Expression {
  const expression = new ExpressionParser(reader).read()
  // A chain of operators is read in a loop, so only the finished tree shows its depth.
  let nodes = [expression]
  for (let depth = 0; nodes.length > 0; depth++) {
    if (depth >= MAX_EXPRESSION_DEPTH) throw reader.error(TOO_DEEP, expression.span)
    nodes = nodes.flatMap(childrenOf)
  }
  return expression
}

const TOO_DEEP = `The expression is nested more than ${MAX_EXPRESSION_DEPTH} levels deep. Simplify it, for example with IN.`

class ExpressionParser {
  readonly #reader: TokenReader
  readonly #lambdaParameters: string[] = []
  #depth = 0

  constructor(reader: TokenReader) {
    this.#reader = reader
  }

  /** Reads an expression whose operators bind at least as tightly as `minimumLevel`. */
  read(minimumLevel: number = Level.or): Expression {
    const reader = this.#reader
    if (++this.#depth > MAX_EXPRESSION_DEPTH) throw reader.error(TOO_DEEP, reader.peek().span)
    const { start } = reader
    let left = this.#readPrefixed()
    for (;;) {
      const { kind, text } = reader.peek()
      const level = kind === 'word' || kind === 'symbol' ? OPERATOR_LEVELS.get(text) : undefined
      if (level === undefined || level < minimumLevel) break
      left =
        level === Level.predicate
          ? this.#readPredicate(left, start)
          : this.#readBinary(left, { start, level })
    }
    this.#depth -= 1
    return left
  }

  #readBinary(left: Expression, { start, level }: { start: number; level: number }): Expression {
    const operator = this.#reader.expectOneOf(['OR', 'AND', '||', '+', '-', '*', '/', '%'])
    const right = this.read(level + 1)
    const span = this.#reader.spanFrom(start)
    if (operator === '||')
      return { kind: 'call', name: 'CONCAT', arguments: [left, right], isStandard: true, span }
    if (operator === 'OR' || operator === 'AND') return { kind: 'logical', operator, left, right, span }
    return { kind: 'arithmetic', operator, left, right, span }
  }

  #readPredicate(operand: Expression, start: number): Expression {
    const reader = this.#reader
    const value = () => this.read(Level.concat)
    const compare = (operator: ComparisonOperator): Expression => ({
      kind: 'comparison',
      operator,
      left: operand,
      right: value(),
      span: reader.spanFrom(start),
    })
    const symbol = reader.acceptOneOf(['=', '!=', '<>', '<', '<=', '>', '>='])
    if (symbol !== null) return compare(symbol === '<>' ? '!=' : symbol)
    const hasIs = reader.accept('IS')
    const isNegated = reader.accept('NOT')
    if (hasIs) {
      if (reader.accept('NULL')) return { kind: 'isNull', operand, isNegated, span: reader.spanFrom(start) }
      reader.expect('DISTINCT FROM')
      return compare(isNegated ? 'IS NOT DISTINCT FROM' : 'IS DISTINCT FROM')
    }
    if (reader.accept('BETWEEN')) {
      const low = value()
      reader.expect('AND')
      return { kind: 'between', operand, low, high: value(), isNegated, span: reader.spanFrom(start) }
    }
    if (reader.accept('IN')) {
      reader.expect('(')
      const items = reader.list(() => this.read())
      reader.expect(')')
      return { kind: 'in', operand, items, isNegated, span: reader.spanFrom(start) }
    }
    reader.expect('LIKE')
    const pattern = value()
    const escapeText = reader.accept('ESCAPE') ? reader.string() : null
    if (escapeText !== null && escapeText.length !== 1)
      throw reader.error('ESCAPE needs exactly one character.', reader.peek(-1).span)
    return { kind: 'like', operand, pattern, escape: escapeText, isNegated, span: reader.spanFrom(start) }
  }

  #readPrefixed(): Expression {
    const reader = this.#reader
    const { start } = reader
    if (reader.isAt('NOT')) {
      reader.next()
      return { kind: 'not', operand: this.read(Level.not), span: reader.spanFrom(start) }
    }
    if (reader.isAt('+') || (reader.isAt('-') && reader.peek(1).kind !== 'number')) {
      const operator = reader.expectOneOf(['+', '-'])
      return { kind: 'sign', operator, operand: this.read(Level.sign), span: reader.spanFrom(start) }
    }
    let base = this.#readPrimary()
    for (;;) {
      if (reader.isAt('[')) {
        reader.next()
        const index = this.read()
        reader.expect(']')
        base = { kind: 'subscript', base, index, span: reader.spanFrom(start) }
      } else if (reader.isAt('->') && !reader.isAt('*', 1)) {
        reader.next()
        base = { kind: 'field', base, name: reader.name().text, span: reader.spanFrom(start) }
      } else if (reader.isAt('::')) {
        reader.next()
        base = { kind: 'cast', operand: base, type: readType(reader), span: reader.spanFrom(start) }
      } else if (base.kind === 'call' && reader.isAt('FILTER') && reader.isAt('(', 1)) {
        base = this.#readFilter(base)
      } else if (reader.isAt('AT')) {
        reader.expect('AT TIME ZONE')
        const zone = this.#readPrimary()
        const utc: Expression = { kind: 'string', value: 'UTC', span: zone.span }
        base = {
          kind: 'call',
          name: 'CONVERT_TZ',
          arguments: [base, utc, zone],
          span: reader.spanFrom(start),
        }
      } else return base
    }
  }

  #readFilter(call: FunctionCall): Expression {
    const reader = this.#reader
    if (!TAKES_FILTER.test(call.name) || call.arguments.length > 1)
      throw reader.error('FILTER is available only for COUNT, SUM, AVG, MIN and MAX.', reader.peek().span)
    reader.expect('FILTER ( WHERE')
    const when = this.read()
    reader.expect(')')
    const span = reader.spanFrom(call.span.start)
    const [result = { kind: 'integer', value: 1, span } as const] = call.arguments
    const value: Expression = {
      kind: 'case',
      operand: null,
      branches: [{ when, result }],
      otherwise: null,
      span,
    }
    return { ...call, arguments: [value], span }
  }

  #readPrimary(): Expression {
    const reader = this.#reader
    const { start } = reader
    const literal = acceptLiteral(reader)
    if (literal !== null) return literal
    if (reader.isAt('(')) {
      reader.next()
      if (reader.isAt('SELECT'))
        throw reader.error(
          'Subqueries are not available. Create a stream or table for the inner query.',
          reader.peek().span,
        )
      const inner = this.read()
      reader.expect(')')
      return inner
    }
    const special = reader.peek().kind === 'word' ? this.#acceptKeywordForm() : null
    if (special !== null) return special
    if (!isName(reader.peek())) throw reader.unexpected('an expression')
    const name = reader.name().text
    if (reader.isAt('(')) return this.#readCall(name.toUpperCase(), start)
    if (reader.isAt('.')) {
      reader.next()
      return { kind: 'column', source: name, name: reader.name().text, span: reader.spanFrom(start) }
    }
    const span = reader.spanFrom(start)
    return this.#lambdaParameters.includes(name)
      ? { kind: 'lambdaVariable', name, span }
      : { kind: 'column', source: null, name, span }
  }

  #acceptKeywordForm(): Expression | null {
    const reader = this.#reader
    const { start } = reader
    const word = reader.peek().text
    const assigned = () => {
      reader.expect(':=')
      return this.read()
    }
    if (word === 'CASE') return this.#readCase()
    if (word === 'CAST') {
      reader.expect('CAST (')
      const operand = this.read()
      reader.expect('AS')
      const type = readType(reader)
      reader.expect(')')
      return { kind: 'cast', operand, type, span: reader.spanFrom(start) }
    }
    if (word === 'EXTRACT' && reader.isAt('(', 1) && reader.isAt('FROM', 3)) {
      reader.expect('EXTRACT (')
      const { text: value, span } = reader.next()
      reader.expect('FROM')
      const time = this.read()
      reader.expect(')')
      const unit: Expression = { kind: 'string', value, span }
      return { kind: 'call', name: 'DATE_PART', arguments: [unit, time], span: reader.spanFrom(start) }
    }
    if (word === 'ARRAY' && reader.accept('ARRAY [')) {
      return { kind: 'array', items: reader.listUntil(']', () => this.read()), span: reader.spanFrom(start) }
    }
    if (word === 'MAP' && reader.accept('MAP (')) {
      const entries = reader.listUntil(')', () => ({ key: this.read(), value: assigned() }))
      return { kind: 'map', entries, span: reader.spanFrom(start) }
    }
    if (word === 'STRUCT' && reader.accept('STRUCT (')) {
      const fields = reader.listUntil(')', () => ({ name: reader.name().text, value: assigned() }))
      return { kind: 'struct', fields, span: reader.spanFrom(start) }
    }
    return reader.peek(1).kind === 'string' ? this.#acceptTypedLiteral(word) : null
  }

  /** Reads a literal such as `DATE '2024-01-31'`. */
  #acceptTypedLiteral(name: string): Expression | null {
    const reader = this.#reader
    if (name !== 'DATE' && name !== 'TIME' && name !== 'TIMESTAMP' && name !== 'DECIMAL') return null
    const { start } = reader.next().span
    const value = reader.string()
    const span = reader.spanFrom(start)
    if (name !== 'DECIMAL')
      return {
        kind: 'cast',
        operand: { kind: 'string', value, span },
        type: { kind: 'primitive', name, span },
        span,
      }
    if (!/^[-+]?(\d+(\.\d*)?|\.\d+)$/.test(value))
      throw reader.error(`'${value}' is not a decimal number.`, span)
    return { kind: 'decimal', text: normalizeDecimal(value), span }
  }

  #readCase(): Expression {
    const reader = this.#reader
    const { start } = reader.next().span
    const operand = reader.isAt('WHEN') ? null : this.read()
    const branches: WhenClause[] = []
    reader.expect('WHEN')
    do {
      const when = this.read()
      reader.expect('THEN')
      branches.push({ when, result: this.read() })
    } while (reader.accept('WHEN'))
    const otherwise = reader.accept('ELSE') ? this.read() : null
    reader.expect('END')
    return { kind: 'case', operand, branches, otherwise, span: reader.spanFrom(start) }
  }

  #readCall(name: string, start: number): Expression {
    const reader = this.#reader
    reader.expect('(')
    if (reader.isAt('*')) {
      reader.expect('* )')
      return { kind: 'call', name, arguments: [], span: reader.spanFrom(start) }
    }
    if (reader.isAt('DISTINCT')) {
      if (name !== 'COUNT') throw reader.error('DISTINCT is available only in COUNT.', reader.peek().span)
      reader.next()
      const value = this.read()
      reader.expect(')')
      return {
        kind: 'call',
        name: 'COUNT_DISTINCT',
        arguments: [value],
        isStandard: true,
        span: reader.spanFrom(start),
      }
    }
    let index = 0
    const values = reader.listUntil(')', (): Expression => {
      const isUnitAllowed =
        index++ === 0 && TAKES_TIME_UNIT.test(name) && reader.peek().kind === 'word' && reader.isAt(',', 1)
      const unit = isUnitAllowed ? timeUnitOf(reader.peek().text) : undefined
      if (unit !== undefined) return { kind: 'timeUnit', unit, span: reader.next().span }
      return this.#isAtLambda() ? this.#readLambda() : this.read()
    })
    return { kind: 'call', name, arguments: values, span: reader.spanFrom(start) }
  }

  #isAtLambda(): boolean {
    const reader = this.#reader
    if (!reader.isAt('(')) return reader.isAt('=>', 1)
    let ahead = 1
    while (isName(reader.peek(ahead)) && reader.isAt(',', ahead + 1)) ahead += 2
    return reader.isAt(')', ahead + 1) && reader.isAt('=>', ahead + 2)
  }

  #readLambda(): Expression {
    const reader = this.#reader
    const { start } = reader
    const names = reader.accept('(') ? reader.listUntil(')', () => reader.name()) : [reader.name()]
    reader.expect('=>')
    for (const { text, span } of names) {
      if (this.#lambdaParameters.includes(text))
        throw reader.error(`The lambda parameter ${text} is already in use. Choose another name.`, span)
      this.#lambdaParameters.push(text)
    }
    const body = this.read()
    const parameters = this.#lambdaParameters.splice(-names.length)
    return { kind: 'lambda', parameters, body, span: reader.spanFrom(start) }
  }
}
