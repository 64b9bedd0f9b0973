/** The format of `java.util.Properties`. */
import { parseLines } from 'dot-properties'

/** Parses a Java properties file, as people save it. */
export function parseProperties(text: string): Record<string, string> {
  const lines = parseLines(text.replace(/^\ufeff/, '').replaceAll(/\r\n?/g, '\n'))
  return Object.fromEntries(lines.filter((line) => Array.isArray(line)))
}
