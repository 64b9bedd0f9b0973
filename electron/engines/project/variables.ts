/** Variables in a Compose file, and `.env` files. Source: the Compose specification, "Interpolation". */

export type Variables = ReadonlyMap<string, string>

const MAX_NESTING = 20
const ENV_LINE =
  /^[^\S\n\r\u2028\u2029]*(?:export[ \t]+)?([\w.[\]-]+)[^\S\n]*(?:$|[=:][^\S\n]*(?:'((?:\\.|[^'\\])*)'|"((?:\\.|[^"\\])*)"|([^\n]*)))/gms
/** What follows a backslash in double quotes. Interpolation turns `$$` into `$`. */
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
}

/** `onUnset` receives each variable that has neither a value nor a default. It then counts as empty, as in Compose. */
export function interpolate(
  text: string,
  variables: Pick<Variables, 'get'>,
  onUnset: (name: string) => void,
): string {
  const expand = (source: string, depth: number): string => {
    let result = ''
    let index = 0
    const closingBraces = findClosingBraces(source)
    for (let start = source.indexOf('$'); start >= 0; start = source.indexOf('$', index)) {
      result += source.slice(index, start)
      const end = closingBraces.get(start + 1) ?? -1
      const body = end < 0 ? /^[A-Za-z_]\w*/.exec(source.slice(start + 1))?.[0] : source.slice(start + 2, end)
      const [, name, operator = '', operand = ''] = /^(\w+)(?:(:?[-+?])(.*))?$/s.exec(body ?? '') ?? []
      if (name === undefined || depth === MAX_NESTING) {
        result += '$'
        index = start + (source[start + 1] === '$' ? 2 : 1)
        continue
      }
      index = end < 0 ? start + 1 + name.length : end + 1
      const value = variables.get(name)
      const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'))
      if (operator.endsWith('+')) result += isSet ? expand(operand, depth + 1) : ''
      else if (isSet) result += value
      else if (operator.endsWith('-')) result += expand(operand, depth + 1)
      else onUnset(name)
    }
    return result + source.slice(index)
  }
  return expand(text, 0)
}

/** Returns `earlier` with the file's values. A value can refer to `outer` variables and to earlier ones. */
export function parseEnvFile(text: string, outer: Variables, earlier: Variables): Map<string, string> {
  const values = new Map(earlier)
  const expand = (value: string) =>
    interpolate(value, { get: (name) => outer.get(name) ?? values.get(name) }, () => {})
  for (const [, name = '', literal, quoted, bare] of text.matchAll(ENV_LINE)) {
    const unescaped = quoted?.replaceAll(/\\(.)/gs, (all, character: string) => ESCAPES[character] ?? all)
    const source = unescaped ?? bare?.replace(/ #.*/, '').trim()
    // A name alone takes the outer value.
    const value = literal?.replaceAll("\\'", "'") ?? (source === undefined ? outer.get(name) : expand(source))
    if (value !== undefined) values.set(name, value)
  }
  return values
}

/** Maps the index of each opening brace to that of its closing one. */
function findClosingBraces(text: string): ReadonlyMap<number, number> {
  const ends = new Map<number, number>()
  const starts: number[] = []
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    if (brace === '{') starts.push(index)
    else ends.set(starts.pop() ?? -1, index)
  }
  return ends
}
