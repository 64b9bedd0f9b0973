/** Fills a database with generated samples of 300 metric series for a period in the past. */
import { silentLogger } from '#broker/base/logger'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { METRICS_SCHEMA, MetricStore } from '../electron/services/metrics/metric-store.ts'
import { Database } from '../electron/store/database.ts'

const SERIES_COUNT = 300
const DAY_S = 86_400

/**
 * Writes one sample every `stepS` seconds for the last `dayCount` days. A third of the series have random values. The
 * others are constant, as in an idle cluster.
 */
export async function fillMetrics(
  dataDirectory: string,
  { dayCount, stepS }: { readonly dayCount: number; readonly stepS: number },
): Promise<void> {
  const database = new Database({ dataDirectory, logger: silentLogger, schema: METRICS_SCHEMA })
  await database.run(`INSERT INTO metric_series SELECT range, '${LOCAL_CONNECTION_ID}',
    ['topic_records_in', 'topic_bytes_in', 'topic_bytes_out', 'topic_size'][range % 4 + 1], '', 'topic-' || range // 4
    FROM range(${SERIES_COUNT})`)
  const endS = Math.floor(Date.now() / 1_000)
  for (let startS = endS - dayCount * DAY_S; startS < endS; startS += DAY_S) {
    await database.run(`INSERT INTO metric_samples
      SELECT ${startS} + range // ${SERIES_COUNT} * ${stepS}, ${stepS}, range % ${SERIES_COUNT},
        if(range % 3 = 0, hash(range) % 100000000 / 1000, 1) FROM range(${(DAY_S / stepS) * SERIES_COUNT})`)
    await new MetricStore(database).cleanUp((startS + DAY_S - 3_600) * 1_000) // summarizes all samples except those of the last hour
  }
  await database.close()
}
