/**
 * Reads the entries of a pasted configuration: a properties file, Spring or Docker Compose YAML, JSON, a Python
 * dictionary, or the options of kcat and rpk.
 */
import { parseAllDocuments } from 'yaml'

/** Names and values in the order of the text. The names are in lower case, with dots between their parts. */
export type Entries = readonly (readonly [name: string, value: string])[]

/** Maximum depth of YAML. Deeper values are ignored. */
const MAX_DEPTH = 20

/** Returns the entries; an empty list if the text has none. */
export function readEntries(text: string): Entries {
  const readers = [readCommand, readYaml, readQuotedPairs, readProperties]
  for (const read of readers) {
    const entries = read(text)
    if (entries.length > 0)
      return entries.map(([name, value]) => [normalizeName(name), withDefaults(value.trim())])
  }
  return []
}

/** Replaces Spring and Docker Compose variables with their default values. */
function withDefaults(value: string): string {
  return value.replaceAll(/\$\{[\w.-]+:-?([^{}]*)\}/g, '$1')
}

/** `SASL_MECHANISM`, `sasl-mechanism` and `sasl.mechanism` are the same setting. */
function normalizeName(name: string): string {
  return name.trim().toLowerCase().replaceAll(/[_-]/g, '.')
}

/** Reads a command line such as `kcat -b broker:9093 -X security.protocol=SASL_SSL`. */
function readCommand(text: string): Entries {
  if (!/^\s*(\$\s*)?(kcat|kafkacat|rpk)\s/.test(text)) return []
  const words = text.replaceAll('\\\n', ' ').match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []
  const unquoted = words.map((word) => word.replaceAll(/(["'])(.*?)\1/g, '$2'))
  return unquoted.flatMap((word, index): Entries => {
    const next = unquoted[index + 1] ?? ''
    if (word === '-b' || word === '--brokers') return [['bootstrap.servers', next]]
    if (word === '-X')
      return [splitPair(next.replace(/^(user|pass)=/, 'rpk.$&'))].filter((pair) => pair !== null)
    return word.startsWith('-X') ? [splitPair(word.slice(2))].filter((pair) => pair !== null) : []
  })
}

function readProperties(text: string): Entries {
  return text
    .replaceAll(/\\\r?\n\s*/g, '')
    .replaceAll(/\\([\\:=])/g, '$1')
    .split(/\r?\n/)
    .filter((line) => !/^\s*([#!]|$)/.test(line))
    .map((line) => splitPair(line.replace(/^\s*(export\s+|-\s+)/, '')))
    .filter((pair) => pair !== null)
}

/** Splits `name=value`. Quotes around the value are removed. */
function splitPair(text: string): readonly [string, string] | null {
  const match = /^\s*([\w.-]+)\s*=\s*([\s\S]*)$/.exec(text)
  if (match === null) return null
  const [, name = '', value = ''] = match
  return [name, value.trim().replace(/^(["'])([\s\S]*)\1,?$/, '$2')]
}

/** Reads pairs such as `"bootstrap.servers": "a:9092"` in JSON, Python or JavaScript, and Java `put` calls. */
function readQuotedPairs(text: string): Entries {
  const pairs = text
    .replaceAll(/\b(?:put|setProperty)\(("[\w.]+"),/g, '$1:')
    .matchAll(/(["'])([\w.-]+)\1\s*(?:[:=]|=>)\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([\w.]+))/g)
  return [...pairs].map(([, , name = '', double, single, plain]) => [
    name,
    (double ?? single ?? plain ?? '').replaceAll('\\n', '\n').replaceAll(/\\(.)/g, '$1'),
  ])
}

/** Reads YAML or JSON and flattens nested keys. Ignores all documents after the first, such as Spring profiles. */
function readYaml(text: string): Entries {
  let value: unknown
  try {
    value = parseAllDocuments(text, { schema: 'failsafe' })
      .filter(({ errors }) => errors.length === 0)[0]
      ?.toJS()
  } catch {
    return [] // not YAML; the text has a different format
  }
  return typeof value === 'object' && value !== null ? flatten(value, '', 0) : []
}

function flatten(value: unknown, path: string, depth: number): Entries {
  if (depth > MAX_DEPTH || value === null || value === undefined) return []
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value
    // A list holds either `NAME=value` pairs (Docker Compose environment) or plain values (Spring bootstrap servers).
    const texts = items.filter((item) => typeof item === 'string')
    const pairs = texts.map(splitPair).filter((pair) => pair !== null)
    if (pairs.length > 0) return pairs
    return texts.length > 0
      ? [[path, texts.join(',')]]
      : items.flatMap((item) => flatten(item, path, depth + 1))
  }
  if (typeof value === 'object') {
    if (path.endsWith('.tls') && Object.keys(value).length === 0) return [[`${path}.enabled`, 'true']] // rpk's `tls: {}`
    return Object.entries(value).flatMap(([name, part]) =>
      flatten(part, path === '' ? name : `${path}.${name}`, depth + 1),
    )
  }
  return [[path, typeof value === 'string' ? value : JSON.stringify(value)]]
}
