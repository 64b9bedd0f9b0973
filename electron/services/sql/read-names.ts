/**
 * Lets a query over a large topic decode only the fields that it names. Decoding whole records and converting all their fields
 * to columns takes several times as long as fetching them.
 *
 * The columns and their types come from a sample of whole records, and the records that are read can still widen them. A field
 * that the statement does not name is NULL in the files, but nothing reads it.
 */
import { FieldSelection } from '#broker/serde/field-selection'
import type { TopicSource } from './engine-contract.ts'
import type { Snapshot, SnapshotStore } from './snapshot-store.ts'
import type { ReadNames } from './topic-content.ts'

/** Returns null if the statement needs whole records. A rule of masking can depend on any part of them. */
export function findReadNames({ requirements: { names }, address }: TopicSource): ReadNames | null {
  return names === undefined || names.whole.includes('_value') || address.masking !== undefined ? null : names
}

/** Also selects what `wrapped-columns.ts` needs to follow the names. */
export function selectNames({ whole, outer }: ReadNames): FieldSelection {
  const withCamelCase = (names: readonly string[]) =>
    names.flatMap((name) => [name, name.replaceAll('_', '')])
  return new FieldSelection({
    wholeNames: [...withCamelCase(whole), 'op'],
    outerNames: [...withCamelCase(outer), 'payload', 'before', 'after'],
    needsSchema: [...whole, ...outer].includes('schema'),
  })
}

/** A snapshot with only some fields has a key of its own, so that no earlier version takes it for a whole one. */
export function toPartialKey({ key }: TopicSource): string {
  return `${key} partial`
}

/** Returns the whole snapshot of a topic, or else a partial one that has all that the statement names. */
export function findSnapshot(snapshots: SnapshotStore, source: TopicSource): Snapshot | null {
  const wholeSnapshot = snapshots.find(source.key)
  const needed = findReadNames(source)
  if (wholeSnapshot !== null || needed === null) return wholeSnapshot
  const snapshot = snapshots.find(toPartialKey(source))
  const { whole = [], outer = [] } = snapshot?.content.readNames ?? {}
  const hasNames =
    needed.whole.every((name) => whole.includes(name)) &&
    needed.outer.every((name) => whole.includes(name) || outer.includes(name))
  return hasNames ? snapshot : null
}
