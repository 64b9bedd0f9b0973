/**
 * Stores metric samples in DuckDB: raw samples for 7 days, and one summary per 10 minutes for 90 days. Downsampling
 * runs in SQL, on DuckDB's threads. Times are seconds since 1970. The `seconds` column is the time since the previous
 * sample of the series, or 0 after a gap.
 *
 * New samples are in `metric_samples`. `cleanUp` summarizes them into `metric_summaries`, and moves the raw samples to
 * `metric_details`. Charts that span a day or more use the summaries, except for totals of gauges.
 */
import pLimit from 'p-limit'
import { AppError } from '#contract/errors'
import {
  METRICS_INTERVAL_MS,
  type MetricEvent,
  type MetricQuery,
  type MetricSeries,
} from '#contract/kafka/metrics'
import type { ConnectionId } from '#contract/values'
import type { TimeRange } from '#logic/health/lag-history'
import type { Database, SqlRow } from '../../store/database.ts'
import { getMetricDefinition, matchesQuery, type Sample, seriesKey } from './sample.ts'

const DAY_SECONDS = 86_400
const RAW_RETENTION_SECONDS = 7 * DAY_SECONDS
const SUMMARY_RETENTION_SECONDS = 90 * DAY_SECONDS
const SUMMARY_INTERVAL_SECONDS = 600
/** Maximum number of points per series. Keep it below 300, or the UI downsamples the series a second time. */
const MAX_POINTS = 290
const MAX_SERIES_PER_QUERY = 100
/** A total of more series uses the summaries in a long chart, because adding its raw samples is too slow. */
const MAX_EXACTLY_ADDED_SERIES = 30
const MAX_TABLE_ROWS = 50_000
export const MAX_EVENTS = 200

/**
 * Row limits for all connections together. At the `details` or `summaries` limit, the oldest rows are deleted. At the
 * `series` limit, new series are not stored.
 */
const ROW_LIMITS = { details: 40_000_000, summaries: 10_000_000, series: 100_000 }

export interface TimedSample extends Sample {
  readonly seconds: number
}

/** The time buckets of a chart. Bucket `index` starts at `fromSeconds + index * stepSeconds`. */
export interface TimeGrid {
  readonly fromSeconds: number
  readonly stepSeconds: number
  readonly count: number
}

interface StoredSeries extends Omit<Sample, 'value'> {
  readonly id: number
  readonly connection: string
}

/**
 * Divides a time range into buckets. The start is a multiple of the bucket width, so that bucket values stay the same
 * as the range moves forward. @throws AppError with code `invalid-input`.
 */
export function createTimeGrid({ fromMs, toMs }: TimeRange): TimeGrid {
  if (toMs <= fromMs || fromMs < 0)
    throw new AppError('invalid-input', 'The time range must end after it starts.')
  const unitMs = toMs - fromMs >= DAY_SECONDS * 1_000 ? SUMMARY_INTERVAL_SECONDS * 1_000 : METRICS_INTERVAL_MS
  const stepMs = Math.ceil((toMs - fromMs) / MAX_POINTS / unitMs) * unitMs
  const firstBucket = Math.floor(fromMs / stepMs)
  return {
    fromSeconds: (firstBucket * stepMs) / 1_000,
    stepSeconds: stepMs / 1_000,
    count: Math.floor(toMs / stepMs) - firstBucket + 1,
  }
}

export class MetricStore {
  readonly #database: Database
  readonly #limits: typeof ROW_LIMITS
  #seriesIndex: Promise<Map<string, StoredSeries>> | null = null
  #timeBounds: Promise<readonly SqlRow[]> | null = null
  #nextSeriesId = 0
  readonly #inTurn = pLimit(1)

  constructor(database: Database, limits = ROW_LIMITS) {
    this.#database = database
    this.#limits = limits
  }

  add(
    connection: ConnectionId,
    batch: {
      readonly timeMs: number
      readonly samples: readonly TimedSample[]
      readonly events: readonly Omit<MetricEvent, 'timeMs'>[]
    },
  ): Promise<void> {
    return this.#enqueueWrite(async () => {
      const seriesByKey = await this.#loadSeriesIndex()
      const keyOf = (sample: Omit<Sample, 'value'>) => `${connection}\n${seriesKey(sample)}`
      const newSeries = batch.samples
        .filter((sample) => !seriesByKey.has(keyOf(sample)))
        .slice(0, Math.max(0, this.#limits.series - seriesByKey.size))
        .map(({ metric, node, item }) => ({ id: this.#nextSeriesId++, connection, metric, node, item }))
      if (newSeries.length > 0)
        await this.#database.append(
          'metric_series',
          newSeries.map((series) => Object.values(series)),
        )
      for (const series of newSeries) seriesByKey.set(keyOf(series), series)
      const time = Math.floor(batch.timeMs / 1_000)
      const rows = batch.samples.flatMap((sample) => {
        const id = seriesByKey.get(keyOf(sample))?.id
        // Round to three decimals, so that DuckDB compresses the values better.
        return id === undefined
          ? []
          : [[time, sample.seconds, id, Math.round(sample.value * 1_000) / 1_000] as const]
      })
      if (rows.length > 0)
        await this.#database.append(
          'metric_samples',
          rows.sort((a, b) => a[2] - b[2]),
        )
      if (batch.events.length > 0)
        await this.#database.append(
          'metric_events',
          batch.events.map(({ tone, text }) => [time, connection, tone, text]),
        )
    })
  }

  async series(connection: ConnectionId, query: Omit<MetricQuery, 'by'>): Promise<StoredSeries[]> {
    return [...(await this.#loadSeriesIndex()).values()].filter(
      (series) => series.connection === connection && matchesQuery(query, series),
    )
  }

  async querySeries(
    connection: ConnectionId,
    query: MetricQuery,
    { fromSeconds, stepSeconds, count, signal }: TimeGrid & { readonly signal?: AbortSignal },
  ): Promise<Omit<MetricSeries, 'current'>> {
    const series = await this.series(connection, query)
    const ids = series.map(({ id }) => id)
    if (ids.length === 0) return { lines: [], lineCount: 0 }
    const { combine, unit } = getMetricDefinition(query.metric)
    const reduceSql = (low: string, high: string) => {
      if (unit.endsWith('/s')) return 'round(weighted_avg(value, greatest(seconds, 1)), 3)'
      return combine === 'min' ? `min(${low})` : `max(${high})`
    }
    // A sum adds only values of the same moment. Otherwise, what moves between two nodes would count twice.
    const names = new Set(series.map((each) => (query.by === 'none' ? '' : each[query.by])))
    const momentSql = combine === 'sum' && names.size < series.length ? 'moment,' : ''
    const combinedSql = `SELECT ${query.by === 'none' ? "''" : query.by} AS name, index, ${momentSql} min(since) AS since,
        max(seconds) AS seconds, ${combine}(value) AS value
      FROM buckets JOIN metric_series ON id = series GROUP BY ALL`
    const reducedSql = `SELECT name, index, min(since) AS since, ${reduceSql('value', 'value')} AS value
      FROM (${combinedSql}) GROUP BY ALL`
    // A summary does not say when its peak was, so the peak of a total needs the raw samples.
    const addsPeaks = momentSql !== '' && !unit.endsWith('/s')
    const pointsSql = await this.#pointsSubquery({
      fromSeconds,
      toSeconds: fromSeconds + count * stepSeconds,
      needsDetails:
        stepSeconds < SUMMARY_INTERVAL_SECONDS || (addsPeaks && ids.length <= MAX_EXACTLY_ADDED_SERIES),
    })
    const rows = await this.#database.scan(
      `WITH buckets AS (
         SELECT series, (time::BIGINT - ${fromSeconds}) // ${stepSeconds} AS index, min(time::BIGINT - seconds) AS since,
           ${momentSql} max(seconds) AS seconds, ${reduceSql('low', 'high')} AS value
         FROM ${pointsSql} WHERE series IN (${ids.join()}) GROUP BY ALL
       ), points AS MATERIALIZED (
         ${momentSql === '' ? combinedSql : reducedSql}
       ), shown AS (
         SELECT name, count(*) OVER () AS total,
           row_number() OVER (ORDER BY ${combine === 'min' ? 'min(value)' : 'max(value) DESC'}, name) AS rank
         FROM points GROUP BY name ORDER BY rank LIMIT ${MAX_SERIES_PER_QUERY}
       )
       SELECT name, index::DOUBLE AS index, since::DOUBLE AS since, value, total::DOUBLE AS total
       FROM points JOIN shown USING (name) ORDER BY rank, index`,
      [],
      signal,
    )
    const valuesByName = new Map<string, (number | null)[]>()
    for (const { name, index, since, value } of rows) {
      const values = valuesByName.get(String(name)) ?? Array.from({ length: count }, () => null)
      valuesByName.set(String(name), values)
      // A sample covers the time since the previous sample, so it fills all buckets between the two samples. Buckets
      // that stay empty appear as gaps in the chart.
      const firstBucket = Math.max(
        0,
        Math.min(Number(index), Math.floor((Number(since) - fromSeconds) / stepSeconds) + 1),
      )
      for (let bucket = firstBucket; bucket <= Number(index); bucket += 1) values[bucket] ??= Number(value)
    }
    return {
      lines: [...valuesByName].map(([name, values]) => ({ name, values })),
      lineCount: Number(rows[0]?.['total'] ?? 0),
    }
  }

  /**
   * Returns the samples of all series. If there are more than `MAX_TABLE_ROWS` samples, they are averaged over
   * intervals, and the returned `stepMs` is the length of an interval.
   */
  async samples(connection: ConnectionId, { fromMs, toMs }: TimeRange) {
    const pointsSql = await this.#pointsSubquery({
      fromSeconds: Math.floor(fromMs / 1_000),
      toSeconds: Math.ceil(toMs / 1_000) + 1,
      needsDetails: true,
    })
    const fromSql = `FROM ${pointsSql} JOIN metric_series ON id = series WHERE connection = $1`
    const [size] = await this.#database.scan(
      `SELECT count(*) AS count, count(DISTINCT id) AS series, count(DISTINCT time // 60) AS minutes ${fromSql}`,
      [connection],
    )
    const stepSeconds =
      Number(size?.['count']) <= MAX_TABLE_ROWS
        ? 1
        : 60 * Math.ceil((Number(size?.['series']) * Number(size?.['minutes'])) / MAX_TABLE_ROWS)
    const rows = await this.#database.scan(
      `SELECT time // ${stepSeconds} AS step, metric, node, item, avg(value) AS value ${fromSql} GROUP BY ALL ORDER BY ALL`,
      [connection],
    )
    return {
      stepMs: stepSeconds === 1 ? null : stepSeconds * 1_000,
      rows: rows.map(({ step, metric, node, item, value }): [number, string, string, string, number] => [
        Number(step) * stepSeconds * 1_000,
        String(metric),
        String(node),
        String(item),
        Number(value),
      ]),
    }
  }

  async events(connection: ConnectionId, { fromMs, toMs }: TimeRange): Promise<MetricEvent[]> {
    const rows = await this.#database.run(
      `SELECT time, tone, text FROM metric_events WHERE connection = $1 AND time BETWEEN ${fromMs / 1_000} AND ${toMs / 1_000}
       ORDER BY time DESC LIMIT ${MAX_EVENTS}`,
      [connection],
    )
    return rows.map(({ time, tone, text }) => ({
      timeMs: Number(time) * 1_000,
      tone: tone === 'bad' || tone === 'good' ? tone : 'neutral',
      text: String(text),
    }))
  }

  /** Summarizes new samples, and deletes old rows. */
  cleanUp(nowMs: number): Promise<void> {
    return this.#enqueueWrite(async () => {
      const run = (sql: string) => this.#database.run(sql)
      const nowSeconds = Math.floor(nowMs / 1_000)
      const completePeriodsSql = `FROM metric_samples WHERE time < ${Math.floor(nowSeconds / SUMMARY_INTERVAL_SECONDS) * SUMMARY_INTERVAL_SECONDS}`
      // After a crash between these statements, some rows exist twice. This does not change the charts.
      await run(`INSERT INTO metric_summaries
        SELECT max(time), max(time) - min(time::BIGINT - seconds), series, round(avg(value), 3), min(value), max(value)
        ${completePeriodsSql} GROUP BY series, time // ${SUMMARY_INTERVAL_SECONDS} ORDER BY 1, 3`)
      await run(`INSERT INTO metric_details ${completePeriodsSql}`)
      this.#timeBounds = null
      await run(`DELETE ${completePeriodsSql}`)
      const detailsCutoffSeconds = Math.max(
        Math.floor((nowSeconds - RAW_RETENTION_SECONDS) / SUMMARY_INTERVAL_SECONDS) *
          SUMMARY_INTERVAL_SECONDS,
        await this.#cutoffForRowLimit('details'),
      )
      await run(`DELETE FROM metric_details WHERE time < ${detailsCutoffSeconds}`)
      const summariesCutoffSeconds = Math.max(
        nowSeconds - SUMMARY_RETENTION_SECONDS,
        await this.#cutoffForRowLimit('summaries'),
      )
      for (const table of ['summaries', 'events'])
        await run(`DELETE FROM metric_${table} WHERE time < ${summariesCutoffSeconds}`)
      await run(
        `DELETE FROM metric_series WHERE id NOT IN (SELECT series FROM metric_samples UNION SELECT series FROM metric_summaries)`,
      )
      this.#seriesIndex = null
      this.#timeBounds = null
    })
  }

  /**
   * Returns a subquery for the range [fromSeconds, toSeconds). If `needsDetails` is false, the subquery reads summaries
   * instead of `metric_details`. It also reads summaries for periods whose raw samples were deleted.
   */
  async #pointsSubquery({
    fromSeconds,
    toSeconds,
    needsDetails,
  }: {
    readonly fromSeconds: number
    readonly toSeconds: number
    readonly needsDetails: boolean
  }): Promise<string> {
    this.#timeBounds ??= this.#database.run(
      'SELECT (SELECT min(time) FROM metric_details) AS first_detail, (SELECT max(time) FROM metric_summaries) AS last_summary',
    )
    const [bounds] = await this.#clearCachesOnError(this.#timeBounds)
    const detailsFromSeconds = needsDetails
      ? Math.min(toSeconds, Number(bounds?.['first_detail'] ?? toSeconds))
      : toSeconds
    const selectSamples = (table: string) =>
      `SELECT *, value AS low, value AS high, time AS moment FROM ${table} WHERE time >= ${fromSeconds} AND time < ${toSeconds}`
    // Query planning takes most of the time of a short query, so tables without rows in the range are omitted.
    const subqueries = [selectSamples('metric_samples')]
    if (fromSeconds <= Number(bounds?.['last_summary'] ?? -1)) {
      if (detailsFromSeconds < toSeconds) subqueries.push(selectSamples('metric_details'))
      if (fromSeconds < detailsFromSeconds)
        subqueries.push(
          `SELECT *, time // ${SUMMARY_INTERVAL_SECONDS} AS moment FROM metric_summaries WHERE time >= ${fromSeconds} AND time < ${detailsFromSeconds}`,
        )
    }
    return `(${subqueries.join(' UNION ALL ')})`
  }

  /** Returns the cut-off time that keeps a table within its row limit. */
  async #cutoffForRowLimit(table: 'details' | 'summaries'): Promise<number> {
    const [row] = await this.#database.scan(
      `SELECT max(period + 1)::DOUBLE AS start FROM (
         SELECT period, sum(count(*)) OVER (ORDER BY period DESC) AS total
         FROM (SELECT time // ${SUMMARY_INTERVAL_SECONDS} AS period FROM metric_${table}) GROUP BY period
       ) WHERE total > ${this.#limits[table]}`,
    )
    return Number(row?.['start'] ?? 0) * SUMMARY_INTERVAL_SECONDS
  }

  /**
   * Serializes writes, so that `cleanUp` cannot delete a new series before its first sample is written. The queue is
   * bounded, because each connection has at most one pending write.
   */
  #enqueueWrite(task: () => Promise<void>): Promise<void> {
    return this.#inTurn(() => this.#clearCachesOnError(task()))
  }

  #loadSeriesIndex(): Promise<Map<string, StoredSeries>> {
    this.#seriesIndex ??= this.#database.run('SELECT * FROM metric_series').then((rows) => {
      const seriesByKey = new Map<string, StoredSeries>()
      for (const { id, connection, metric, node, item } of rows) {
        const series = {
          id: Number(id),
          connection: String(connection),
          metric: String(metric),
          node: String(node),
          item: String(item),
        }
        seriesByKey.set(`${series.connection}\n${seriesKey(series)}`, series)
        this.#nextSeriesId = Math.max(this.#nextSeriesId, series.id + 1)
      }
      return seriesByKey
    })
    return this.#clearCachesOnError(this.#seriesIndex)
  }

  /** Clears the cached promises if a query fails. Otherwise, all later reads would get the cached rejection. */
  async #clearCachesOnError<T>(query: Promise<T>): Promise<T> {
    try {
      return await query
    } catch (error) {
      this.#seriesIndex = null
      this.#timeBounds = null
      throw error
    }
  }
}
