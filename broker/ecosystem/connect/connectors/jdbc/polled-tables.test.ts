import { expect, it } from 'vitest'
import { noteMissingTables, noteTable } from './polled-tables.ts'
import { openSqliteDatabase } from './sqlite-database.ts'

it('warns once of a swapped or missing table, unless the poll reads all its rows', async ({
  onTestFinished,
}) => {
  const database = openSqliteDatabase(':memory:', 'write')
  onTestFinished(() => database.close())
  const entries = new Map<string, string>()
  const set = (key: string, value: string | null) => void entries.set(key, String(value))
  const poll = async (statements: readonly string[], { hasOffset = true, isIncluded = true } = {}) => {
    const warnings: string[] = []
    const warn = (text: string) => void warnings.push(text)
    const context = { notes: { entries, set, withdrawWarnings: () => {} }, warn }
    for (const sql of statements) await database.run(sql)
    noteMissingTables(context, await database.listTables(false), () => isIncluded)
    const state = await database.readTableState(['t'])
    if (state !== null) noteTable(context, ['t'], { ...state, hasOffset })
    return warnings.join()
  }
  const swap = ['CREATE TABLE staging (id int)', 'DROP TABLE t', 'ALTER TABLE staging RENAME TO t']
  expect(await poll(['CREATE TABLE t (id int)'])).toBe('')
  expect(await poll(swap)).toContain('t was replaced')
  expect(await poll(['INSERT INTO t VALUES (1)', 'ALTER TABLE t ADD a int'])).toBe('')
  expect(await poll(swap, { hasOffset: false })).toBe('')
  expect(await poll(['DROP TABLE t'], { isIncluded: false })).toBe('')
  expect(await poll([])).toContain('t is no longer read')
  expect(await poll([])).toBe('')
})
