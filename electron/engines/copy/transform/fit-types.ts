/**
 * Makes the result of a mask or a hash fit the types of its fields. A replacement that fits stays as it is, so that it equals
 * those of earlier copies. Any other gives way to the first substitute that fits.
 */

import { isUnavailableJson, ValueView } from '#broker/data'
import { type SchemaCodec, VARIABLE_DECIMAL_NAME } from '#broker/data/serde'
import type { PayloadPart } from '../../decode/index.ts'
import { Hasher, Pseudonyms } from '../../mask/index.ts'
import { readSchemaValues } from '../exact/mask-json.ts'
import type { ConnectField } from './connect-field.ts'
import type { Draft } from './draft.ts'
import { JsonEdit } from './edit-json.ts'
import { findField } from './find-field.ts'
import { describeNarrowHash } from './rule-warnings.ts'

/** Each is another try for a range or a pattern of a JSON Schema. */
const MAX_VARIANTS = 8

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
  /** True if equal values must get equal replacements. */
  readonly isHash?: boolean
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
    isHash: true,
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

interface Fitting {
  readonly codec: SchemaCodec | null
  readonly substitutes: Substitutes
  /** Gets the names of the types whose changed values Loupe cannot check. */
  readonly unknownTypes: Set<string>
}

/** `source` and `after` are JSON with the same structure. Returns `after` if it fits, or if nothing does. */
export function fitTypes(
  { source, after: changed }: { readonly source: ValueView; readonly after: string },
  {
    draft,
    part,
    substitutes,
  }: { readonly draft: Draft; readonly part: PayloadPart; readonly substitutes: Substitutes },
): string {
  const before = source.document
  if (before === changed) return changed
  const fitting = { codec: draft.codecOf(part), substitutes, unknownTypes: draft.unknownTypes }
  const unfitted = ValueView.open(changed)
  const fitted = new JsonEdit(unfitted)
  const warnOfSubstitute = (value: ValueView) => {
    const field = substitutes.isHash ? findField(value, fitting.codec) : null
    if (substitutes.isHash && canBeId(value, field, fitting.codec))
      draft.warnings.add(
        describeNarrowHash(value, part, field?.decimal ? 'decimal' : field?.type || value.type),
      )
  }
  for (const change of listChanges(source, unfitted, fitting.codec)) {
    const json = fitValue(change.source, change.result, fitting)
    if (json !== change.result.source) warnOfSubstitute(change.source)
    fitted.replace(change.result, json)
  }
  const after = fitted.text
  if (!draft.isEncodedJson(part) || draft.accepts(part, after) || !draft.accepts(part, before)) return after
  const result = ValueView.open(after)
  const edit = new JsonEdit(result)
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
    warnOfSubstitute(first.source)
    const field = findField(first.source, fitting.codec)
    for (const json of listEncodedSubstitutes(first.source, fitting))
      if (field?.allows(ValueView.open(json)) !== false && accepts([[first.source, json]]))
        return edit.replace(first.result, json)
  }
  repair(listChanges(source, result, fitting.codec))
  return edit.text
}

/** True for a marker that tells a sink to keep the stored value. It is no data, so no rule changes it. */
export function isMarker(value: ValueView, codec: SchemaCodec | null): boolean {
  return isUnavailableJson(value.source) || findField(value, codec)?.isOwnMarker(value) === true
}

/** Returns the JSON that replaces `source`: that of `result` if its logical type allows it. */
export function fitValue(
  source: ValueView,
  result: ValueView,
  { codec, substitutes, unknownTypes }: Fitting,
): string {
  if (isMarker(source, codec)) return source.source
  const field = findField(source, codec)
  const parentField = source.parent && findField(source.parent, codec)
  for (const each of [field, parentField]) if (each?.isKnown === false) unknownTypes.add(each.name)
  // A scale of a thousand million would give a number with as many digits. It says nothing about the value.
  if (/^(?:scale|precision)$/.test(source.name) && parentField?.name === VARIABLE_DECIMAL_NAME)
    return result.source === '0' ? '0' : source.source
  if (field === null) return result.source
  for (const json of listConnectSubstitutes({ source, result }, field, substitutes)) {
    const value = ValueView.open(json)
    if (field.allows(value) && !field.isBeyondCalendar(value)) return json
  }
  return result.source
}

/** The sentence for a plan and for a result. */
export function describeUnknownTypes(names: ReadonlySet<string>): string[] {
  if (names.size === 0) return []
  return [
    `Loupe does not know which values are valid for ${[...names].sort().join(', ')}, so a reader can refuse a changed one.`,
  ]
}

/** A time, a symbol or binary data has the same type wherever it occurs, but an id can be a narrow integer, a decimal or a text. */
function canBeId(value: ValueView, field: ConnectField | null, codec: SchemaCodec | null): boolean {
  if (isMarker(value, codec) || value.type === 'boolean') return false
  const { parent } = value
  if (parent !== null && findField(parent, codec)?.name === VARIABLE_DECIMAL_NAME)
    return (
      value.name === 'value' && (parent.children.find(({ name }) => name === 'scale')?.text ?? '0') === '0'
    )
  if (field?.decimal) return field.decimal.scale === 0
  if (field !== null && (field.name !== '' || field.type === 'bytes')) return false
  return value.type === 'number' ? /^-?\d+$/.test(value.text) : /^\w*\d$/.test(value.text)
}

function listChanges(source: ValueView, result: ValueView, codec: SchemaCodec | null): Change[] {
  if (source.type === result.type && source.text === result.text) return []
  if ((source.type !== 'object' && source.type !== 'array') || isMarker(source, codec))
    return [{ source, result }]
  return source.children.flatMap((child, index) => listChanges(child, result.children[index] ?? child, codec))
}

function* listEncodedSubstitutes(source: ValueView, { codec, substitutes }: Fitting): Generator<string> {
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
    const digits = String(value < 0 ? -other - 1 : other)
    yield source.type === 'string' ? `"${digits}"` : digits
  }
  if (symbols.length > 0)
    yield JSON.stringify(
      symbols[substitutes.below(Math.max(0, symbols.indexOf(source.text)), symbols.length)],
    )
  // A column of JSON takes the replacement as a JSON string.
  if (source.type === 'string' && field.name.endsWith('.Json')) yield JSON.stringify(result.source)
  yield* listOtherValues(source, substitutes)
}
