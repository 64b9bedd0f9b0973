/** The fields of a message that its schema lacks. A producer can be ahead of the registry. */

import protobuf from 'protobufjs'
import { PayloadError } from '../../payload-error.ts'

/** True if the message, or a message inside it, has such a field. */
export function hasUnknownFields(type: protobuf.Type, bytes: Uint8Array): boolean {
  return containsUnknowns(decodeWhole(type, bytes))
}

/**
 * Adds the unknown fields of `original` to the same messages in `edited`, as Google's libraries keep them.
 * @throws PayloadError if the edit of a list leaves open to which item they belong.
 */
export function keepUnknownFields(
  type: protobuf.Type,
  { edited, original }: Readonly<Record<'edited' | 'original', Uint8Array>>,
): Uint8Array {
  const from = decodeWhole(type, original)
  if (!containsUnknowns(from)) return edited
  const to = type.decode(edited)
  copyUnknowns(type, { from, to })
  return type.encode(to).finish()
}

/** Decodes a message with its unknown fields. */
export function decodeWhole(type: protobuf.Type, bytes: Uint8Array): object {
  const reader = protobuf.Reader.create(bytes)
  reader.discardUnknown = false
  return type.decode(reader)
}

/** protobufjs keeps the unknown fields of each message in `$unknowns`, and limits the depth of messages. */
export function containsUnknowns(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false
  return Reflect.get(value, '$unknowns') !== undefined || Object.values(value).some(containsUnknowns)
}

/** A message that the edit has removed takes its unknown fields with it. */
function copyUnknowns(type: protobuf.Type, { from, to }: Readonly<Record<'from' | 'to', unknown>>): void {
  if (typeof from !== 'object' || typeof to !== 'object' || from === null || to === null) return
  if (Object.hasOwn(from, '$unknowns')) Reflect.set(to, '$unknowns', Reflect.get(from, '$unknowns'))
  for (const field of type.fieldsArray) {
    const { resolvedType, name } = field
    const [before, after] = [Reflect.get(from, name), Reflect.get(to, name)]
    if (!(resolvedType instanceof protobuf.Type) || !containsUnknowns(before)) continue
    const pairs = field.repeated
      ? pairItems(resolvedType, { name, before, after })
      : field.map
        ? Object.keys(before).map((key) => ({ from: before[key], to: after[key] }))
        : [{ from: before, to: after }]
    for (const pair of pairs) copyUnknowns(resolvedType, pair)
  }
}

/** An unchanged item is found by its content. The changed items keep their order, if none was added or removed. */
function pairItems(
  type: protobuf.Type,
  {
    name,
    before,
    after,
  }: { readonly name: string } & Readonly<Record<'before' | 'after', readonly object[]>>,
) {
  const contentOf = (item: object) =>
    Buffer.from(type.encode(type.decode(type.encode(item).finish())).finish()).toString('latin1')
  const isInPlace = (item: object, index: number) => {
    const other = before.length === after.length ? after[index] : undefined
    return other !== undefined && contentOf(other) === contentOf(item)
  }
  const partners = new Map(
    before.flatMap((item, index) => (isInPlace(item, index) ? [[item, after[index]]] : [])),
  )
  const taken = new Set(partners.values())
  const candidates = Map.groupBy(
    after.filter((item) => !taken.has(item)),
    contentOf,
  )
  for (const item of before)
    if (!partners.has(item)) partners.set(item, candidates.get(contentOf(item))?.shift())
  const unpaired = new Set([...candidates.values()].flat())
  const changedBefore = before.filter((item) => partners.get(item) === undefined)
  const changedAfter = after.filter((item) => unpaired.has(item))
  if (
    changedAfter.length > 0 &&
    changedAfter.length !== changedBefore.length &&
    containsUnknowns(changedBefore)
  )
    throw new PayloadError(
      `The items of ${name} have fields that the schema lacks, and Loupe cannot tell to which of the edited items they belong. Do not change items and their number in the same edit.`,
    )
  for (const [index, item] of changedBefore.entries()) partners.set(item, changedAfter[index])
  return [...partners].map(([from, to]) => ({ from, to }))
}
