/** Watches the steps that mask or drop fields, and warns if they leave one as it is. */

import { quoteForeign } from '../../../data/index.ts'
import { isArray, isMap, Struct, type Value } from '../../../data/serde/index.ts'
import { asEnvelope } from '../connectors/debezium/extract-new-record-state.ts'
import type { ConnectRecord, Hiding, Notes } from '../plugin.ts'

/** Limits the search for a field inside a record. */
const MAX_DEPTH = 8
const MAX_SEARCHED_ITEMS = 10
const NOTE_PREFIX = 'hidden-field-v1:'

interface Target extends Pick<Hiding, 'part' | 'isMask'> {
  readonly label: string
  readonly name: string
  /** `missed`: there were records, but none had the field. `reported`: the user knows that. */
  state: 'idle' | 'missed' | 'reported' | 'found' | 'misplaced'
}

/** The fields of one run. A field can be in only some of the topics, so the notes remember that it was found. */
export class HiddenFields {
  readonly #targets: Target[] = []
  readonly #warn: (text: string) => void
  readonly #notes: Notes | undefined

  constructor(warn: (text: string) => void, notes?: Notes) {
    this.#warn = warn
    this.#notes = notes
  }

  /** Returns the function for each record that reaches the step. `isApplied` is false if a predicate skips the step. */
  watch(label: string, { names, ...hiding }: Hiding): (record: ConnectRecord, isApplied: boolean) => void {
    const targets = names.map((name): Target => ({ ...hiding, label, name, state: 'idle' }))
    for (const target of targets) if (this.#notes?.entries.has(toNoteKey(target))) target.state = 'found'
    this.#targets.push(...targets)
    return (record, isApplied) => {
      if (record.value.value === null && hiding.part !== 'key' && hiding.part !== 'header') return
      for (const target of targets) {
        if (target.state === 'idle') target.state = 'missed'
        if (isApplied) this.#check(target, record)
      }
    }
  }

  /** Warns of the fields that no record has had so far. */
  flush(): void {
    for (const target of this.#targets.filter(({ state }) => state === 'missed')) {
      target.state = 'reported'
      this.#warn(describeMiss(target))
    }
  }

  #check(target: Target, record: ConnectRecord): void {
    const { part, name, label } = target
    const data = readPart(record, part)
    if (!hasField(data, name)) {
      const path = findPath(data, name.toLowerCase().split('.').at(-1) ?? '', MAX_DEPTH)
      // A change event has such names as `name` and `version` in its `source`.
      if (path === null || path.startsWith('source.')) return
      if (target.state === 'missed') target.state = 'misplaced'
      const advice = /^(before|after)\./.test(path)
        ? 'Put ExtractNewRecordState before it, or use column.exclude.list or column.mask.with.8.chars.'
        : 'It sees only the top level, and letter case matters.'
      // The keys of a map can be data.
      return this.#warn(
        `${capitalize(label)} has not hidden ${data instanceof Struct ? path : quoteForeign(path)} in ${record.topic}. ${advice}`,
      )
    }
    if (target.isMask && part === 'value' && hasField(record.key.value, name) && !this.#hidesInKey(name))
      this.#warn(
        `${capitalize(label)} masks ${name} in the values of ${record.topic}, but their keys have it too.`,
      )
    if (target.state === 'found') return
    target.state = 'found'
    this.#notes?.set(toNoteKey(target), '')
    this.#notes?.withdrawWarnings(describeMiss(target))
  }

  #hidesInKey(name: string): boolean {
    return this.#targets.some((target) => target.part === 'key' && target.name === name)
  }
}

const toNoteKey = ({ label, part, name }: Target) => NOTE_PREFIX + JSON.stringify([label, part, name])
const capitalize = (label: string) => label.replace(/^the /, 'The ')

function describeMiss({ label, part, name }: Target): string {
  return `${capitalize(label)} has not hidden ${name} so far, because no record that it applies to has such a ${part === 'header' ? part : `field in its ${part}`}.`
}

function readPart(record: ConnectRecord, part: Hiding['part']): Value {
  if (part === 'header') return new Map(record.headers.map(({ key }) => [key, null]))
  if (part !== 'row') return record[part].value
  const event = asEnvelope(record.value)
  return event === null ? record.value.value : (event.get('after') ?? event.get('before'))
}

function hasField(value: Value, name: string): boolean {
  if (value instanceof Struct) return value.schema.fields.some((field) => field.name === name)
  return isMap(value) && value.has(name)
}

/** Finds a field at any level, in any letter case. */
function findPath(value: Value, lowerName: string, depth: number): string | null {
  if (depth === 0) return null
  let entries: Iterable<readonly [Value, Value]> = []
  if (value instanceof Struct)
    entries = value.schema.fields.map(({ name }, index) => [name, value.values[index] ?? null])
  else if (isMap(value)) entries = value
  else if (isArray(value)) entries = value.slice(0, MAX_SEARCHED_ITEMS).map((item) => ['[]', item])
  for (const [key, item] of entries) {
    if (typeof key !== 'string') continue
    // Flatten joins the names of a path.
    if (`.${key.toLowerCase()}`.endsWith(`.${lowerName}`)) return key
    const rest = findPath(item, lowerName, depth - 1)
    if (rest !== null) return `${key}.${rest}`.replace('.[]', '[]')
  }
  return null
}
