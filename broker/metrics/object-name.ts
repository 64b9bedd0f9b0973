/** The names of MBeans and patterns for them, as in `javax.management.ObjectName`. */

/** The key properties of a name. */
export type Properties = Readonly<Record<string, string>>

/** For example `kafka.log:type=Log,name=Size`. */
export interface ObjectName {
  readonly domain: string
  readonly properties: Properties
}

/** An ObjectName pattern. The domain and the values can contain the wildcards `*` and `?`. */
export interface NamePattern extends ObjectName {
  /** True if the property list contains `*`, so that names with additional properties match too. */
  readonly isOpen: boolean
}

const MAX_NAME_CHARS = 2_000

/** Parses a name or pattern and unquotes its values. Returns null if the text is invalid. */
export function parseObjectName(text: string): NamePattern | null {
  const colon = text.indexOf(':')
  if (colon < 0 || text.length > MAX_NAME_CHARS) return null
  const property = /(?:\*|([^,=:*?]+)=(?:"((?:[^"\\]|\\.)*)"|([^,="]*)))(?:,|$)/y
  property.lastIndex = colon + 1
  const entries: [string, string][] = []
  let isOpen = false
  do {
    const match = property.exec(text)
    if (match === null) return null
    const [, key, quoted, plain = ''] = match
    if (key === undefined) isOpen = true
    else entries.push([key, quoted === undefined ? plain : unescapeQuoted(quoted)])
  } while (property.lastIndex < text.length)
  return { domain: text.slice(0, colon), properties: Object.fromEntries(entries), isOpen }
}

/** Unescapes a quoted JMX or Prometheus value. */
export function unescapeQuoted(text: string): string {
  return text.replace(/\\(.)/g, (_, char: string) => (char === 'n' ? '\n' : char))
}

/** Returns the canonical name, which has sorted keys. */
export function formatObjectName({ domain, properties }: ObjectName): string {
  const pairs = Object.keys(properties)
    .sort()
    .map((key) => {
      const value = properties[key] ?? ''
      return /[,=:"*?\n]/.test(value)
        ? `${key}="${value.replace(/["\\*?]/g, '\\$&').replaceAll('\n', '\\n')}"`
        : `${key}=${value}`
    })
  return `${domain}:${pairs.join(',')}`
}

/** Returns true if the pattern matches the name, or could match after more properties are appended to the name. */
export function mayMatch(pattern: NamePattern, { domain, properties }: ObjectName): boolean {
  if (!matchesGlob(pattern.domain, domain)) return false
  for (const key in properties) {
    const glob = Object.hasOwn(pattern.properties, key) ? pattern.properties[key] : undefined
    if (glob === undefined ? !pattern.isOpen : !matchesGlob(glob, properties[key] ?? '')) return false
  }
  return true
}

/** Returns true if the pattern selects the name. */
export function matchesName(pattern: NamePattern, name: ObjectName): boolean {
  return (
    mayMatch(pattern, name) &&
    Object.keys(pattern.properties).every((key) => Object.hasOwn(name.properties, key))
  )
}

/** Avoids a regular expression, which would backtrack exponentially on a pattern with many `*` wildcards. */
function matchesGlob(glob: string, text: string): boolean {
  if (glob === text || glob === '*') return true
  let globIndex = 0
  let afterStar = -1
  let retryIndex = 0
  for (let index = 0; index < text.length; ) {
    if (glob[globIndex] === '*') {
      afterStar = ++globIndex
      retryIndex = index
    } else if (glob[globIndex] === '?' || glob[globIndex] === text[index]) {
      globIndex += 1
      index += 1
    } else if (afterStar < 0) return false
    else {
      globIndex = afterStar
      index = ++retryIndex
    }
  }
  while (glob[globIndex] === '*') globIndex += 1
  return globIndex === glob.length
}
