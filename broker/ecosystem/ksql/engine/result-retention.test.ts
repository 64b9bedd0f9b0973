import { beforeEach, expect, it } from 'vitest'
import { DAY_MS } from '../../../base/units.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'

let cluster: MemoryCluster
let engine: KsqlEngine

async function run(sql: string) {
  const { statement, text } = parseStatement(sql)
  return isCatalogStatement(statement) ? engine.execute({ statement, text }) : expect.unreachable()
}

const declare = (name: string, properties = '') =>
  run(
    `CREATE STREAM ${name} (k STRING KEY, t BIGINT) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 1${properties})`,
  )
const keptDays = async (topic: string) => (await cluster.readRetentionMs(topic)) / DAY_MS

beforeEach(async () => {
  cluster = new MemoryCluster()
  engine = new KsqlEngine(cluster)
  await declare('daily', `, RETENTION_MS = ${DAY_MS}`)
  await declare('monthly', `, RETENTION_MS = ${30 * DAY_MS}`)
  await declare('endless', ', RETENTION_MS = -1')
  await declare('dated', ", TIMESTAMP = 't'")
  await run(
    "CREATE TABLE names (k STRING PRIMARY KEY, n STRING) WITH (KAFKA_TOPIC = 'names', VALUE_FORMAT = 'JSON', PARTITIONS = 1)",
  )
})

const COUNT = 'TABLE r AS SELECT k, COUNT(*) AS c FROM'

it.each([
  ['STREAM r AS SELECT * FROM daily', 7],
  ['STREAM r AS SELECT * FROM monthly', 30],
  ['STREAM r AS SELECT * FROM endless', Infinity],
  ['STREAM r AS SELECT * FROM dated', Infinity],
  ["STREAM r WITH (TIMESTAMP = 't') AS SELECT * FROM daily", Infinity],
  [`STREAM r WITH (RETENTION_MS = ${2 * DAY_MS}) AS SELECT * FROM dated`, 2],
  ['STREAM r AS SELECT * FROM daily d JOIN monthly m WITHIN 1 HOUR ON d.k = m.k', 30],
  ['STREAM r AS SELECT * FROM monthly m JOIN names n ON m.k = n.k', 30],
  [`${COUNT} monthly WINDOW TUMBLING (SIZE 1 DAY) GROUP BY k`, 30],
  [`${COUNT} monthly WINDOW TUMBLING (SIZE 10 DAYS, GRACE PERIOD 1 DAY) GROUP BY k EMIT FINAL`, 41],
  [`${COUNT} monthly WINDOW TUMBLING (SIZE 1 DAY, RETENTION 90 DAYS) GROUP BY k`, 90],
  [`${COUNT} daily WINDOW TUMBLING (SIZE 1 DAY, RETENTION 2 DAYS) GROUP BY k`, 2],
  [`${COUNT} monthly WINDOW TUMBLING (SIZE 1 DAY, RETENTION 2 DAYS) GROUP BY k`, 30],
  [`${COUNT} dated WINDOW TUMBLING (SIZE 1 DAY, RETENTION 2 DAYS) GROUP BY k`, Infinity],
])('keeps the results of %s for %d days', async (sql, days) => {
  await run(`CREATE ${sql}`)
  expect(await keptDays('R')).toBe(days)
})

it('follows the current retention of the input when it creates the topics again', async () => {
  const { queryId } = await run('CREATE STREAM r AS SELECT * FROM daily')
  await run('CREATE STREAM next AS SELECT * FROM r')
  await cluster.configureTopic('daily', { 'retention.ms': String(50 * DAY_MS) })
  await run(`REPROCESS ${queryId} DELETE TOPIC`)
  expect([await keptDays('R'), await keptDays('NEXT')]).toEqual([50, 50])
})

it('extends the retention for INSERT INTO, unless the user has chosen it or created the topic', async () => {
  await cluster.createTopic({ name: 'theirs', partitionCount: 1, replicationFactor: 1, configs: {} })
  await declare('theirs')
  await declare('merged')
  expect((await run('INSERT INTO merged SELECT * FROM monthly')).message).toContain('retention.ms of merged')
  await run('INSERT INTO merged SELECT * FROM daily')
  for (const name of ['theirs', 'daily']) await run(`INSERT INTO ${name} SELECT * FROM monthly`)
  expect(await Promise.all(['merged', 'theirs', 'daily'].map(keptDays))).toEqual([30, 7, 1])
})
