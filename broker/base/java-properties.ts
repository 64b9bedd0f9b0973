/** The format of `java.util.Properties`. */

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' }

/** Parses a Java properties file, as people save it. */
export function parseProperties(text: string): Record<string, string> {
  const lines = text
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^[ \t]*[#!].*$/gm, '')
    .replace(/(?<!\\)((?:\\\\)*)\\\n[ \t]*/g, '$1')
    .split('\n')
  return Object.fromEntries(
    lines.flatMap((line) => {
      const [, key, value = ''] = /^\s*((?:[^\s=:\\]|\\.)+)\s*[=:]?\s*([^]*)/.exec(line) ?? []
      return key === undefined ? [] : [[unescapeProperty(key), unescapeProperty(value)]]
    }),
  )
}

/** Resolves the escapes of a key or a value. */
export function unescapeProperty(text: string): string {
  return text.replace(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, hex?: string, character = '') =>
    hex === undefined ? (ESCAPES[character] ?? character) : String.fromCharCode(Number.parseInt(hex, 16)),
  )
}
