/**
 * Reads the entries of a pasted configuration: a properties file, Spring or Docker Compose YAML, JSON, a Python
 * dictionary, or the options of kcat and rpk.
 */
import { parseAllDocuments } from 'yaml'

/**
 * Config names and values, in the order in which they appear in the text. The names are in lower case, with dots
 * between their parts.
 */
export type ConfigEntries = readonly (readonly [name: string, value: string])[]

/** The maximum nesting depth of a YAML document. Values that are nested deeper are ignored. */
const MAX_DEPTH = 20

/** Returns the entries; an empty list if the text has none. */
export function readEntries(text: string): ConfigEntries {
  const parsers = [readCommand, readYaml, readQuotedPairs, readProperties]
  for (const parser of parsers) {
    const entries = parser(text)
    if (entries.length > 0)
      return entries.map(([name, value]) => [normalizeName(name), substituteVariableDefaults(value.trim())])
  }
  return []
}

/** Replaces Spring and Docker Compose variables with their default values. */
function substituteVariableDefaults(value: string): string {
  return value.replaceAll(/\$\{[\w.-]+:-?([^{}]*)\}/g, '$1')
}

/** Converts names such as `SASL_MECHANISM` and `sasl-mechanism` to the form `sasl.mechanism`. */
function normalizeName(name: string): string {
  return name.trim().toLowerCase().replaceAll(/[_-]/g, '.')
}

/** Reads a command line such as `kcat -b broker:9093 -X security.protocol=SASL_SSL`. */
function readCommand(text: string): ConfigEntries {
  if (!/^\s*(\$\s*)?(kcat|kafkacat|rpk)\s/.test(text)) return []
  const words = text.replaceAll('\\\n', ' ').match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []
  const unquotedWords = words.map((word) => word.replaceAll(/(["'])(.*?)\1/g, '$2'))
  return unquotedWords.flatMap((word, index): ConfigEntries => {
    const nextWord = unquotedWords[index + 1] ?? ''
    if (word === '-b' || word === '--brokers') return [['bootstrap.servers', nextWord]]
    if (word === '-X')
      return [splitPair(nextWord.replace(/^(user|pass)=/, 'rpk.$&'))].filter((pair) => pair !== null)
    return word.startsWith('-X') ? [splitPair(word.slice(2))].filter((pair) => pair !== null) : []
  })
}

function readProperties(text: string): ConfigEntries {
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
function readQuotedPairs(text: string): ConfigEntries {
  const pairs = text
    .replaceAll(/\b(?:put|setProperty)\(("[\w.]+"),/g, '$1:')
    .matchAll(/(["'])([\w.-]+)\1\s*(?:[:=]|=>)\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([\w.]+))/g)
  return [...pairs].map(([, , name = '', doubleQuotedValue, singleQuotedValue, unquotedValue]) => [
    name,
    (doubleQuotedValue ?? singleQuotedValue ?? unquotedValue ?? '')
      .replaceAll('\\n', '\n')
      .replaceAll(/\\(.)/g, '$1'),
  ])
}

/**
 * Reads YAML or JSON and flattens nested keys. Reads only the first valid document, so Spring profiles in later
 * documents are ignored.
 */
function readYaml(text: string): ConfigEntries {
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

function flatten(value: unknown, path: string, depth: number): ConfigEntries {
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
    if (path.endsWith('.tls') && Object.keys(value).length === 0) return [[`${path}.enabled`, 'true']] // in an rpk config, `tls: {}` enables TLS
    return Object.entries(value).flatMap(([name, childValue]) =>
      flatten(childValue, path === '' ? name : `${path}.${name}`, depth + 1),
    )
  }
  return [[path, typeof value === 'string' ? value : JSON.stringify(value)]]
}
