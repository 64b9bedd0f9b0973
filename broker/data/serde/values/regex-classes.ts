/** Java's character classes, as the content of a JavaScript class under the flag `v`. */

const NAMED_CLASSES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    Lower: 'a-z',
    Upper: 'A-Z',
    Alpha: 'a-zA-Z',
    Digit: '0-9',
    Alnum: 'a-zA-Z0-9',
    XDigit: '0-9a-fA-F',
    ASCII: '\\x00-\\x7f',
    Blank: ' \\t',
    Cntrl: '\\x00-\\x1f\\x7f',
    Punct: '\\x21-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\x7e',
    Graph: '\\x21-\\x7e',
    Print: '\\x20-\\x7e',
    Space: ' \\t-\\r',
    IsDigit: '\\p{Nd}',
  }),
)
const LETTER_CLASSES: Readonly<Record<string, string>> = {
  d: '0-9',
  w: '\\w',
  s: ' \\t-\\r',
  h: '\\t\\u180e\\p{Zs}',
  v: '\\n-\\r\\x85\\u2028\\u2029',
}
/** The properties that have the same name and meaning in both languages. */
const SHARED_PROPERTY =
  /^(?:Is|gc=)?([CLMNPSZ][a-zC]?)$|^Is(Alphabetic|Alpha|Letter|Lower(?:case)?|Upper(?:case)?|Punctuation|Control|White_Space|Ideographic|Assigned|Emoji\w*)$/
const LAST_CASED_CODE = 0x1e943

/** Returns the class of an escape such as `\d` or `\P{Alpha}`, or undefined if the token is none or is unknown. */
export function findClass(token: string, flags: string): string | undefined {
  if (!/^\\[dwshvp]/i.test(token)) return undefined
  const letter = token.charAt(1).toLowerCase()
  const content =
    LETTER_CLASSES[letter] ?? findProperty(token.slice(2).replace(/[{}]/g, ''), flags.includes('i'))
  return content && `[${letter === token.charAt(1) ? '' : '^'}${content}]`
}

/** Returns a range of code points. Java's flag `i` adds the other case of ASCII letters, and with `u`, of all letters. */
export function writeRange(first: number, last: number, flags: string): string {
  let content = first === last ? writeCode(first) : `${writeCode(first)}-${writeCode(last)}`
  if (!flags.includes('i')) return content
  for (let code = first; code <= Math.min(last, flags.includes('u') ? LAST_CASED_CODE : 0x7f); code += 1) {
    const letter = String.fromCodePoint(code)
    for (const other of [letter.toLowerCase(), letter.toUpperCase()])
      if (other !== letter && other.length === letter.length) content += other
  }
  return content
}

function writeCode(code: number): string {
  return `\\u{${code.toString(16)}}`
}

function findProperty(name: string, isCaseless: boolean): string | undefined {
  const named = NAMED_CLASSES.get(isCaseless ? name.replace(/^(Lower|Upper)$/, 'Alpha') : name)
  if (named !== undefined) return named
  const [, category, property = category] = SHARED_PROPERTY.exec(name) ?? []
  if (property !== undefined)
    return `\\p{${isCaseless ? property.replace(/^L[lut]$/, 'LC').replace(/^(Lower|Upper).*/, 'Cased') : property}}`
  const script = /^(?:Is|sc=|script=)(\w+)$/i.exec(name)?.[1]
  return script && `\\p{Script=${script}}`
}
