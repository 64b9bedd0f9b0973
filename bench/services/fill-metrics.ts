/** Fills a database with a generated history of 300 metric series. */
import { silentLogger } from '#broker/base/logger'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { MetricStore } from '../../electron/services/metrics/metric-store.ts'
import { Database } from '../../electron/store/database.ts'

const SERIES_COUNT = 300
const DAY_SECONDS = 86_400

/**
 * Writes one sample per series at intervals of `stepSeconds`, for the last `dayCount` days. A third of the series have
 * random values. The others are constant, as in an idle cluster.
 */
export async function fillMetrics(
  dataDirectory: string,
  { dayCount, stepSeconds }: { readonly dayCount: number; readonly stepSeconds: number },
): Promise<void> {
  const database = new Database({ dataDirectory, logger: silentLogger })
  await database.run(`INSERT INTO metric_series SELECT range, '${LOCAL_CONNECTION_ID}',
    ['topic_records_in', 'topic_bytes_in', 'topic_bytes_out', 'topic_size'][range % 4 + 1], '', 'topic-' || range // 4
    FROM range(${SERIES_COUNT})`)
  const endSeconds = Math.floor(Date.now() / 1_000)
  for (
    let startSeconds = endSeconds - dayCount * DAY_SECONDS;
    startSeconds < endSeconds;
    startSeconds += DAY_SECONDS
  ) {
    await database.run(`INSERT INTO metric_samples
      SELECT ${startSeconds} + range // ${SERIES_COUNT} * ${stepSeconds}, ${stepSeconds}, range % ${SERIES_COUNT},
        if(range % 3 = 0, hash(range) % 100000000 / 1000, 1) FROM range(${(DAY_SECONDS / stepSeconds) * SERIES_COUNT})`)
    await new MetricStore(database).cleanUp((startSeconds + DAY_SECONDS - 3_600) * 1_000) // summarizes all samples except those of the last hour
  }
  await database.close()
}
