/** Reads the stores of a running query or of a dry run. Scans are generators, which the caller runs in slices. */

import { MIB } from '../../../base/index.ts'
import type { PlainCaveat } from '../../../model/index.ts'
import { fromLatin1, readKey, type StorePartition, toId, windowOf } from '../../streams/index.ts'
import { type Key, rowOfKey } from '../plan/row-serdes.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, INTEGER, TIMESTAMP } from '../types/sql-type.ts'
import { parseInteger } from '../types/value-text.ts'
import type { QueryMap, StoreView } from './query-map.ts'
import { type Bounds, createFieldWriter, textOfKey } from './record-view.ts'

/** A scan that has seen this many keys or windows stops, and says so. */
export const MAX_SCANNED_ENTRIES = 200_000
const MAX_LISTED_WINDOWS = 20
const MAX_LISTED_ROWS = 200
const MAX_EXPORT_BYTES = 128 * MIB

/** The stores of a query, and the stream time that a dry run has set by hand. */
export interface QueryState {
  readonly map: QueryMap
  readonly storePartitions: readonly StorePartition[]
  readonly advancedToMs: number
}

/** Returns the first rows of a store, or the rows of one key, with the newest window first. @throws KsqlError */
export function* listStore(
  state: QueryState,
  { store, key }: { readonly store: string; readonly key: string | null },
) {
  const view = findStore(state, store)
  const rows = []
  let scannedCount = 0
  let isComplete = true
  for (const found of scanStore(state, view, key)) {
    for (const { partition, streamTimeMs, closesAtMs, window, ...row } of found
      .slice(-MAX_LISTED_ROWS)
      .reverse()) {
      const record = view.viewer.view(row)
      rows.push({
        partition,
        streamTimeMs,
        closesAtMs,
        record: { ...record, window: window ?? record.window },
      })
    }
    isComplete = rows.length < MAX_LISTED_ROWS && ++scannedCount < MAX_SCANNED_ENTRIES
    if (!isComplete) break
    yield
  }
  const cut: PlainCaveat = {
    code: 'limited',
    effect: 'incomplete',
    message: 'The store contains more rows than Loupe has read.',
  }
  return { rows: rows.slice(0, MAX_LISTED_ROWS), caveats: isComplete ? [] : [cut] }
}

/** Returns a store as a table: one entry with the columns, and then entries with rows of texts. @throws KsqlError */
export function* exportStore(state: QueryState, store: string) {
  const view = findStore(state, store)
  const { viewer } = view
  const extraNames = [
    '_timestamp',
    ...(viewer.shape.closeDelayMs === undefined ? [] : ['_window_start', '_window_end']),
  ]
  const extraColumns = [
    ...extraNames.map((name) => ({ name, type: TIMESTAMP })),
    { name: '_partition', type: INTEGER },
  ].map((column, index) => ({ ...column, index }))
  const groups = [viewer.keyColumns, viewer.valueColumns, extraColumns]
  const writers = groups.map((columns) => createFieldWriter(columns, Infinity))
  const entries: object[] = [
    { columns: groups.flat().map(({ name, type }) => ({ name, type: formatType(type) })) },
  ]
  let sizeBytes = 0
  for (const found of scanStore(state, view)) {
    const rows = found.map(({ key, value, timestampMs, window, partition }) => {
      const parts = [
        rowOfKey(key as Key),
        viewer.row(value),
        [timestampMs, ...(window ? [window.startMs, window.endMs] : []), partition],
      ] // a plan has only such keys
      return writers.flatMap((write, index) => write(parts[index] ?? null).map((field) => field.value))
    })
    for (const cell of rows.flat()) sizeBytes += 8 + (cell?.length ?? 0)
    if (sizeBytes > MAX_EXPORT_BYTES)
      throw new KsqlError(
        `The store is larger than ${MAX_EXPORT_BYTES / MIB} MiB as text. Query the topic of the result instead.`,
      )
    if (rows.length > 0) entries.push({ rows })
    yield
  }
  return entries
}

function streamTimeOf({ maxTimestampMs, clock }: StorePartition['store'], advancedToMs: number): number {
  return Math.max(Math.min(maxTimestampMs, clock.limitMs), advancedToMs)
}

function findStore({ map }: QueryState, name: string): StoreView {
  const store = map.stores.find((other) => other.name === name)
  if (store === undefined) throw new KsqlError(`The query has no store ${name}.`)
  return store
}

/** Yields the committed rows of a store, key by key. With `keyText`, a key that differs yields no rows. */
function* scanStore(state: QueryState, { name, viewer }: StoreView, keyText: string | null = null) {
  const { closeDelayMs } = viewer.shape
  const [column, secondColumn] = viewer.keyColumns
  const onlyKind = secondColumn === undefined ? column?.type.kind : undefined
  for (const { store, partition } of state.storePartitions) {
    if (store.spec.name !== name) continue
    const streamTimeMs = streamTimeOf(store, state.advancedToMs)
    let ids: Iterable<string | null> = store.index.ids()
    // Only the key of an aggregation is sure to have no window of its own.
    if (keyText !== null && name === 'aggregate') {
      if (onlyKind === 'STRING') ids = [toId(store.spec.key, [keyText])]
      if (onlyKind === 'INTEGER' || onlyKind === 'BIGINT')
        ids = [toId(store.spec.key, [parseInteger(keyText, onlyKind)])]
    }
    for (const id of ids) {
      const isWanted =
        id !== null && (keyText === null || textOfKey(viewer.key(fromLatin1(store.spec.key, id))) === keyText)
      const rows = isWanted ? readKey(store, id, { view: 'committed' }) : []
      yield rows.map(({ key, value, timestampMs, window }) => ({
        key,
        value,
        timestampMs,
        partition,
        streamTimeMs,
        window: closeDelayMs === undefined ? null : window,
        closesAtMs: window === null || closeDelayMs === undefined ? null : window.endMs + closeDelayMs,
      }))
    }
  }
}

/** Returns the oldest open windows, each with the stream time of the slowest task that has it. Null without a WINDOW clause. */
export function findOpenWindows({ map, storePartitions, advancedToMs }: QueryState) {
  const view = map.stores.find(({ viewer }) => viewer.shape.closeDelayMs !== undefined)
  const closeDelayMs = view?.viewer.shape.closeDelayMs
  if (closeDelayMs === undefined) return null
  const windows = new Map<
    string,
    Bounds & { closesAtMs: number; streamTimeMs: number; partition: number; keyCount: number }
  >()
  let remainingCount = MAX_SCANNED_ENTRIES / 10 // this scan is repeated while the page is open, and is not sliced
  for (const { store, partition } of storePartitions.filter(({ store }) => store.spec.name === view?.name)) {
    const streamTimeMs = streamTimeOf(store, advancedToMs)
    for (const entry of store.entries()) {
      if (remainingCount-- <= 0) break
      const bounds = windowOf(store, entry)
      if (bounds === null || bounds.endMs + closeDelayMs <= streamTimeMs) continue
      const id = `${bounds.startMs} ${bounds.endMs}`
      const known = windows.get(id)
      const slowest =
        known !== undefined && known.streamTimeMs <= streamTimeMs ? known : { streamTimeMs, partition }
      windows.set(id, {
        ...slowest,
        ...bounds,
        closesAtMs: bounds.endMs + closeDelayMs,
        keyCount: (known?.keyCount ?? 0) + 1,
      })
    }
  }
  return {
    oldest: [...windows.values()]
      .sort((left, right) => left.closesAtMs - right.closesAtMs)
      .slice(0, MAX_LISTED_WINDOWS),
    count: windows.size,
    isComplete: remainingCount >= 0,
  }
}
