/**
 * Makes the result of a mask or a hash fit the types of its fields. A replacement that fits stays as it is, so that it equals
 * those of earlier copies. Any other gives way to the first substitute that fits.
 */
import { isObject } from '#broker/base/objects'
import { ValueView } from '#broker/base/paths/value-view'
import { VARIABLE_DECIMAL_NAME } from '#broker/serde/model/connect-types'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { definitionRef, type TextSchema } from '#broker/serde/text-schema'
import type { PayloadPart } from '../../shared/payloads/schema-payload.ts'
import { readSchemaValues } from '../exact/mask-json.ts'
import { Pseudonyms } from '../exact/pseudonyms.ts'
import { ConnectField } from './connect-field.ts'
import type { Draft } from './draft.ts'
import { JsonEdit } from './edit-json.ts'
import { Hasher } from './hasher.ts'

/** Each is another try for a range or a pattern of a JSON Schema. */
const MAX_VARIANTS = 8

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i
const NIL_UUID = '00000000-0000-0000-0000-000000000000'

const BLANK_TEXTS = [
  '',
  '0',
  NIL_UUID,
  '1970-01-01T00:00:00Z',
  '1970-01-01T00:00:00',
  '1970-01-01Z',
  '1970-01-01',
  '00:00:00Z',
  '00:00:00',
  'PT0S',
  '0s',
  'masked@example.org',
  '0.0.0.0',
]

/** Where the substitutes of a rule come from. Those of a mask do not depend on the value, apart from its length. */
export interface Substitutes {
  readonly bytes: (bytes: Buffer) => Buffer
  /** Returns an integer below `limit`, for one below `limit`. */
  readonly below: (value: number, limit: number) => number
  /** Returns other texts, or other numbers. */
  readonly texts: (source: string) => Iterable<string>
}

export const MASK_SUBSTITUTES: Substitutes = {
  bytes: (bytes) => Buffer.alloc(bytes.length),
  below: () => 0,
  texts: (source) => [...(/^-?\d+$/.test(source) ? ['0'] : []), ...BLANK_TEXTS, '\0'.repeat(source.length)],
}

export function createHashSubstitutes(secret: string): Substitutes {
  const hasher = new Hasher(secret)
  const pseudonyms = new Pseudonyms(hasher.hashBytes('pseudonyms').toString('base64'))
  return {
    bytes: (bytes) => Buffer.alloc(bytes.length, hasher.hashBytes(bytes)),
    below: (value, limit) => hasher.hashBelow(value, limit),
    *texts(source) {
      for (let variant = 0; variant <= MAX_VARIANTS; variant += 1) yield pseudonyms.text(source, variant)
      yield* MASK_SUBSTITUTES.texts(source)
    },
  }
}

/** A string, number or boolean before and after a rule. */
interface Change {
  readonly source: ValueView
  readonly result: ValueView
}

/** `before` and `after` are JSON with the same structure. Returns `after` if it fits, or if nothing does. */
export function fitTypes(
  { before, after: changed }: { readonly before: string; readonly after: string },
  options: { readonly draft: Draft; readonly part: PayloadPart; readonly substitutes: Substitutes },
): string {
  const { draft, part, substitutes } = options
  if (before === changed) return changed
  const after = keepUuids({ before, after: changed }, draft.codecOf(part))
  const [source, result] = [ValueView.open(before), ValueView.open(after)]
  const isEnvelope = source.wrappedPath[0] === 'payload'
  const isRefused = draft.isEncodedJson(part) && !draft.accepts(part, after) && draft.accepts(part, before)
  if (!isEnvelope && !isRefused) return after
  const changes = listChanges(source, result)
  const edit = new JsonEdit(result)
  if (!isRefused) {
    for (const change of changes) edit.replace(change.result, fitConnectField(change, substitutes))
    return edit.text
  }
  const accepts = (replacements: readonly (readonly [ValueView, string])[]) => {
    const trial = new JsonEdit(source)
    for (const [value, json] of replacements) trial.replace(value, json)
    return draft.accepts(part, trial.text)
  }
  // Most replacements fit, so halving finds the others with few encodings.
  const repair = (group: readonly Change[]): void => {
    const [first] = group
    if (first === undefined || accepts(group.map((each) => [each.source, each.result.source]))) return
    if (group.length > 1) {
      repair(group.slice(0, group.length >> 1))
      return repair(group.slice(group.length >> 1))
    }
    for (const json of listEncodedSubstitutes(first.source, options))
      if (accepts([[first.source, json]])) return edit.replace(first.result, json)
  }
  repair(changes)
  return edit.text
}

/** Avro's writers take any text for the logical type `uuid`, but its readers parse it. A hash of a UUID is one already. */
function keepUuids({ before, after }: Parameters<typeof fitTypes>[0], codec: SchemaCodec | null): string {
  if (codec === null || !UUID.test(before)) return after
  const root = textSchemas.get(codec) ?? codec.describeText()
  textSchemas.set(codec, root)
  const result = ValueView.open(after)
  const edit = new JsonEdit(result)
  for (const change of listChanges(ValueView.open(before), result))
    if (
      !UUID.test(change.result.text) &&
      listSchemas(change.source, root).some(({ format }) => format === 'uuid')
    )
      edit.replace(change.result, `"${NIL_UUID}"`)
  return edit.text
}

const textSchemas = new WeakMap<SchemaCodec, TextSchema>()

/** Returns the schemas that a value can have: one for each branch of a union. */
function listSchemas({ parent, name }: ValueView, root: TextSchema): TextSchema[] {
  const schemas =
    parent === null
      ? [root]
      : listSchemas(parent, root).map(({ items, properties, additionalProperties }) =>
          parent.type === 'array' ? items : (properties?.[name] ?? additionalProperties),
        )
  return schemas
    .filter((schema): schema is TextSchema => isObject(schema))
    .flatMap((schema) => schema.anyOf ?? schema)
    .map(
      (schema) =>
        Object.entries(root.definitions ?? {}).find(([each]) => definitionRef(each) === schema.$ref)?.[1] ??
        schema,
    )
}

function listChanges(source: ValueView, result: ValueView): Change[] {
  if (source.type === result.type && source.text === result.text) return []
  if (source.type !== 'object' && source.type !== 'array') return [{ source, result }]
  return source.children.flatMap((child, index) => listChanges(child, result.children[index] ?? child))
}

function* listEncodedSubstitutes(
  source: ValueView,
  { draft, part, substitutes }: Parameters<typeof fitTypes>[1],
): Generator<string> {
  const codec = draft.codecOf(part)
  const { enums, constants } = codec === null ? { enums: [], constants: [] } : readSchemaValues(codec)
  for (const symbols of enums.filter((each) => each.includes(source.source)))
    yield symbols[substitutes.below(symbols.indexOf(source.source), symbols.length)] ?? 'null'
  yield* listOtherValues(source, substitutes)
  yield* constants
  yield 'null'
}

function* listOtherValues({ type, text }: ValueView, substitutes: Substitutes): Generator<string> {
  for (const other of substitutes.texts(text))
    if (type === 'string') yield JSON.stringify(other)
    else if (/^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/.test(other)) yield other
}

function fitConnectField(change: Change, substitutes: Substitutes): string {
  const { source, result } = change
  const field = ConnectField.of(source)
  if (field === null) return result.source
  // A scale of a thousand million would give a number with as many digits. It says nothing about the value.
  const isScale =
    source.name === 'scale' &&
    source.parent !== null &&
    ConnectField.of(source.parent)?.name === VARIABLE_DECIMAL_NAME
  if (isScale) return result.source === '0' ? '0' : source.source
  for (const json of listConnectSubstitutes(change, field, substitutes)) {
    const value = ValueView.open(json)
    if (field.allows(value) && !field.isBeyondCalendar(value)) return json
  }
  return result.source
}

function* listConnectSubstitutes(
  { source, result }: Change,
  field: ConnectField,
  substitutes: Substitutes,
): Generator<string> {
  if (field.type === 'bytes' && source.type === 'string') {
    const bytes = substitutes.bytes(Buffer.from(source.text, 'base64'))
    // A decimal loses its highest bits until it fits its precision.
    for (let bit = 0; bit <= 8 * bytes.length; bit += 1) {
      yield `"${bytes.toString('base64')}"`
      bytes[bit >> 3] = (bytes[bit >> 3] ?? 0) & (0x7f >> (bit % 8))
    }
  }
  yield result.source
  const { substituteLimit: limit, symbols } = field
  if (limit !== undefined) {
    const value = Number(source.text)
    const other = substitutes.below((value < 0 ? -value - 1 : value) % limit, limit)
    yield String(value < 0 ? -other - 1 : other)
  }
  if (symbols.length > 0)
    yield JSON.stringify(
      symbols[substitutes.below(Math.max(0, symbols.indexOf(source.text)), symbols.length)],
    )
  // A column of JSON takes the replacement as a JSON string.
  if (source.type === 'string') yield JSON.stringify(result.source)
  yield* listOtherValues(source, substitutes)
}
