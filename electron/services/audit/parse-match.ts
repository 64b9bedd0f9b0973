/** Turns the texts of an audit rule into SQL expressions over the tables `"in"` and `out`. */
import { AppError } from '#contract/errors'
import { quoteStringLiteral, type SqlSpan, tokenizeSql } from '#logic/sql/sql-text'

export interface Match {
  /** An output belongs to an input if all pairs are equal. */
  readonly pairs: readonly { readonly input: string; readonly output: string }[]
  readonly inputConditions: readonly string[]
  readonly outputConditions: readonly string[]
  /** The columns that the input sides of the pairs name, as written. */
  readonly inputColumns: readonly string[]
}

type Tokens = readonly SqlSpan[]

const EXAMPLES = 'Enter key, header:NAME, a field name, or in.id = out.orderId.'
const OPENERS = new Set(['(', '[', '{', 'case'])
const CLOSERS = new Set([')', ']', '}', 'end'])

/** @throws AppError with code `invalid-input`. */
export function parseMatch(match: string, where = ''): Match {
  const pairs: Tokens[][] = []
  const conditions = { in: where.trim() === '' ? [] : [print(tokenize(where))], out: [] as string[] }
  if (listSides(tokenize(where)).includes('out'))
    throw invalid('The condition for inputs cannot refer to out. Add it to the match with AND.')
  for (const part of splitConditions(tokenize(match))) {
    const tokens = listSides(part).length === 0 ? expandShortForm(print(part)) : part
    const [side, otherSide] = listSides(tokens)
    if (side !== undefined && otherSide === undefined) conditions[side].push(print(tokens))
    else pairs.push(splitPair(tokens))
  }
  if (pairs.length === 0) throw invalid(`The match does not compare an input with an output. ${EXAMPLES}`)
  return {
    pairs: pairs.map(([input = [], output = []]) => ({ input: print(input), output: print(output) })),
    inputConditions: conditions.in,
    outputConditions: conditions.out,
    inputColumns: pairs.flatMap(([input = []]) =>
      input.flatMap((_, index) => (sideAt(input, index) === 'in' ? (input[index + 2]?.text ?? []) : [])),
    ),
  }
}

/** Returns SQL for the text of each field that some expressions of a `Match` read. */
export function listReadFields(expressions: readonly string[]): string[] {
  const tokens = tokenizeSql(expressions.join(', '))
  const textAt = (index: number) => tokens[index]?.text ?? ''
  const findPathEnd = (end: number): number => {
    if (textAt(end) === '.' && textAt(end + 2) !== '(') return findPathEnd(end + 2)
    const isSubscript = textAt(end) === '[' && /^('|\d+$)/.test(textAt(end + 1)) && textAt(end + 2) === ']'
    return isSubscript ? findPathEnd(end + 3) : end
  }
  const paths = tokens.flatMap((_, index) =>
    sideAt(tokens, index) === undefined
      ? []
      : `${print(tokens.slice(index, findPathEnd(index + 1)))}::VARCHAR`,
  )
  // A word without a table is a column or a keyword.
  const words = tokens
    .filter(
      ({ text }, index) =>
        /^[\p{L}_"]/u.test(text) &&
        sideAt(tokens, index) === undefined &&
        textAt(index - 1) !== '.' &&
        textAt(index + 1) !== '(',
    )
    .map(({ text }) =>
      quoteStringLiteral(
        text
          .replace(/^"(.*)"$/s, '$1')
          .replaceAll('""', '"')
          .toLowerCase(),
      ),
    )
  if (words.length === 0) return paths
  // COLUMNS fails if it finds no column, so it also gets `_offset`.
  return [...paths, `concat(*COLUMNS(lambda name: lower(name) IN ('_offset', ${words.join(', ')})))`]
}

function expandShortForm(text: string): Tokens {
  const header = /^header\s*:\s*(\S.+|.)$/i.exec(text)?.[1]?.replace(/^'(.*)'$/, '$1')
  if (header === undefined && !/^([\p{L}\d_]+|"[^"]+")(\.([\p{L}\d_]+|"[^"]+"))*$/u.test(text))
    throw invalid(`"${text}" refers to neither in nor out. ${EXAMPLES}`)
  const column =
    header === undefined ? text.replace(/^(key|value)$/i, '_$1') : `_headers[${quoteStringLiteral(header)}]`
  return tokenizeSql(`in.${column} = out.${column}`)
}

/** Returns the input side first. */
function splitPair(tokens: Tokens): Tokens[] {
  const sides = splitAt(
    tokens,
    ({ text }, index) => text === '=' && !/^[<>!]$/.test(tokens[index - 1]?.text ?? ''),
  )
  const names = sides.map((side) => listSides(side).join()).join('=')
  const hasOr = splitAt(tokens, ({ text }) => /^or$/i.test(text)).length > 1
  if (hasOr || (names !== 'in=out' && names !== 'out=in'))
    throw invalid(`"${print(tokens)}" must have in on one side of =, and out on the other.`)
  return names === 'in=out' ? sides : sides.toReversed()
}

function splitConditions(tokens: Tokens): Tokens[] {
  let isInBetween = false
  return splitAt(tokens, ({ text }) => {
    const wasInBetween = isInBetween
    if (/^(between|and)$/i.test(text)) isInBetween = /^between$/i.test(text)
    return /^and$/i.test(text) && !wasInBetween
  }).filter((part) => part.length > 0)
}

/** Splits at the separators outside brackets. */
function splitAt(tokens: Tokens, isSeparator: (token: SqlSpan, index: number) => boolean): Tokens[] {
  const parts: SqlSpan[][] = [[]]
  let depth = 0
  for (const [index, token] of tokens.entries()) {
    depth += depthChangeAt(tokens, index)
    if (depth === 0 && isSeparator(token, index)) parts.push([])
    else parts.at(-1)?.push(token)
  }
  return parts
}

function depthChangeAt(tokens: Tokens, index: number): number {
  const text = tokens[index - 1]?.text === '.' ? '' : (tokens[index]?.text.toLowerCase() ?? '')
  return Number(OPENERS.has(text)) - Number(CLOSERS.has(text))
}

/** The text becomes a part of a larger statement, so it must close what it opens. */
function tokenize(text: string): Tokens {
  const tokens = tokenizeSql(text)
  let depth = 0
  const isBroken = tokens.some((token, index) => {
    depth += depthChangeAt(tokens, index)
    const isOpenText = /^['"]/.test(token.text) && !/^(?:'(?:[^']|'')*'|"(?:[^"]|"")*")$/.test(token.text)
    return depth < 0 || token.text === ';' || isOpenText
  })
  if (isBroken || depth > 0)
    throw invalid(`"${text}" contains a semicolon, or an unmatched bracket or quote.`)
  return tokens
}

function sideAt(tokens: Tokens, index: number): 'in' | 'out' | undefined {
  const name = tokens[index]?.text.toLowerCase().replaceAll('"', '')
  const isTable = tokens[index + 1]?.text === '.' && tokens[index - 1]?.text !== '.'
  return isTable && (name === 'in' || name === 'out') ? name : undefined
}

function listSides(tokens: Tokens): ('in' | 'out')[] {
  return [...new Set(tokens.flatMap((_, index) => sideAt(tokens, index) ?? []))]
}

/** Quotes `in`, which is a keyword, and leaves out the comments. */
function print(tokens: Tokens): string {
  return tokens
    .map(({ text, start }, index) => {
      const space = start > (tokens[index - 1]?.end ?? start) ? ' ' : ''
      return space + (sideAt(tokens, index) === 'in' ? '"in"' : text)
    })
    .join('')
}

function invalid(message: string): AppError {
  return new AppError('invalid-input', message)
}
