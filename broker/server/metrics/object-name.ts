/** Parses, formats and matches MBean names and name patterns, as in `javax.management.ObjectName`. */

/** The key properties of a name. */
export type Properties = Readonly<Record<string, string>>

/** The name of an MBean, for example `kafka.log:type=Log,name=Size`. */
export interface ObjectName {
  readonly domain: string
  readonly properties: Properties
}

/** An ObjectName pattern. The domain and the values can contain the wildcards `*` and `?`. */
export interface NamePattern extends ObjectName {
  /** True if the property list contains `*`, so that names with additional properties match too. */
  readonly isPropertyListPattern: boolean
}

const MAX_NAME_CHARS = 2_000

/** Parses a name or pattern and unquotes its values. Returns null if the text is invalid. */
export function parseObjectName(text: string): NamePattern | null {
  const colonIndex = text.indexOf(':')
  if (colonIndex < 0 || text.length > MAX_NAME_CHARS) return null
  const propertyRegex = /(?:\*|([^,=:*?]+)=(?:"((?:[^"\\]|\\.)*)"|([^,="]*)))(?:,|$)/y
  propertyRegex.lastIndex = colonIndex + 1
  const entries: [string, string][] = []
  let isPropertyListPattern = false
  do {
    const match = propertyRegex.exec(text)
    if (match === null) return null
    const [, key, quotedValue, plainValue = ''] = match
    if (key === undefined) isPropertyListPattern = true
    else entries.push([key, quotedValue === undefined ? plainValue : unescapeQuoted(quotedValue)])
  } while (propertyRegex.lastIndex < text.length)
  return { domain: text.slice(0, colonIndex), properties: Object.fromEntries(entries), isPropertyListPattern }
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

/**
 * Like `matchesName`, but also accepts a name that lacks some of the properties in the pattern.
 */
export function matchesPartialName(pattern: NamePattern, { domain, properties }: ObjectName): boolean {
  if (!matchesGlob(pattern.domain, domain)) return false
  for (const key in properties) {
    const glob = Object.hasOwn(pattern.properties, key) ? pattern.properties[key] : undefined
    if (glob === undefined ? !pattern.isPropertyListPattern : !matchesGlob(glob, properties[key] ?? ''))
      return false
  }
  return true
}

/** Returns true if the pattern matches the complete name. */
export function matchesName(pattern: NamePattern, name: ObjectName): boolean {
  return (
    matchesPartialName(pattern, name) &&
    Object.keys(pattern.properties).every((key) => Object.hasOwn(name.properties, key))
  )
}

/**
 * Matches `text` against a pattern with `*` and `?` wildcards. Does not use a regular expression, which would backtrack
 * exponentially on a pattern with many `*` wildcards.
 */
function matchesGlob(glob: string, text: string): boolean {
  if (glob === text || glob === '*') return true
  let globIndex = 0
  let indexAfterStar = -1
  let retryIndex = 0
  for (let index = 0; index < text.length;) {
    if (glob[globIndex] === '*') {
      indexAfterStar = ++globIndex
      retryIndex = index
    } else if (glob[globIndex] === '?' || glob[globIndex] === text[index]) {
      globIndex += 1
      index += 1
    } else if (indexAfterStar < 0) return false
    else {
      globIndex = indexAfterStar
      index = ++retryIndex
    }
  }
  while (glob[globIndex] === '*') globIndex += 1
  return globIndex === glob.length
}
