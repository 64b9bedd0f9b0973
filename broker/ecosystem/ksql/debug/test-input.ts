/** Selects and decodes the records of a dry run that go into a test. */
import type { InputRecord } from '../../streams/index.ts'
import { createCellWriter } from '../formats/cell-writer.ts'
import { columnsOf, type DataSource } from '../plan/data-source.ts'
import { createSourceSerde } from '../plan/row-serdes.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlField, SqlType, SqlValue } from '../types/sql-type.ts'
import type { DryRun } from './dry-run.ts'
import { type Field, textOfKey } from './record-view.ts'

/** A longer script is too long to read, and to check while the user waits. */
const MAX_TEST_RECORDS = 2_000

/** A row to insert, or a move of stream time. */
export type TestItem =
  | {
      readonly source: DataSource
      readonly cells: readonly (SqlField & { readonly value: SqlValue })[]
      readonly timestampMs: number
    }
  | { readonly source: null; readonly timestampMs: number }

/** Which items to take. `related` are those that share a key with the item `index`, directly or through one other item. */
export interface TestScope {
  readonly index: number
  readonly scope: 'related' | 'all'
}

/** Returns the items, and how many records INSERT cannot express. @throws KsqlError */
export async function selectTestInput(run: DryRun, { index, scope }: TestScope) {
  const { engine, replay } = run.plan
  const { outcomes } = run.summary
  const keysOf = (position: number) =>
    [outcomes[position]?.key ?? [], ...(outcomes[position]?.laterKeys ?? [])]
      .filter((key) => key.some(({ value }) => value !== null))
      .map(textOfKey)
  const earlier = run.input.items.slice(0, index + 1).map((item, position) => ({ ...item, position }))
  const lastRecord = earlier.findLast(({ record }) => record !== null)
  let chosen = earlier
  let keys = new Set(keysOf(lastRecord?.position ?? -1))
  for (let round = 0; round < 2 && scope === 'related'; round += 1) {
    const wanted = keys
    chosen = earlier.filter(
      (item) =>
        item === lastRecord || item.record === null || keysOf(item.position).some((key) => wanted.has(key)),
    )
    keys = new Set(chosen.flatMap(({ position }) => keysOf(position)))
  }
  if (scope === 'all') keys = new Set(earlier.flatMap(({ position }) => keysOf(position)))
  if (chosen.length > MAX_TEST_RECORDS)
    throw new KsqlError(
      `The test would have ${chosen.length} records, and can have ${MAX_TEST_RECORDS}. Go to an earlier record, or start the dry run later.`,
    )
  const { registry } = engine.planContext({})
  const readers = replay.plan.outline.sources.map(({ source }) => {
    if (source.window !== null)
      throw new KsqlError(`A test cannot insert into ${source.name}, because its keys contain a window.`)
    return {
      source,
      key: createSourceSerde(source, 'key', { registry }),
      value: createSourceSerde(source, 'value', { registry }),
    }
  })
  const decode = async (record: InputRecord): Promise<TestItem | null> => {
    const reader = readers.find(({ source }) => source.topic === record.topic)
    if (reader === undefined || record.value === null) return null
    const cellsOf = async (part: 'key' | 'value') => {
      const bytes = record[part]
      if (bytes !== null) await reader[part].prepare?.([bytes])
      const row = bytes && reader[part].deserialize(bytes)
      return columnsOf(reader.source, part).map(({ name, type }, column) => ({
        name,
        type,
        value: row?.[column] ?? null,
      }))
    }
    // The run has reported a record that does not decode.
    return Promise.all([cellsOf('key'), cellsOf('value')]).then(
      (parts) => ({
        source: reader.source,
        cells: parts.flat(),
        timestampMs: Math.max(0, record.timestampMs),
      }),
      () => null,
    )
  }
  const items: (TestItem | null)[] = []
  for (const record of run.input.tableRecords) {
    const item = await decode(record)
    if (
      item?.source &&
      keys.has(textOfKey(listFields(item.cells.slice(0, columnsOf(item.source, 'key').length))))
    )
      items.push(item)
  }
  for (const { record, timeMs, position } of chosen) {
    // Records of other keys have moved stream time, and the test may lack them.
    const lateAtMs = outcomes[position]?.lateAtMs ?? -1
    if (scope === 'related' && lateAtMs >= 0) items.push({ source: null, timestampMs: lateAtMs })
    items.push(record === null ? { source: null, timestampMs: timeMs } : await decode(record))
  }
  return {
    items: items.filter((item) => item !== null),
    skippedCount: items.filter((item) => item === null).length,
  }
}

/** Returns the simple values in cells. A nested value is named by its path. */
export function listFields(cells: readonly (SqlField & { readonly value: SqlValue })[]): Field[] {
  const fields: Field[] = []
  for (const cell of cells) mapLeaves(cell, (field, value) => (fields.push(field), value))
  return fields
}

/** Returns a function that replaces the hidden values of a cell. Equal values get equal replacements, so that keys still join. */
export function createHider(hiddenFields: readonly Field[]) {
  const hiddenIds = new Set(hiddenFields.map(({ name, value }) => JSON.stringify([name, value])))
  const numbers = new Map(
    [...new Set(hiddenFields.map(({ value }) => value))].map((value, index) => [value, index + 1]),
  )
  return (cell: SqlField & { readonly value: SqlValue }): SqlValue =>
    mapLeaves(cell, ({ name, value: text }, value, { kind }) => {
      const number = numbers.get(text) ?? null
      if (kind === 'STRING') return number === null ? value : `hidden-${number}`
      if (!hiddenIds.has(JSON.stringify([name, text]))) return value
      return kind === 'INTEGER' || kind === 'BIGINT' || kind === 'DOUBLE' ? number : null
    })
}

function mapLeaves(
  { name, type, value }: SqlField & { readonly value: SqlValue },
  replace: (field: Field, value: SqlValue, type: SqlType) => SqlValue,
): SqlValue {
  const visit = (path: string, partType: SqlType, part: SqlValue) =>
    mapLeaves({ name: path, type: partType, value: part }, replace)
  if (value === null) return null
  if (type.kind === 'ARRAY' && Array.isArray(value)) return value.map((item) => visit(name, type.item, item))
  if (type.kind === 'STRUCT' && Array.isArray(value))
    return type.fields.map((field, index) => visit(`${name}.${field.name}`, field.type, value[index] ?? null))
  if (type.kind === 'MAP' && value instanceof Map)
    return new Map(
      [...value].map(([key, item]) => [
        visit(name, type.key, key),
        visit(`${name}.${key}`, type.value, item),
      ]),
    )
  return replace({ name, value: createCellWriter(type)(value) }, value, type)
}
