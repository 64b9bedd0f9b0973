/** The JSONPath conditions of Confluent's Filter: `$.PATH[?(CONDITION)]`, with comparisons, `=~`, `in`, `&&`, `||` and `!`. */

import { Decimal, isArray, isMap, Struct, type Value } from '../../../data/serde/index.ts'
import { UnsupportedError } from '../errors.ts'
import { type Settings } from '../settings.ts'
import { readField, TAKE_DEFAULT } from './transform-parts.ts'

const SETTING = 'filter.condition'
const MAX_TOKENS = 1_000
const PATH = String.raw`(?:\.[\p{L}\d_-]+|\['[^']*'\]|\[\d+\])*`
const TOKEN = new RegExp(
  String.raw`@${PATH}|(?<!\\)(?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|/(?:\\.|[^/\\])*/i?)|[\w.-]+|[=!<>]=|=~|&&|\|\||\S`,
  'gu',
)
const LITERALS = new Map<string, Value>([
  ['true', true],
  ['false', false],
  ['null', null],
])
const OPERATORS = new Map<string, (left: Value, right: Value) => boolean>([
  ['==', (left, right) => compare(left, right) === 0],
  ['!=', (left, right) => compare(left, right) !== 0],
  ['<', (left, right) => compare(left, right) < 0],
  ['<=', (left, right) => compare(left, right) <= 0],
  ['>', (left, right) => compare(left, right) > 0],
  ['>=', (left, right) => compare(left, right) >= 0],
  ['in', contains],
  ['nin', (left, right) => !contains(left, right)],
])

/** Returns null if the answer depends on a field that is missing or null. */
type Condition = (root: Value) => boolean | null

/** @throws ConfigError. */
export function compileFilterCondition(settings: Settings): Condition {
  const [, base = '', source = ''] =
    new RegExp(String.raw`^\$?(${PATH})\.?\[\?(\(.*\))\]$`, 'su').exec(settings.text(SETTING)) ?? []
  const tokens: string[] = source.match(TOKEN) ?? []
  const refuse = (): never => {
    throw new UnsupportedError(
      SETTING,
      `Loupe does not support this ${SETTING}. It takes conditions like $[?(@.amount < 42 && @.kind == 'a')].`,
    )
  }
  const accept = (token: string) => tokens[0] === token && tokens.shift() !== undefined
  const readLiteral = (): Value => {
    const token = tokens.shift() ?? refuse()
    if (/^['"]./s.test(token)) return token.slice(1, -1).replace(/\\(.)/g, '$1')
    if (/^-?\d+(\.\d+)?$/.test(token)) return Decimal.parse(token)
    if (token !== '[') return LITERALS.has(token) ? (LITERALS.get(token) ?? null) : refuse()
    const items = [readLiteral()]
    while (accept(',')) items.push(readLiteral())
    return accept(']') ? items : refuse()
  }
  const readComparison = (): Condition => {
    if (accept('!')) {
      const inner = readComparison()
      return (root) => negate(inner(root))
    }
    if (accept('(')) {
      const inner = readList('||', () => readList('&&', readComparison))
      return accept(')') ? inner : refuse()
    }
    const field = compilePath(tokens[0]?.startsWith('@') ? (tokens.shift() ?? '') : refuse())
    if (accept('=~')) {
      const [, text, flags] = /^\/(.*)\/(i?)$/.exec(tokens.shift() ?? '') ?? refuse()
      const pattern = settings.pattern(SETTING, text, flags)
      return (root) => {
        const value = field(root)
        return value === null ? null : typeof value !== 'object' && pattern.test(String(value))
      }
    }
    const operator = OPERATORS.get(tokens[0] ?? '')
    if (operator === undefined) return (root) => field(root) !== null
    tokens.shift()
    const literal = readLiteral()
    return (root) => (field(root) === null && literal !== null ? null : operator(field(root), literal))
  }
  const readList = (joint: '&&' | '||', readPart: () => Condition): Condition => {
    const parts = [readPart()]
    while (accept(joint)) parts.push(readPart())
    return (root) =>
      combine(
        parts.map((part) => part(root)),
        joint === '||',
      )
  }
  const condition = tokens.length > MAX_TOKENS ? refuse() : readComparison()
  if (tokens.length > 0) refuse()
  const readBase = compilePath(base)
  return (root) => {
    const value = readBase(root)
    return value === null ? null : combine((isArray(value) ? value : [value]).map(condition), true)
  }
}

function negate(result: boolean | null): boolean | null {
  return result === null ? null : !result
}

/** One result that equals `decisive` decides. */
function combine(results: readonly (boolean | null)[], decisive: boolean): boolean | null {
  if (results.includes(decisive)) return decisive
  return results.includes(null) ? null : !decisive
}

function compilePath(path: string): (root: Value) => Value {
  const names = [...path.matchAll(/\.([^.[]+)|\['([^']*)'\]|\[(\d+)\]/g)].map((match) =>
    match.slice(1).join(''),
  )
  const step = (value: Value, name: string) => {
    if (isArray(value)) return value[Number(name)] ?? null
    return value instanceof Struct || isMap(value)
      ? (readField(value, name, TAKE_DEFAULT)?.value ?? null)
      : null
  }
  return (root) => names.reduce(step, root)
}

function contains(value: Value, list: Value): boolean {
  return isArray(list) && list.some((item) => compare(value, item) === 0)
}

/** Returns NaN for values that have no order. */
function compare(value: Value, literal: Value): number {
  if (value === literal) return 0
  if (typeof value === 'string' && typeof literal === 'string') return value < literal ? -1 : 1
  if (!(literal instanceof Decimal)) return Number.NaN
  if (typeof value === 'number') return value - Number(literal.toString())
  const decimal = typeof value === 'bigint' ? new Decimal(value, 0) : value
  if (!(decimal instanceof Decimal)) return Number.NaN
  const scale = Math.max(decimal.scale, literal.scale)
  return Number(decimal.withScale(scale).unscaled - literal.withScale(scale).unscaled)
}
