/**
 * Lets a query over a large topic decode only the fields that it names. Decoding whole records and converting all their fields
 * to columns takes several times as long as fetching them.
 *
 * The columns and their types come from a sample of whole records, and the records that are read can still widen them. A field
 * that the statement does not name is NULL in the files, but nothing reads it.
 */
import type { FieldSelection, Shape } from '#broker/data/serde'
import { selectPaths } from '../../read/index.ts'
import type { TopicSource } from '../engine-contract.ts'
import type { Snapshot, SnapshotStore } from './snapshot-store.ts'
import type { ReadPaths } from './topic-content.ts'

/** Returns null if the statement needs whole records. A rule of masking can depend on any part of them. */
export function findReadPaths({ requirements: { fields, paths }, address }: TopicSource): ReadPaths | null {
  if (fields === null || paths === undefined || namesColumn(paths, '_value') || address.masking !== undefined)
    return null
  return selectFields(paths) === null ? null : paths
}

export function namesColumn(paths: ReadPaths, column: string): boolean {
  return paths.some((path) => path.includes(column))
}

/** Returns what a filter with these paths would decode, or null for all fields. A shape has Protobuf's `route_id` as `routeId`. */
export function selectFields(paths: ReadPaths): FieldSelection | null {
  const inCamelCase = paths.map((path) => path.map((name) => name.replaceAll('_', '') || name))
  return selectPaths([...paths, ...inCamelCase], { marksOmissions: false })
}

/**
 * Removes the selected fields from the shape of a sample, before all records are read. They then get the types that they have
 * in a small topic, with the fields of a struct in the same order.
 */
export function forgetSelected(shape: Shape, selection: FieldSelection | null): void {
  const keptFields = shape.fields.filter(
    ({ name }) => selection?.useOf(name)?.isWhole === false || selection?.useOf(name) === null,
  )
  shape.fields.splice(0, shape.fields.length, ...keptFields)
  for (const field of keptFields) if (selection?.useOf(field.name)) forgetSelected(field, selection)
}

/** A snapshot with only some fields has a key of its own. */
export function toPartialKey({ key }: TopicSource): string {
  return `${key} partial`
}

/** Returns the whole snapshot of a topic, or else a partial one that has all that the statement names. */
export function findSnapshot(snapshots: SnapshotStore, source: TopicSource): Snapshot | null {
  const wholeSnapshot = snapshots.find(source.key)
  const paths = findReadPaths(source)
  if (wholeSnapshot !== null || paths === null) return wholeSnapshot
  const snapshot = snapshots.find(toPartialKey(source))
  const [stored, needed] = [snapshot?.content.readPaths ?? [], paths].map(selectFields)
  return stored && needed && stored.contains(needed) ? snapshot : null
}
