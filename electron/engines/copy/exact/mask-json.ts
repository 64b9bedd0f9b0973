/** Applies replacements to a JSON text so that it still fits its schema. All other text stays as it is. */
import { isObject } from '#broker/base'
import type { JsonNode } from '#broker/data'
import type { SchemaCodec } from '#broker/data/serde'
import type { Pseudonyms } from '../../mask/index.ts'

/** Each is another try for a range or a pattern of a JSON Schema. */
const MAX_VARIANTS = 8
const MAX_SCHEMA_VALUES = 200
/** Patterns such as that of an IBAN begin with a few fixed letters. */
const CODE_WITH_PREFIX = /^[A-Za-z]{1,4}(?=[-_]?\d{4})/

export type Scalar = Extract<JsonNode, { kind: 'string' | 'number' | 'boolean' }>

/** `json` replaces the text from `start` to `end`. `node` is null for a name, and for text that is not JSON. */
export interface JsonEdit {
  readonly start: number
  readonly end: number
  readonly json: string
  readonly node: Scalar | null
}

export function applyEdits(text: string, edits: readonly JsonEdit[]): string {
  const parts = edits.map(({ start, json }, index) => text.slice(edits[index - 1]?.end ?? 0, start) + json)
  return parts.join('') + text.slice(edits.at(-1)?.end ?? 0)
}

/**
 * Encodes the edited text. If the schema refuses it, each refused value gets the first other replacement that fits.
 * Returns null if there is none. `encode` returns null for a text that does not fit.
 */
export function encodeEdited(
  { text, edits }: { readonly text: string; readonly edits: readonly JsonEdit[] },
  options: { encode: (text: string) => Buffer | null; codec: SchemaCodec | null; pseudonyms: Pseudonyms },
): Buffer | null {
  const { encode } = options
  const bytes = encode(applyEdits(text, edits))
  if (bytes !== null || encode(text) === null) return bytes
  const fitted: JsonEdit[] = []
  for (const edit of edits) {
    const json = findFirst(
      listReplacements(edit, options),
      (each) => encode(applyEdits(text, [{ ...edit, json: each }])) !== null,
    )
    if (json === undefined) return null
    fitted.push({ ...edit, json })
  }
  return encode(applyEdits(text, fitted))
}

function findFirst<Item>(items: Iterable<Item>, isMatch: (item: Item) => boolean): Item | undefined {
  for (const item of items) if (isMatch(item)) return item
  return undefined
}

/** The order depends only on the value, so equal values of a field get equal replacements. */
function* listReplacements(
  { json, node }: JsonEdit,
  { codec, pseudonyms }: { readonly codec: SchemaCodec | null; readonly pseudonyms: Pseudonyms },
): Generator<string> {
  yield json
  if (node === null) return
  const source = valueOf(node)
  const { enums, constants } = codec === null ? { enums: [], constants: [] } : readSchemaValues(codec)
  for (const symbols of enums) {
    const index = symbols.indexOf(toJson(node, source))
    if (index >= 0)
      yield symbols[(index + pseudonyms.pick(symbols.join(), symbols.length)) % symbols.length] ?? json
  }
  const prefix = CODE_WITH_PREFIX.exec(source)?.[0]
  if (prefix !== undefined) yield toJson(node, prefix + pseudonyms.text(source).slice(prefix.length))
  for (let variant = 1; variant <= MAX_VARIANTS; variant += 1)
    yield toJson(node, pseudonyms.text(source, variant))
  yield* constants
  yield* [...(node.kind === 'string' ? ['""', '"0s"'] : []), '0', 'null']
}

const schemaValues = new WeakMap<SchemaCodec, { enums: string[][]; constants: string[] }>()

/** Returns, as JSON, the values that the schema itself names. They are no secret. */
export function readSchemaValues(codec: SchemaCodec) {
  const known = schemaValues.get(codec)
  if (known !== undefined) return known
  const enums: string[][] = []
  const constants: unknown[] = []
  const visit = (schema: unknown): void => {
    if (Array.isArray(schema)) return schema.forEach(visit)
    if (!isObject(schema)) return
    if (Array.isArray(schema['enum'])) enums.push(schema['enum'].map((each) => JSON.stringify(each)))
    constants.push(
      ...['const', 'examples', 'default', 'minimum', 'maximum'].flatMap((name) => schema[name] ?? []),
    )
    Object.values(schema).forEach(visit)
  }
  visit(codec.describeText())
  const texts = [...constants, ...(codec.possibleNames() ?? [])].map((each) => JSON.stringify(each))
  const values = { enums, constants: [...new Set(texts)].slice(0, MAX_SCHEMA_VALUES) }
  schemaValues.set(codec, values)
  return values
}

export function valueOf(node: Scalar): string {
  return node.kind === 'number' ? node.text : String(node.value)
}

export function toJson({ kind }: Scalar, value: string): string {
  // A pattern that matches only the first digits can leave a leading zero.
  return kind === 'string' ? JSON.stringify(value) : value.replace(/^(-?)0+(?=\d)/, '$1')
}
