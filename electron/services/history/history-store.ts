/** Stores the samples of groups and topics in DuckDB. Times are stored as seconds since the epoch, to save space. */
import pLimit from 'p-limit'
import { describeError } from '#broker/base'
import { MAX_MEMBER_SPANS } from '#contract/kafka/history'
import type { ConnectionId } from '#contract/values'
import type { Database, SqlRow } from '../../store/database.ts'
import { isDiskFull } from '../../store/database-file.ts'
import type { SampledMember } from './group-reading.ts'
import type { LagSample } from './lag-forecast.ts'
import type { Sample, SeriesName } from './snapshot-samples.ts'

const HOUR_SECONDS = 3_600
const DAY_SECONDS = 24 * HOUR_SECONDS

/** Samples older than this are downsampled to one per minute. */
export const FULL_DETAIL_SECONDS = 7 * DAY_SECONDS

/** Samples older than this are deleted. */
const RETENTION_SECONDS = 90 * DAY_SECONDS

/**
 * If the history tables exceed this size, the oldest samples are deleted, one day at a time. Other tables in the file,
 * such as the metrics, have their own limits and do not count.
 */
const MAX_HISTORY_BYTES = 1_024 ** 3

/**
 * Cluster, topic and group totals are stored in a different table from the per-partition samples, because most queries
 * need only totals.
 */
const TOTALS_TABLE = 'history_totals'
const PARTITIONS_TABLE = 'history_partitions'

const HISTORY_TABLES = [TOTALS_TABLE, PARTITIONS_TABLE, 'history_series', 'history_members']

/**
 * An SQL condition that selects series. `parameter` is a placeholder such as `$2`, whose value is a comma-separated
 * list of series ids.
 */
const seriesIdFilter = (parameter: string) =>
  `series IN (SELECT TRY_CAST(unnest(string_split(${parameter}, ',')) AS INTEGER))`

/**
 * The aggregated samples of one time bucket: rates are averages, and `lag` is the last value. Null means that no
 * sample has a value.
 */
export interface Bucket {
  /** The position of the bucket in the requested range. */
  readonly index: number
  readonly lag: number | null
  readonly consumedPerSecond: number | null
  readonly producedPerSecond: number | null
  /** False if the bucket has only a first sample, which counts nothing. */
  readonly hasInterval: boolean
}

export interface BucketRange {
  readonly fromSeconds: number
  readonly toSeconds: number
  readonly bucketSeconds: number
}

/** A period in which the membership of a group did not change. */
export interface StoredMemberSpan {
  readonly sinceSeconds: number
  readonly untilSeconds: number
  readonly members: readonly SampledMember[]
}

interface SampledInterval {
  readonly timeMs: number
  /** The length of the interval that the record counts in `samples` cover. */
  readonly seconds: number
  readonly samples: readonly Sample[]
}

/** How long the oldest unread record has waited. `seconds` is null if the record is older than the samples. */
export interface LagAge {
  readonly seconds: number | null
  /** What the samples prove. The rest of `seconds` assumes a steady rate between two samples. */
  readonly minSeconds: number
  /** True if the group has advanced in these samples. The first one of a series has no count. */
  readonly hasMoved: boolean
}

export class HistoryStore {
  readonly #database: Database
  readonly #maxBytes: number
  /** The series ids, keyed by connection and series name. They are loaded on first use. */
  #seriesIds: Promise<Map<string, number>> | null = null
  readonly #inTurn = pLimit(1)
  #storageProblem: string | null = null

  constructor(database: Database, maxBytes = MAX_HISTORY_BYTES) {
    this.#database = database
    this.#maxBytes = maxBytes
  }

  /** The reason why the last sample was not stored, or null. */
  get storageProblem(): string | null {
    return this.#storageProblem
  }

  /**
   * Stores the samples of one interval. @throws AppError with code `unsupported` if the database is not available, or a
   * DuckDB error.
   */
  async add(connectionId: ConnectionId, interval: SampledInterval): Promise<void> {
    try {
      await this.addEarlier(connectionId, [interval])
      this.#storageProblem = null
    } catch (error) {
      this.#storageProblem = isDiskFull(error)
        ? 'The disk that holds the data directory is full.'
        : describeError(error)
      throw error
    }
  }

  /** Stores samples from any times. Throws like `add`. */
  async addEarlier(connectionId: ConnectionId, intervals: readonly SampledInterval[]): Promise<void> {
    const ids = await this.#registerSeries(
      connectionId,
      intervals.flatMap(({ samples }) => samples),
    )
    const toRows = (predicate: (sample: Sample) => boolean) =>
      intervals.flatMap(({ timeMs, seconds, samples }) =>
        samples
          .filter(predicate)
          .map((sample) => [
            Math.round(timeMs / 1_000),
            seconds,
            ids.get(seriesKey(connectionId, sample)) ?? -1,
            sample.lagRecords,
            sample.consumedCount,
            sample.producedCount,
          ]),
      )
    const isTotal = ({ partition }: Sample) => partition < 0
    await this.#database.append(TOTALS_TABLE, toRows(isTotal))
    await this.#database.append(
      PARTITIONS_TABLE,
      toRows((sample) => !isTotal(sample)),
    )
  }

  /** Returns the non-empty buckets of a series, oldest first. */
  async readBuckets(
    connectionId: ConnectionId,
    series: SeriesName,
    { fromSeconds, toSeconds, bucketSeconds }: BucketRange,
  ): Promise<Bucket[]> {
    const id = (await this.#loadSeriesIds()).get(seriesKey(connectionId, series))
    if (id === undefined) return []
    const rows = await this.#database.run(
      `SELECT ((time - $1::INTEGER) // $2::INTEGER)::DOUBLE AS bucket, arg_max(lag, time)::DOUBLE AS lag,
         sum(consumed) / nullif(sum(seconds) FILTER (consumed IS NOT NULL), 0) AS consumed,
         sum(produced) / nullif(sum(seconds) FILTER (produced IS NOT NULL), 0) AS produced, sum(seconds)::DOUBLE AS seconds
       FROM ${series.partition < 0 ? TOTALS_TABLE : PARTITIONS_TABLE}
       WHERE series = $3::INTEGER AND time >= $1::INTEGER AND time < $4::INTEGER GROUP BY 1 ORDER BY 1`,
      [fromSeconds, bucketSeconds, id, toSeconds],
    )
    return rows.map((row) => ({
      index: Number(row['bucket']),
      lag: readNumber(row, 'lag'),
      consumedPerSecond: readNumber(row, 'consumed'),
      producedPerSecond: readNumber(row, 'produced'),
      hasInterval: Number(row['seconds']) > 0,
    }))
  }

  /**
   * Estimates the age of the oldest unread record of each series. Adds up the produced records, from the latest sample
   * backwards, until the sum reaches `waitingCount`, which must be positive. A series without samples is omitted.
   */
  async estimateLagAges<Name extends SeriesName & { readonly waitingCount: number }>(
    connectionId: ConnectionId,
    { names, sinceSeconds }: { readonly names: readonly Name[]; readonly sinceSeconds: number },
  ): Promise<ReadonlyMap<Name, LagAge>> {
    const nameById = await this.#namesById(connectionId, names)
    if (nameById.size === 0) return new Map()
    // `written` is the number of records that were produced between the start of a sample's interval and the latest
    // sample.
    const rows = await this.#database.run(
      `SELECT series::DOUBLE AS series, (max(time) - min(time))::DOUBLE AS sampled,
         (count(*) FILTER (consumed > 0) > 0 OR count(*) FILTER (consumed IS NULL) > 1)::DOUBLE AS moved,
         (max(time) - max(time) FILTER (written >= waiting))::DOUBLE AS age,
         (arg_max(seconds * (waiting - written + produced) / produced, time) FILTER (written >= waiting AND produced > 0))::DOUBLE AS part
       FROM (SELECT series, time, seconds, consumed, produced, waiting, sum(produced) OVER (PARTITION BY series ORDER BY time DESC) AS written
         FROM ${PARTITIONS_TABLE}
         JOIN (SELECT unnest(string_split($2, ','))::INTEGER AS series, unnest(string_split($3, ','))::BIGINT AS waiting) USING (series)
         WHERE time >= $1::INTEGER)
       GROUP BY series`,
      [
        sinceSeconds,
        [...nameById.keys()].join(','),
        [...nameById.values()].map(({ waitingCount }) => waitingCount).join(','),
      ],
    )
    const ages = new Map<Name, LagAge>()
    for (const row of rows) {
      const name = nameById.get(Number(row['series']))
      const age = readNumber(row, 'age')
      if (name !== undefined)
        ages.set(name, {
          seconds: age === null ? null : age + (readNumber(row, 'part') ?? 0),
          minSeconds: age ?? readNumber(row, 'sampled') ?? 0,
          hasMoved: readNumber(row, 'moved') === 1,
        })
    }
    return ages
  }

  /** Returns the average records consumed and produced per second, from each series' own time on, if it has samples. */
  async rates<Name extends SeriesName & { readonly sinceSeconds: number }>(
    connectionId: ConnectionId,
    names: readonly Name[],
  ) {
    const nameById = await this.#namesById(connectionId, names)
    const times = [...nameById.values()].map(({ sinceSeconds }) => sinceSeconds)
    const rows =
      times.length === 0
        ? []
        : await this.#database.run(
            `SELECT series::DOUBLE AS series, (sum(seconds) FILTER (consumed IS NOT NULL))::DOUBLE AS counted,
               sum(consumed) / counted AS consumed, sum(produced) / sum(seconds) FILTER (produced IS NOT NULL) AS produced
             FROM ${TOTALS_TABLE}
             JOIN (SELECT unnest(string_split($2, ','))::INTEGER AS series, unnest(string_split($3, ','))::INTEGER AS since) USING (series)
             WHERE time >= $1::INTEGER AND time >= since AND seconds > 0 GROUP BY series`,
            [Math.min(...times), [...nameById.keys()].join(','), times.join(',')],
          )
    return new Map(
      rows.map((row) => [
        nameById.get(Number(row['series'])),
        {
          consumedPerSecond: readNumber(row, 'consumed'),
          /** The time that `consumedPerSecond` covers. */
          countedSeconds: readNumber(row, 'counted') ?? 0,
          producedPerSecond: readNumber(row, 'produced'),
        },
      ]),
    )
  }

  /** Returns a look-up of the records that each series has counted since `sinceSeconds`, and of its sampled time. */
  async readRecentCounts(connectionId: ConnectionId, sinceSeconds: number) {
    const ids = await this.#loadSeriesIds()
    const rows = await this.#database.run(
      `SELECT series::DOUBLE AS series, sum(consumed)::DOUBLE AS consumed, sum(produced)::DOUBLE AS produced,
         sum(seconds)::DOUBLE AS seconds, count(produced) < count(*) AS has_gap
       FROM (FROM ${TOTALS_TABLE} UNION ALL FROM ${PARTITIONS_TABLE})
       WHERE time >= $1::INTEGER AND seconds > 0 GROUP BY series`,
      [sinceSeconds],
    )
    const rowById = new Map(rows.map((row) => [Number(row['series']), row]))
    return (name: SeriesName) => {
      const row = rowById.get(ids.get(seriesKey(connectionId, name)) ?? -1)
      return (
        row && {
          consumedCount: readNumber(row, 'consumed'),
          producedCount: readNumber(row, 'produced'),
          seconds: Number(row['seconds']),
          hasGap: row['has_gap'] === true,
        }
      )
    }
  }

  /** Returns the latest `count` known lags of each series, oldest first. */
  async readLatestLags(
    connectionId: ConnectionId,
    {
      names,
      sinceSeconds,
      count,
    }: { readonly names: readonly SeriesName[]; readonly sinceSeconds: number; readonly count: number },
  ): Promise<ReadonlyMap<SeriesName, readonly LagSample[]>> {
    const nameById = await this.#namesById(connectionId, names)
    const rows = await this.#database.run(
      `SELECT series::DOUBLE AS series, time::DOUBLE AS time, lag::DOUBLE AS lag FROM ${TOTALS_TABLE}
       WHERE time >= $1::INTEGER AND lag IS NOT NULL AND ${seriesIdFilter('$2')}
       QUALIFY row_number() OVER (PARTITION BY series ORDER BY time DESC) <= $3::INTEGER ORDER BY time`,
      [sinceSeconds, [...nameById.keys()].join(','), count],
    )
    const samplesByName = new Map<SeriesName, LagSample[]>(names.map((name) => [name, []]))
    for (const row of rows) {
      const name = nameById.get(Number(row['series']))
      if (name !== undefined)
        samplesByName.get(name)?.push({ timeSeconds: Number(row['time']), lagRecords: Number(row['lag']) })
    }
    return samplesByName
  }

  /** Records produced per second by topic and bucket. Buckets without records are omitted, and null marks a gap. */
  async readTopicRates(
    connectionId: ConnectionId,
    topics: readonly string[],
    { fromSeconds, toSeconds, bucketSeconds }: BucketRange,
  ): Promise<ReadonlyMap<string, ReadonlyMap<number, number | null>>> {
    const names = topics.map((topic) => ({ groupId: '', topic, partition: -1 }))
    const nameById = await this.#namesById(connectionId, names)
    const rows = await this.#database.run(
      `SELECT series::DOUBLE AS series, ((time - $1::INTEGER) // $2::INTEGER)::DOUBLE AS bucket,
         if(count(produced) = count(*), sum(produced), NULL)::DOUBLE AS produced, sum(seconds)::DOUBLE AS seconds
       FROM ${TOTALS_TABLE} WHERE time >= $1::INTEGER AND time < $3::INTEGER AND ${seriesIdFilter('$4')} GROUP BY 1, 2`,
      [fromSeconds, bucketSeconds, toSeconds, [...nameById.keys()].join(',')],
    )
    const rates = new Map<string, Map<number, number | null>>()
    for (const row of rows) {
      const topic = nameById.get(Number(row['series']))?.topic ?? ''
      const ratesByBucket = rates.get(topic) ?? new Map<number, number | null>()
      // A sample of a large cluster can cover more time than its bucket.
      const seconds = Math.max(bucketSeconds, readNumber(row, 'seconds') ?? 0)
      const count = readNumber(row, 'produced')
      ratesByBucket.set(Number(row['bucket']), count === null ? null : count / seconds)
      rates.set(topic, ratesByBucket)
    }
    return rates
  }

  /**
   * Starts a new membership span for each group in `changedGroups` (`null` means that the group was deleted), and
   * extends the current span of every other group. After a pause in sampling (`isAfterPause`), the old spans end at the
   * last sample before the pause. In that case, `changedGroups` must contain all groups.
   */
  async updateSpans(
    connectionId: ConnectionId,
    {
      timeMs,
      isAfterPause,
      changedGroups,
    }: {
      readonly timeMs: number
      readonly isAfterPause: boolean
      readonly changedGroups: ReadonlyMap<string, readonly SampledMember[] | null>
    },
  ): Promise<void> {
    const time = Math.round(timeMs / 1_000)
    if (isAfterPause) {
      await this.#database.run(
        'UPDATE history_members SET is_open = false WHERE is_open AND connection = $1',
        [connectionId],
      )
    } else {
      // A span ends at the last sample that has shown its members, which can be minutes before this one.
      if (changedGroups.size > 0) {
        await this.#database.run(
          `UPDATE history_members SET is_open = false
           WHERE is_open AND connection = $1 AND consumer_group IN (SELECT unnest($2::JSON::VARCHAR[]))`,
          [connectionId, JSON.stringify([...changedGroups.keys()])],
        )
      }
      await this.#database.run('UPDATE history_members SET until = $1 WHERE is_open AND connection = $2', [
        time,
        connectionId,
      ])
    }
    await this.#database.append(
      'history_members',
      [...changedGroups].flatMap(([groupId, members]) =>
        members === null ? [] : [[connectionId, groupId, time, time, 1, JSON.stringify(members)]],
      ),
    )
  }

  /** Stores spans that have ended. They must not overlap those of `updateSpans`. */
  async addSpans(
    connectionId: ConnectionId,
    groupId: string,
    spans: readonly StoredMemberSpan[],
  ): Promise<void> {
    await this.#database.append(
      'history_members',
      spans.map((span) => [
        connectionId,
        groupId,
        span.sinceSeconds,
        span.untilSeconds,
        0,
        JSON.stringify(span.members),
      ]),
    )
  }

  /** Returns the membership spans of a group in a time range, oldest first. */
  async readMemberSpans(
    connectionId: ConnectionId,
    groupId: string,
    { fromSeconds, toSeconds }: Pick<BucketRange, 'fromSeconds' | 'toSeconds'>,
  ): Promise<StoredMemberSpan[]> {
    const rows = await this.#database.run(
      `SELECT since::DOUBLE AS since, until::DOUBLE AS until, members FROM history_members
       WHERE connection = $1 AND consumer_group = $2 AND until >= $3::INTEGER AND since <= $4::INTEGER
       ORDER BY since DESC LIMIT ${MAX_MEMBER_SPANS}`,
      [connectionId, groupId, fromSeconds, toSeconds],
    )
    return rows.toReversed().map((row) => ({
      sinceSeconds: Number(row['since']),
      untilSeconds: Number(row['until']),
      members: JSON.parse(String(row['members'])) as SampledMember[], // written by `updateSpans`
    }))
  }

  /** Downsamples old samples and deletes expired samples. Call it once an hour. */
  async applyRetention(nowMs: number): Promise<void> {
    const nowSeconds = Math.floor(nowMs / 1_000)
    const [progress] = await this.#database.run('SELECT max(until)::DOUBLE AS until FROM history_summarized')
    const startSeconds = progress === undefined ? 0 : (readNumber(progress, 'until') ?? 0)
    const endSeconds = Math.floor((nowSeconds - FULL_DETAIL_SECONDS) / HOUR_SECONDS) * HOUR_SECONDS
    if (endSeconds > startSeconds) {
      await this.#database.transaction(
        `${downsampleSql(TOTALS_TABLE, startSeconds, endSeconds)}
         ${downsampleSql(PARTITIONS_TABLE, startSeconds, endSeconds)}
         DELETE FROM history_summarized; INSERT INTO history_summarized VALUES (${endSeconds})`,
      )
    }
    await this.#deleteBefore(nowSeconds - RETENTION_SECONDS)
    await this.#limitSize()
  }

  async #deleteBefore(timeSeconds: number): Promise<void> {
    for (const table of [TOTALS_TABLE, PARTITIONS_TABLE])
      await this.#database.run(`DELETE FROM ${table} WHERE time < $1::INTEGER`, [timeSeconds])
    await this.#database.run('DELETE FROM history_members WHERE until < $1::INTEGER', [timeSeconds])
  }

  async #limitSize(): Promise<void> {
    for (;;) {
      await this.#database.run('CHECKPOINT')
      if ((await this.#sizeBytes()) <= this.#maxBytes) return
      const [oldestRow] = await this.#database.run(
        `SELECT min(time)::DOUBLE AS time FROM ${PARTITIONS_TABLE}`,
      )
      const time = oldestRow === undefined ? null : readNumber(oldestRow, 'time')
      if (time === null) return
      await this.#deleteBefore(time + DAY_SECONDS)
    }
  }

  /** Returns the size of the blocks that the history tables occupy at the last checkpoint. */
  async #sizeBytes(): Promise<number> {
    const blocks = HISTORY_TABLES.map(
      (table) =>
        `SELECT unnest(list_append(additional_block_ids, block_id)) AS id FROM pragma_storage_info('${table}')`,
    )
    const [size] = await this.#database.scan(
      `SELECT (count(DISTINCT id) * (SELECT max(block_size) FROM pragma_database_size()))::DOUBLE AS bytes
       FROM (${blocks.join(' UNION ALL ')}) WHERE id >= 0`,
    )
    return Number(size?.['bytes'] ?? 0)
  }

  async #namesById<Name extends SeriesName>(
    connectionId: ConnectionId,
    names: readonly Name[],
  ): Promise<ReadonlyMap<number, Name>> {
    const ids = await this.#loadSeriesIds()
    return new Map(
      names.flatMap((name) => {
        const id = ids.get(seriesKey(connectionId, name))
        return id === undefined ? [] : [[id, name]]
      }),
    )
  }

  /** Assigns ids to new series, and returns the ids of all series. */
  #registerSeries(connectionId: ConnectionId, names: readonly SeriesName[]): Promise<Map<string, number>> {
    // Two callers at the same time would give out the same ids.
    return this.#inTurn(() => this.#assignIds(connectionId, names))
  }

  async #assignIds(connectionId: ConnectionId, names: readonly SeriesName[]): Promise<Map<string, number>> {
    const ids = await this.#loadSeriesIds()
    const unknownNames = names.filter((name) => !ids.has(seriesKey(connectionId, name)))
    const newNames = [...new Map(unknownNames.map((name) => [seriesKey(connectionId, name), name])).values()]
    if (newNames.length === 0) return ids
    const firstId = ids.size
    await this.#database.append(
      'history_series',
      newNames.map(({ groupId, topic, partition }, index) => [
        firstId + index,
        connectionId,
        groupId,
        topic,
        partition,
      ]),
    )
    for (const [index, name] of newNames.entries()) ids.set(seriesKey(connectionId, name), firstId + index)
    return ids
  }

  #loadSeriesIds(): Promise<Map<string, number>> {
    this.#seriesIds ??= this.#database
      .run('SELECT id, connection, consumer_group, topic, part FROM history_series')
      .then(
        (rows) =>
          new Map(
            rows.map((row) => [
              [row['connection'], row['consumer_group'], row['topic'], row['part']].join('\n'),
              Number(row['id']),
            ]),
          ),
      )
      .catch((error: unknown) => {
        this.#seriesIds = null
        throw error
      })
    return this.#seriesIds
  }
}

/** Returns statements that replace the samples of a period with one sample per minute. */
function downsampleSql(table: string, startSeconds: number, endSeconds: number): string {
  const timeCondition = `time >= ${startSeconds} AND time < ${endSeconds}`
  return `CREATE OR REPLACE TEMP TABLE summary AS
    SELECT max(time)::INTEGER AS time, sum(seconds)::INTEGER AS seconds, series, arg_max(lag, time) AS lag,
      sum(consumed)::BIGINT AS consumed, sum(produced)::BIGINT AS produced
    FROM ${table} WHERE ${timeCondition} GROUP BY series, time // 60 ORDER BY 1, 3;
    DELETE FROM ${table} WHERE ${timeCondition}; INSERT INTO ${table} SELECT * FROM summary; DROP TABLE summary;`
}

function seriesKey(connectionId: ConnectionId, { groupId, topic, partition }: SeriesName): string {
  return [connectionId, groupId, topic, partition].join('\n')
}

function readNumber(row: SqlRow, name: string): number | null {
  const value = row[name]
  return typeof value === 'number' ? value : null
}
