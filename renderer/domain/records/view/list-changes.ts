/** Joins a record before and after a change into one list of fields, with those that differ first. */

import { findEnvelope, ValueView } from '#broker/data'
import { pathText } from '#logic/filter/condition'

/** A record as text. A null is a missing key, a tombstone, or a header without a value. */
export interface TextRecord {
  readonly topic?: string | undefined
  readonly time?: string | undefined
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly { readonly key: string; readonly value: string | null }[]
}

export interface FieldChange {
  readonly name: string
  /** A `moved` field has its old value under another name. */
  readonly change: 'changed' | 'added' | 'moved' | 'removed' | 'same'
  readonly oldName?: string
  /** A field has its JSON, so that `5` and `"5"` differ. Null if the record lacks the field. */
  readonly before: string | null
  readonly after: string | null
}

const ORDER: readonly FieldChange['change'][] = ['changed', 'added', 'moved', 'removed', 'same']
/** A deeper value is one field. */
const MAX_DEPTH = 32
/** A service cuts only longer texts. Such a text is no valid JSON, but its beginning still has fields. */
export const MIN_CUT_CHARACTERS = 20_000
/** Beyond this number of removed or added fields, none is looked for under another name. */
const MAX_MOVED_FIELDS = 1_000

interface Leaf {
  readonly name: string
  readonly lastName: string
  readonly text: string
}

/** Lists only the fields that differ. A field under another name counts as removed and added. */
export function listDifferences(before: TextRecord, after: TextRecord): FieldChange[] {
  return listChanges(before, after, 0).filter(({ change }) => change !== 'same')
}

export function listChanges(
  before: TextRecord,
  after: TextRecord,
  maxMovedFields = MAX_MOVED_FIELDS,
): FieldChange[] {
  const [oldLeaves, newLeaves] = [listLeaves(before), listLeaves(after)]
  const removed = new Set([...oldLeaves].flatMap(([id, leaf]) => (newLeaves.has(id) ? [] : leaf)))
  const added = [...newLeaves].flatMap(([id, leaf]) => (oldLeaves.has(id) ? [] : leaf))
  const origins = Math.max(removed.size, added.length) > maxMovedFields ? null : takeOrigins(added, removed)
  const changes = [...newLeaves].map(([id, leaf]): FieldChange => {
    const { name, text } = leaf
    const origin = origins?.get(leaf)
    if (origin !== undefined)
      return { name, change: 'moved', oldName: origin.name, before: text, after: text }
    const oldText = oldLeaves.get(id)?.text ?? null
    const change = oldText === null ? 'added' : oldText === text ? 'same' : 'changed'
    return { name, change, before: oldText, after: text }
  })
  for (const { name, text } of removed) changes.push({ name, change: 'removed', before: text, after: null })
  return changes.sort((left, right) => ORDER.indexOf(left.change) - ORDER.indexOf(right.change))
}

/** Finds the removed leaf that each added one comes from, and deletes it from `removed`. */
function takeOrigins(added: readonly Leaf[], removed: Set<Leaf>): Map<Leaf, Leaf> {
  const origins = new Map<Leaf, Leaf>()
  const isRelated = (leaf: Leaf, other: Leaf) =>
    other.lastName === leaf.lastName || leaf.lastName.replaceAll('_', '.') === other.name.replaceAll('_', '.')
  for (const needsName of [true, false])
    for (const leaf of added.filter((each) => !origins.has(each))) {
      const equals = [...removed].filter(({ text }) => text === leaf.text)
      // Without a related name, only a value that is no chance counts.
      const isTelling = equals.length === 1 && !/^(?:null|true|false|\d|""|\[\]|\{\})$/.test(leaf.text)
      // A change event has an unchanged value in `before` and in `after`, and transforms keep the later one.
      const origin = equals.findLast((other) => (needsName ? isRelated(leaf, other) : isTelling))
      if (origin === undefined) continue
      origins.set(leaf, origin)
      removed.delete(origin)
    }
  return origins
}

/** By an id that also tells the repetitions of a name apart. */
function listLeaves({ topic, time, key, value, headers }: TextRecord): Map<string, Leaf> {
  const leaves = new Map<string, Leaf>()
  const counts = new Map<string, number>()
  const add = (name: string, text: string, lastName = name) => {
    counts.set(name, (counts.get(name) ?? 0) + 1)
    leaves.set(`${counts.get(name)} ${name}`, { name, lastName, text })
  }
  const addPayload = (part: 'Key' | 'Value', text: string | null) => {
    if (text === null) return add(part, part === 'Key' ? '(no key)' : '(tombstone)')
    if (!hasFields(text)) return add(part, text || '(empty)')
    const isEnvelope = findEnvelope(text) !== null
    const visit = (view: ValueView, path: readonly string[]) => {
      const isSchema = isEnvelope && path.length === 1 && path[0] === 'schema'
      const children = isSchema || path.length === MAX_DEPTH ? [] : view.children
      for (const child of children) visit(child, [...path, child.name])
      if (children.length > 0) return
      const name = path.length === 0 ? part : `${part === 'Key' ? 'Key ' : ''}${pathText(path)}`
      add(name, view.type === 'string' ? respell(view.source) : view.source, path.at(-1))
    }
    visit(ValueView.open(text), [])
  }
  if (topic !== undefined) add('Topic', topic)
  addPayload('Key', key)
  addPayload('Value', value)
  for (const header of headers) add(`Header ${header.key}`, header.value ?? '(null)', header.key)
  if (time !== undefined) add('Timestamp', time)
  return leaves
}

/** Serializers escape different characters of the same text. */
function respell(source: string): string {
  try {
    return source.includes('\\') ? JSON.stringify(JSON.parse(source)) : source
  } catch {
    return source // the text is cut inside this string
  }
}

export function hasFields(text: string): boolean {
  if (!/^\s*[[{]/.test(text)) return false
  try {
    JSON.parse(text)
    return true
  } catch {
    return text.length >= MIN_CUT_CHARACTERS // any shorter text is shown as it is
  }
}
