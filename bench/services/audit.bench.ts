/** Compares an audit of 1,000,000 records with loading both topics into SQL. Each round starts without snapshots. */

import { assert } from '#broker/base/assert'
import { startCluster } from '#broker/launch'
import { createAuditor } from '#logic/audit/create-auditor'
import { CALL_CONTEXT, openSqlFixture } from '../../electron/testing/sql-fixture.ts'
import { type Metric, median } from '../metric.ts'

const RECORD_COUNT = 1_000_000
const RECORDS_PER_BATCH = 10_000
const ROUNDS = 3

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, isolation: 'process' })
  const app = await openSqlFixture(cluster)
  try {
    for (const topic of ['orders', 'invoices']) {
      await app.createTopic(topic, 4)
      for (let first = 0; first < RECORD_COUNT; first += RECORDS_PER_BATCH)
        await app.produce(
          topic,
          Array.from({ length: RECORDS_PER_BATCH }, (_, index) => {
            const id = first + index
            const value = { orderId: id, customer: `c-${id % 1_000}`, total: id / 100, note: 'x'.repeat(120) }
            return { key: Buffer.from(value.customer), value: Buffer.from(JSON.stringify(value)) }
          }),
        )
    }
    await app.run('SELECT 1')
    const measureMs = async (task: () => Promise<unknown>) => {
      await app.services.sql.deleteSnapshots({}, CALL_CONTEXT)
      const startMs = performance.now()
      await task()
      return performance.now() - startMs
    }
    const auditor = createAuditor(app.services.audit, app.connectionId)
    const audit = async () => {
      const { counts } = await auditor.audit(
        { from: ['orders'], to: ['invoices'], match: 'orderId' },
        CALL_CONTEXT.signal,
      )
      assert(counts.once === RECORD_COUNT, 'every record came out once')
    }
    const rounds: { loadMs: number; auditMs: number }[] = []
    while (rounds.length < ROUNDS)
      rounds.push({
        loadMs: await measureMs(() =>
          app.run('SELECT (SELECT max(orderId) FROM orders), (SELECT max(orderId) FROM invoices)'),
        ),
        auditMs: await measureMs(audit),
      })
    return [
      { metric: 'loading both topics', unit: 'ms', value: median(rounds.map(({ loadMs }) => loadMs)) },
      { metric: 'the audit', unit: 'ms', value: median(rounds.map(({ auditMs }) => auditMs)) },
      {
        metric: 'the audit, relative time',
        unit: '×',
        value: median(rounds.map(({ loadMs, auditMs }) => auditMs / loadMs)),
        budget: 1.5,
      },
    ]
  } finally {
    await app.close()
    await cluster.stop()
  }
}
