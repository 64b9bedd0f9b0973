import { DuckDBInstance } from '@duckdb/node-api'
import { afterAll, expect, it } from 'vitest'
import { listSeeds } from '../../../testing/case-counts.ts'
import { World } from '../../../testing/simulation/world/world.ts'
import { generateCase, type QueryCase, TOPICS } from '../testing/query-cases.ts'
import { simulateQueries } from '../testing/simulate-queries.ts'

const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
const database = await instance.connect()
afterAll(() => instance.closeSync())

async function runBatch({ loads, batch }: QueryCase): Promise<string[]> {
  await database.run(
    `CREATE OR REPLACE TABLE input AS SELECT unnest(from_json($1, '[{"topic":"TEXT","id":"TEXT","g":"TEXT","v":"INT","ts":"BIGINT"}]'), recursive := true)`,
    [JSON.stringify(loads.flat())],
  )
  const topics = TOPICS.map((name) => `${name} AS (FROM input WHERE topic = '${name}')`)
  const result = await database.runAndReadAll(`WITH ${topics.join()} ${batch}`)
  return result
    .getRows()
    .map((row) => row.map((cell) => (cell === null ? '' : String(cell))).join())
    .sort()
}

it.each(listSeeds(6))('gives the result of DuckDB (seed %i)', async (seed) => {
  const world = new World(seed)
  const queryCase = generateCase(world.dice.fork())
  const expectedRows = await runBatch(queryCase)
  expect(await simulateQueries(world, queryCase, expectedRows), queryCase.statements.join(';\n')).toEqual(
    expectedRows,
  )
})
