/** Compares the records of two connectors byte for byte, apart from clocks, positions and the version. */
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../../broker/data/json/json-node.ts'

/** The parts are text. Null is a missing key or value, as in a tombstone. */
export interface SeenRecord {
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly (readonly [string, string])[]
}

/** The records of each topic, in their order. */
export type Output = ReadonlyMap<string, readonly SeenRecord[]>

const CLOCK_NAME = /(ts_[mun]s|lsn|txId|thread|runId|connector\.name)$/
/** In JSON, and in the text of a struct. */
const CLOCK_VALUE = /((?:ts_[mun]s|lsn|txId|thread)"?[:=])\d+/g
const SEQUENCE = /(sequence"?[:=])"?\[[^\]]{0,60}\]"?/g
const VERSION = /3\.7\.1(-loupe|\.Final)/g
/** The id of a transaction in PostgreSQL. */
const TRANSACTION_ID = /(id"?[:=]"?)\d{1,10}:\d+/g

/** Returns one line for each difference, as `PATH: LOUPE ≠ JAVA`. */
export function compareOutputs(loupe: Output, java: Output): string[] {
  return [...new Set([...loupe.keys(), ...java.keys()])].flatMap((topic) => {
    const [ours = [], theirs = []] = [loupe.get(topic), java.get(topic)]
    if (ours.length !== theirs.length) return `${topic}.records: ${ours.length} ≠ ${theirs.length}`
    return ours.flatMap((our, index) => {
      const [ourParts, theirParts] = [listRecordParts(our), listRecordParts(theirs[index] ?? our)]
      return [...new Set([...ourParts.keys(), ...theirParts.keys()])].flatMap((part) =>
        compareTexts(`${topic}[${index}].${part}`, ourParts.get(part) ?? null, theirParts.get(part) ?? null),
      )
    })
  })
}

function listRecordParts({ key, value, headers }: SeenRecord): Map<string, string | null> {
  const hide = (text: string | null) =>
    text &&
    text
      .replace(CLOCK_VALUE, '$10')
      .replace(SEQUENCE, '$10')
      .replace(VERSION, '3')
      .replace(TRANSACTION_ID, '$10')
  return new Map([
    ['key', hide(key)],
    ['value', hide(value)],
    ['headers', headers.map(([name]) => name).join()],
    ...headers.map(([name, text]) => [`headers.${name}`, CLOCK_NAME.test(name) ? '' : text] as const),
  ])
}

/** JSON is taken apart only to name the place. Texts that differ always give a line. */
function compareTexts(path: string, our: string | null, their: string | null): string[] {
  if (our === their) return []
  const [ourParts, theirParts] = [listParts(our), listParts(their)]
  const lines =
    ourParts === null || theirParts === null
      ? []
      : [...new Set([...ourParts.keys(), ...theirParts.keys()])].flatMap((name) =>
          compareTexts(`${path}.${name}`, ourParts.get(name) ?? null, theirParts.get(name) ?? null),
        )
  return lines.length > 0 ? lines : [`${path}: ${our ?? 'absent'} ≠ ${their ?? 'absent'}`]
}

/** Returns the entries of an object, the fields of a schema or of a struct's text, or null. */
function listParts(text: string | null): Map<string, string> | null {
  if (text?.startsWith('Struct{'))
    return new Map(text.split(/,|(?<=\{)|(?=\})/).map((part, index) => [String(index), part]))
  if (text === null || !/^[[{]/.test(text)) return null
  let node: JsonNode
  try {
    node = parseJsonNode(text)
  } catch {
    return null // it is other text
  }
  const slice = ({ start, end }: JsonNode) => text.slice(start, end)
  if (node.kind === 'object') return new Map(node.entries.map(({ key, value }) => [key, slice(value)]))
  return new Map(
    (node.kind === 'array' ? node.items : []).map((item, index) => {
      const name = getJsonProperty(item, 'field')
      return [name?.kind === 'string' ? name.value : String(index), slice(item)]
    }),
  )
}
