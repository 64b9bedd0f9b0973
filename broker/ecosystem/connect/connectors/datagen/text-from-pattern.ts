/** Makes up texts that match a regular expression with classes, groups, alternatives and repetition. */

import { DataError } from '../../../../data/serde/index.ts'
import { UnsupportedError } from '../../errors.ts'

type Generate = (below: (limit: number) => number) => string

/** How often `*` and `+` repeat beyond their minimum. */
const OPEN_REPEATS = 8
const MAX_TEXT_CHARACTERS = 100_000
const MAX_PATTERN_CHARACTERS = 2_000
const PRINTABLE = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index))

/** @throws DataError, or SyntaxError for an invalid pattern. */
export function compileTextPattern(pattern: string): Generate {
  // Pattern cost: the pattern is compiled to check its syntax, and never runs.
  if (pattern.length > MAX_PATTERN_CHARACTERS || /\(\?[^:]|\\[1-9bBpPux]/.test(new RegExp(pattern).source))
    throw new UnsupportedError(
      'schema.string',
      `Loupe does not support the pattern ${pattern.slice(0, 100)} for made-up texts.`,
    )
  // Pattern cost: the pattern has at most MAX_PATTERN_CHARACTERS characters.
  const tokens: string[] =
    pattern.match(/\[(?:\\.|[^\]\\])*\]|\\.|\(\?:|(?:\{\d+(?:,\d*)?\}|[*+?])\??|./gsu) ?? []
  const readAtom = (token: string): Generate => {
    if (token.startsWith('(')) return readGroup()
    if (!/^[[\\.]/.test(token)) return () => token.replace(/^[$^]$/, '')
    // Pattern cost: one class or escape, which is tested against single characters.
    const matcher = new RegExp(token)
    const signs = [...new Set([...PRINTABLE, ...Array.from(token)])].filter((sign) => matcher.test(sign))
    if (signs.length === 0) throw new DataError(`No printable character matches ${token}.`)
    return (below) => signs[below(signs.length)] ?? ''
  }
  const readGroup = (): Generate => {
    const branches: Generate[][] = [[]]
    for (let token = tokens.shift(); token !== undefined && token !== ')'; token = tokens.shift()) {
      if (token === '|') branches.push([])
      else {
        const atom = readAtom(token)
        branches
          .at(-1)
          ?.push(/^([*+?]|\{\d)/.test(tokens[0] ?? '') ? repeat(atom, tokens.shift() ?? '') : atom)
      }
    }
    return (below) => branches[below(branches.length)]?.map((part) => part(below)).join('') ?? ''
  }
  return readGroup()
}

function repeat(atom: Generate, quantifier: string): Generate {
  const [first, last = first] = (
    { '*': '0,', '+': '1,', '?': '0,1' }[quantifier.charAt(0)] ?? quantifier.replace(/[{}?]/g, '')
  ).split(',')
  const min = Number(first)
  const max = last === '' ? min + OPEN_REPEATS : Number(last)
  return (below) => {
    let text = ''
    for (let count = min + below(max - min + 1); count > 0; count -= 1) {
      text += atom(below)
      if (text.length + count > MAX_TEXT_CHARACTERS)
        throw new DataError(`A made-up text can have at most ${MAX_TEXT_CHARACTERS} characters.`)
    }
    return text
  }
}
