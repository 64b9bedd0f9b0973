import { expect, it } from 'vitest'
import { KnownTables } from './known-tables.ts'
import type { TableFacts } from './table-facts.ts'

const PATH = ['shop', 'orders'] as const

/** Each call of `open` is a run of the same connector. */
function createConnector() {
  const entries = new Map<string, string>()
  const warnings: string[] = []
  const set = (key: string, value: string | null) => {
    if (value === null) entries.delete(key)
    else entries.set(key, value)
  }
  const open = () =>
    new KnownTables(
      { entries, set, withdrawWarnings: () => {} },
      { warn: (text) => warnings.push(text), onMissingRows: () => {}, isCaptured: () => true },
    )
  return { open, warnings }
}

it.each<[string, (tables: KnownTables) => void]>([
  ['the log', (tables) => tables.noteRemoved('shop.orders')],
  ['a listing', (tables) => tables.compare([])],
  ['its successor', (tables) => tables.compare([{ path: PATH, oid: 8, isPublished: true, columns: [] }])],
])('warns of a table that had events and was gone before its first listing, as %s shows', (_, notice) => {
  const { open, warnings } = createConnector()
  expect(open().noteEvents(PATH, 7)).toBe(true)
  notice(open())
  expect(warnings[0]).toContain('shop.orders was dropped, renamed or replaced')
})

it.each([false, true])(
  'judges such a table at its first listing (streamed from its start: %s)',
  (isStreamedFromStart) => {
    const { open, warnings } = createConnector()
    const tables = open()
    tables.noteEvents(PATH, 7)
    tables.compare([{ path: PATH, oid: 7, isPublished: true, columns: [], isStreamedFromStart }])
    expect(warnings).toEqual(isStreamedFromStart ? [] : [expect.stringContaining('is new to the connector')])
  },
)

it.each<[string, Partial<TableFacts>, string | null]>([
  ['is unchanged', {}, null],
  ['has another key', { key: '2' }, 'A copy of shop.orders can have rows'],
  ['was replaced', { oid: 8 }, 'shop.orders was dropped, renamed or replaced'],
])('names the rows that a snapshot of all tables leaves in a copy, if a table %s', (_, change, warning) => {
  const { open, warnings } = createConnector()
  const table = { path: PATH, oid: 7, isPublished: true, columns: [], key: '1' }
  open().reset([table])
  open().warnOfKeptRows([{ ...table, ...change }])
  expect(warnings).toEqual(warning === null ? [] : [expect.stringContaining(warning)])
})
