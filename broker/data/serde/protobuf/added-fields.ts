/**
 * Gives the JSON of an older message the fields that a later version of its `.proto` file has added or renamed. Protobuf identifies
 * a field by its number, so a new name has the stored value, and only a new number has a default.
 */
import protobuf from 'protobufjs'
import { fieldsOf, isObject } from '../../../base/index.ts'
import type { FieldSelection } from '../field-selection.ts'
import { stringifyExactly } from '../json-text/exact-json.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { fillMessageDefaults, isWellKnown } from './fill-message-defaults.ts'
import { allMessages } from './message-indexes.ts'
import { parseProtoFile } from './parse-protobuf.ts'
import { protobufFieldNames } from './protobuf-names.ts'

type Decode = (bytes: Buffer) => string

/** What a message lacks, by the names in JSON. */
interface Additions {
  /** `isDeclared` marks proto2's `[default = …]`, whose field is not set. */
  readonly defaults: { readonly name: string; readonly value: unknown; readonly isDeclared: boolean }[]
  readonly renames: { readonly name: string; readonly storedName: string }[]
  readonly children: { readonly name: string; readonly isMap: boolean; readonly additions: Additions }[]
}

/** A copy of `base` that also knows its later entries. A codec learns the names inside an `Any` from the payloads. */
class AddedNames extends Map<string, readonly string[]> {
  readonly #base: ReadonlyMap<string, readonly string[]>

  constructor(base: ReadonlyMap<string, readonly string[]>) {
    super(base)
    this.#base = base
  }

  override get(name: string): readonly string[] | undefined {
    const [own, learned] = [super.get(name), this.#base.get(name)]
    return own && learned?.some((each) => !own.includes(each)) ? [...own, ...learned] : (own ?? learned)
  }
}

/** Returns a codec whose texts for conditions have the added fields, or null if `latest` adds nothing. */
export function addLatestMessageFields(
  codec: SchemaCodec,
  { writer, latest }: Readonly<Record<'writer' | 'latest', SchemaText>>,
): SchemaCodec | null {
  const latestMessages = listMessages(latest)
  const compared = new Map<protobuf.Type, Additions>()
  const byMessage = new Map(
    listMessages(writer).flatMap((old) => {
      const version = latestMessages.find(({ fullName }) => fullName === old.fullName)
      return version === undefined ? [] : [[old.fullName.slice(1), compare(old, version, compared)] as const]
    }),
  )
  const defaults = [...compared.values()].flatMap((each) => each.defaults)
  const renames = [...compared.values()].flatMap((each) => each.renames)
  if (defaults.length + renames.length === 0) return null
  const names = new AddedNames(codec.fieldNames?.() ?? new Map())
  const addNames = (name: string, others: readonly string[]) =>
    names.set(name, [...new Set([...(names.get(name) ?? []), ...others])])
  for (const [name, others] of protobufFieldNames(latestMessages)) addNames(name, others)
  // A rule that hides the stored name must also hide the copy.
  const hiddenNames = new AddedNames(names)
  for (const { name, storedName } of renames)
    hiddenNames.set(name, [...(hiddenNames.get(name) ?? []), storedName, ...(names.get(storedName) ?? [])])
  const complete =
    (decode: Decode, hasDeclared: boolean): Decode =>
    (bytes) => {
      const text = decode(bytes)
      const additions = byMessage.get(codec.messageNameOf?.(bytes) ?? '')
      if (additions === undefined) return text
      const json: unknown = JSON.parse(text) // exact, because ProtoJSON has 64-bit integers as strings
      fill(json, additions, hasDeclared)
      return stringifyExactly(json, true)
    }
  const decodeStored: Decode = (bytes) => codec.decode(bytes)
  const decodeWhole = (hasDeclared: boolean) =>
    complete((hasDeclared && codec.decodeWithDefaults) || decodeStored, hasDeclared)
  const listUses = (selection: FieldSelection, name: string) =>
    [name, ...(names.get(name) ?? [])].flatMap((each) => selection.useOf(each) ?? [])
  return {
    ...codec,
    decodeWithDefaults: decodeWhole(true),
    decodeWithAddedFields: decodeWhole(false),
    fieldNames: () => names,
    declaredNames: () => ({ ...codec.declaredNames?.(), otherNames: hiddenNames }),
    compileSelection: (selection, hasDeclared) => {
      const isSelected = ({ name }: { readonly name: string }) => listUses(selection, name).length > 0
      const select = codec.compileSelection?.(selection, hasDeclared)
      if (select === undefined || renames.some(isSelected)) return decodeWhole(hasDeclared)
      const hasWholeMessage = [...compared.values()].some(({ children }) =>
        children.some(({ name }) => listUses(selection, name).some(({ isWhole }) => isWhole)),
      )
      return hasWholeMessage || defaults.some(isSelected) ? complete(select, hasDeclared) : select
    },
    describeGeneratedText: () => {
      const generated = codec.describeGeneratedText?.() ?? null
      const added = [...names.keys(), ...defaults.map(({ value }) => JSON.stringify(value))]
      return generated && { ...generated, names: [...generated.names, ...added] }
    },
  }
}

/** True if the two files have a message in common. */
export function hasSameMessage(writer: SchemaText, latest: SchemaText): boolean {
  const names = listMessages(latest).map(({ fullName }) => fullName)
  return listMessages(writer).some(({ fullName }) => names.includes(fullName))
}

function listMessages({ text, references }: SchemaText): readonly protobuf.Type[] {
  return allMessages(parseProtoFile(text, references).types)
}

/** `compared` ends the walk through recursive messages. */
function compare(
  old: protobuf.Type,
  latest: protobuf.Type,
  compared: Map<protobuf.Type, Additions>,
): Additions {
  const known = compared.get(old)
  if (known !== undefined) return known
  const additions: Additions = { defaults: [], renames: [], children: [] }
  compared.set(old, additions)
  const [implicit, all] = [
    fieldsOf(fillMessageDefaults(latest, {})),
    fieldsOf(fillMessageDefaults(latest, {}, true)),
  ]
  for (const { id, jsonName: name, type, map, repeated, resolvedType } of latest.fieldsArray) {
    const stored = old.fieldsById[id]
    const storedType = stored?.resolvedType
    if (
      stored &&
      storedType instanceof protobuf.Type &&
      resolvedType instanceof protobuf.Type &&
      !isWellKnown(storedType)
    )
      additions.children.push({
        name: stored.jsonName,
        isMap: stored.map,
        additions: compare(storedType, resolvedType, compared),
      })
    if (old.fieldsArray.some(({ jsonName }) => jsonName === name)) continue
    if (stored === undefined && Object.hasOwn(all, name))
      additions.defaults.push({ name, value: all[name], isDeclared: !Object.hasOwn(implicit, name) })
    else if (stored?.type === type && stored.map === map && stored.repeated === repeated)
      additions.renames.push({ name, storedName: stored.jsonName })
  }
  return additions
}

function fill(json: unknown, { defaults, renames, children }: Additions, hasDeclared: boolean): void {
  if (!isObject(json)) return
  const message: Record<string, unknown> = json
  for (const { name, isMap, additions } of children) {
    const value = message[name]
    for (const item of isMap ? Object.values(fieldsOf(value)) : [value].flat())
      fill(item, additions, hasDeclared)
  }
  for (const { name, storedName } of renames)
    if (Object.hasOwn(message, storedName)) message[name] = message[storedName]
  for (const { name, value, isDeclared } of defaults) if (hasDeclared || !isDeclared) message[name] = value
}
