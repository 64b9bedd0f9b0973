/** Reads YAML as Compose does, which accepts more than the YAML standard. */
import { type Document, isCollection, isNode, isScalar, Pair, parseAllDocuments, Scalar, visit } from 'yaml'
import { describeError, fieldsOf, isStackOverflow } from '#broker/base'
import { type Fields, RESET_PREFIX } from './compose-merge.ts'
import { readText, refuse } from './local-files.ts'

const MAX_ALIASES = 10_000
/** The library prints a key that is a map again for each map around it. */
const MAX_KEY_DEPTH = 40
const MAX_INDENTED_VALUES = 50
/** A quoted text, a comment or a bracket. */
const FLOW_TOKEN = /(?<![\w\\])(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*')|(?<=\s)#[^\n]*|[[\]{}]/gs

/** Returns the file's documents. `onRepeatedKey` gets each key that a map has twice. @throws AppError with code `invalid-input`. */
export function parseYaml(file: string, onRepeatedKey: (key: string) => void): Fields[] {
  try {
    return readDocuments(file, onRepeatedKey)
  } catch (error) {
    if (isStackOverflow(error))
      refuse(`${file} is nested too deeply. Check its brackets and its indentation.`)
    throw error
  }
}

function readDocuments(file: string, onRepeatedKey: (key: string) => void): Fields[] {
  return parseLeniently(file).map((document) => {
    visit(document, {
      Pair: (_, { key }, path) => {
        if (isCollection(key) && path.length > MAX_KEY_DEPTH)
          refuse(`${file} is nested too deeply in a key. Check its brackets.`)
      },
      Scalar: (key, node) => {
        if (key !== 'key' && node.type === 'PLAIN' && node.tag === undefined)
          node.value = formatNumber(node.source ?? '') ?? node.value
        if (typeof node.value === 'number') node.value = node.source
      },
      Map: (_, map) => {
        const keys = map.items.flatMap(({ key }) =>
          isScalar(key) && key.source !== '<<' ? (key.source ?? []) : [],
        )
        const seen = new Set<string>()
        for (const key of keys) {
          if (seen.has(key)) onRepeatedKey(key)
          seen.add(key)
        }
        map.items = map.items.flatMap((pair) => {
          const tag = isNode(pair.value) ? pair.value.tag : undefined
          if (!isScalar(pair.key) || (tag !== '!reset' && tag !== '!override')) return [pair]
          const reset = new Pair(new Scalar(RESET_PREFIX + String(pair.key.value)), new Scalar(true))
          return tag === '!reset' ? [reset] : [reset, pair]
        })
      },
    })
    try {
      return fieldsOf(document.toJS({ maxAliasCount: MAX_ALIASES }))
    } catch (cause) {
      return refuse(`${file} is not valid YAML: ${describeError(cause)}.`)
    }
  })
}

/** Compose reads a number without quotes as a number, so a container gets 7 for 007. Returns null for other text. */
function formatNumber(source: string): string | null {
  const text = /^\d/.test(source) ? source.replaceAll('_', '') : ''
  if (/^[1-9]\d*$/.test(text)) return text
  const integer = /^(0[0-7]*|0x[\da-f]+|0o[0-7]+)$/i.test(text)
    ? Number(text.replace(/^0(?=\d)/, '0o'))
    : null
  if (integer !== null) return Number.isSafeInteger(integer) ? String(integer) : null
  return /^\d+(\.\d*)?(e[-+]?\d+)?$/i.test(text) && Number(text) < 1e6 ? String(Number(text)) : null
}

function parseLeniently(file: string): Document[] {
  let text = readText(file)
  for (let count = 0; ; count += 1) {
    const documents = parseAllDocuments(text, { merge: true, uniqueKeys: false, logLevel: 'silent' })
    const [failure] = documents.flatMap((document) =>
      document.errors
        .filter(({ message }) => !message.startsWith('Comments must be separated'))
        .map((error) => ({ document, error })),
    )
    if (failure === undefined) return documents
    const { message, pos } = failure.error
    const isShallow = count < MAX_INDENTED_VALUES && /sufficiently indented|^Missing closing/.test(message)
    text =
      (isShallow ? indentValue(text, failure.document, pos[0]) : null) ??
      refuse(
        `${file} is not valid YAML: ${message.replace(/:?\n.*/s, '')}.${text.includes('\u00a0') ? ' Replace its no-break spaces with spaces.' : ''}`,
      )
  }
}

/**
 * For Compose, a value in quotes or brackets can continue at any indentation. Indents the last such value that starts
 * before `offset`, which keeps its meaning. Returns null if the value has no end.
 */
function indentValue(text: string, document: Document, offset: number): string | null {
  let start = offset
  visit(document, {
    Node: (_, node) => {
      const isFlow = isScalar(node) ? node.type?.startsWith('QUOTE') : isCollection(node) && node.flow
      if (!isFlow || !node.range || node.range[0] >= offset) return undefined
      start = node.range[0]
      return visit.SKIP
    },
  })
  const rest = text.slice(start)
  const indent = ' '.repeat(start - text.lastIndexOf('\n', start))
  let depth = 0
  for (const { 0: token, index } of rest.matchAll(FLOW_TOKEN)) {
    depth += Number('[{'.includes(token)) - Number(']}'.includes(token))
    if (depth > 0) continue
    const value = rest.slice(0, index + token.length)
    if (!value.includes('\n') || (index > 0 && !']}'.includes(token))) return null
    return text.slice(0, start) + value.replaceAll('\n', `\n${indent}`) + rest.slice(value.length)
  }
  return null
}
