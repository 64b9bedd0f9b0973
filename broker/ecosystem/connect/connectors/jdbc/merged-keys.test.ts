import { expect, it, onTestFinished } from 'vitest'
import { checkMergedKeys } from './merged-keys.ts'
import { openSqliteDatabase } from './sqlite-database.ts'

/** Runs an upsert of the keys into a table of SQLite, between the checks that the sink makes. */
async function upsert(definition: string, ids: readonly string[]): Promise<void> {
  const database = openSqliteDatabase(':memory:', 'write')
  onTestFinished(() => database.close())
  await database.run(`CREATE TABLE t (${definition})`)
  const columns = await database.describeTable(['t'])
  const rows = ids.map((id) => ({
    verb: 'upsert',
    table: { name: ['t'] },
    columns,
    keyCount: 1,
    values: [id],
  }))
  await checkMergedKeys(database, rows, { areWritten: false })
  for (const id of ids) await database.run('INSERT INTO t VALUES (?1) ON CONFLICT DO NOTHING', [id])
  await checkMergedKeys(database, rows, { areWritten: true })
}

const MANY_IDS = Array.from({ length: 250 }, (_, index) => `key${index}`)

it.each([
  ['id TEXT COLLATE NOCASE PRIMARY KEY', 'KEY1'],
  ['id TEXT COLLATE RTRIM PRIMARY KEY', 'key1 '],
  ['id TEXT, PRIMARY KEY (id COLLATE NOCASE)', 'KEY1'],
])('finds the merged key at the end of many in a table with %s', async (definition, id) => {
  await expect(upsert(definition, MANY_IDS)).resolves.toBeUndefined()
  await expect(upsert(definition, [...MANY_IDS, id])).rejects.toThrow('without COLLATE')
})

it('accepts similar keys in a table that compares them exactly', async () => {
  await expect(upsert('id TEXT PRIMARY KEY', ['a', 'A', 'a '])).resolves.toBeUndefined()
})
