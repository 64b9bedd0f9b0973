/**
 * Runs an audit. An input is lost only if two things hold: the application had passed it `graceMs` before the outputs
 * were read, and no open transaction can hide its output. The statement runs again until Loupe knows both.
 */

import { assert, delay, SECOND_MS } from '#broker/base'
import type { AuditOptions, AuditReport } from '#broker/model'
import { AppError } from '#contract/errors'
import type { SqlProgress } from '#contract/kafka/sql'
import { quoteIdentifier } from '#logic/sql/sql-text'
import { describeHeldRanges } from '../../engines/read/index.ts'
import { type AuditRange, countDeleted, readAuditRanges } from './audit-ranges.ts'
import { type AuditQuery, type AuditRows, buildAuditStatement, parseAuditRows } from './audit-statement.ts'
import type { AuditedCluster } from './audited-cluster.ts'
import { parseMatch } from './parse-match.ts'
import { LogReader, listPositions, type Offsets, offsetOf, toOffsets } from './read-logs.ts'
import { sumOffsets } from './sum-offsets.ts'
import { listRawOutcomes, toReport } from './to-report.ts'

export const DEFAULT_GRACE_MS = 10 * SECOND_MS
const DEFAULT_LIMIT = 100
const MAX_NAMED_FIELDS = 20
const MIN_PAUSE_MS = 500
const MAX_PAUSE_MS = 10 * SECOND_MS

/** At one time: the input offsets that the application had passed, and the ends of all topics. */
interface Front {
  readonly atMs: number
  readonly passed: Offsets
  readonly written: Offsets
}

export async function* runAudit(
  options: AuditOptions,
  cluster: AuditedCluster,
): AsyncGenerator<SqlProgress, AuditReport> {
  const { to, deadLetters = [], group, graceMs = DEFAULT_GRACE_MS, waitMs = 0 } = options
  const { clock, signal } = cluster
  const topics = listTopics(options)
  const outputTopics = [...to, ...deadLetters]
  const match = parseMatch(options.match?.trim() || 'key', options.where)
  const logs = await LogReader.open(cluster.client, topics, signal)
  const firstEnds = await logs.ends('readUncommitted')
  const deadlineMs = clock.monotonicMs() + waitMs
  // A running application nearly always has an open transaction, which ends soon.
  const transactionDeadlineMs = deadlineMs + Math.max(0, graceMs - waitMs)
  const fronts: Front[] = []
  const addFront = async (passed: Offsets) => {
    const front = { passed, written: await logs.ends('readUncommitted'), atMs: clock.monotonicMs() }
    assert(front.atMs >= (fronts.at(-1)?.atMs ?? front.atMs), 'the fronts are in the order of time')
    fronts.push(front)
  }
  for (;;) {
    const committed = group === undefined ? null : await logs.committed(group)
    if (committed !== null) await addFront(committed)
    const startMs = clock.monotonicMs()
    const stableEnds = await logs.ends('readCommitted')
    const isVisible = ({ written }: Front) =>
      listPositions(written, outputTopics).every((end) => end.offset <= offsetOf(stableEnds, end))
    const front = fronts.findLast((each) => startMs - each.atMs >= graceMs && isVisible(each))
    const ranges = await readAuditRanges(options, { logs, firstEnds, stableEnds })
    const query: AuditQuery = {
      match,
      isMasked: cluster.isMasked(),
      sources: topics.map((topic) => {
        const own = ranges.filter((range) => range.topic === topic)
        return {
          topic,
          role: own[0]?.role ?? 'output',
          starts: own.map(({ readStart }) => readStart),
          ends: own.map(({ stableEnd }) => stableEnd),
          passed: front?.passed.get(topic) ?? [],
        }
      }),
      outputsPerInput: options.outputsPerInput ?? 1,
      sinceMs: options.sinceMs,
      removedUntilMs: findRemovedUntil(ranges, clock.nowMs()),
      listedOutcomes: listRawOutcomes(options),
      limit: options.limit ?? DEFAULT_LIMIT,
    }
    const result = yield* runStatement(query, cluster)
    const rows = parseAuditRows(result.rows)
    if (committed === null) await addFront(findLastOutputs(rows, topics))
    // Later fronts do not count, so that an audit of a running application ends.
    const lastFront = fronts.find(({ atMs }) => atMs >= deadlineMs) ?? fronts.at(-1)
    const waiting = rows.partition.flatMap(({ source, part, firstWaiting }) =>
      firstWaiting === null ? [] : { topic: topics[source] ?? '', partition: part, offset: firstWaiting },
    )
    const isOverdue = waiting.some((first) => lastFront && first.offset < offsetOf(lastFront.passed, first))
    const endMs = Math.max(
      isOverdue
        ? Math.max(deadlineMs, (lastFront?.atMs ?? 0) + graceMs)
        : waiting.length > 0
          ? deadlineMs
          : 0,
      ranges.some(({ stableEnd, end }) => stableEnd < end) ? transactionDeadlineMs : 0,
    )
    if (startMs >= endMs) {
      yield { step: 'Counting the offsets', doneRecords: 0, totalRecords: 0 }
      const sums = await sumOffsets({ ranges, query, rows }, cluster)
      const heldRanges = ranges.map((range) => ({ ...range, from: range.stableEnd, to: range.end }))
      const caveats = [
        ...(await describeHeldRanges(heldRanges, { admin: cluster.client.admin, signal })),
        ...result.caveats.filter(({ code }) => code !== 'held-back'),
      ]
      return toReport(rows, { options, query, sums, committed, caveats, isOutputHeld: isOverdue })
    }
    yield { step: 'Waiting for the application', doneRecords: 0, totalRecords: 0 }
    const nowMs = clock.monotonicMs()
    const pauseMs = Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, 2 * (nowMs - startMs)))
    await delay(
      clock,
      Math.max(0, nowMs >= deadlineMs && isOverdue ? endMs - nowMs : Math.min(pauseMs, endMs - nowMs)),
      signal,
    )
  }
}

/** @throws AppError if a topic is named twice. */
export function listTopics({ from, to, deadLetters = [] }: AuditOptions): string[] {
  const topics = [...from, ...to, ...deadLetters]
  const repeated = topics.find((topic, index) => topics.indexOf(topic) !== index)
  if (repeated !== undefined) throw new AppError('invalid-input', `The audit names ${repeated} twice.`)
  return topics
}

/** Returns the time up to which retention may have deleted outputs, or null. */
function findRemovedUntil(ranges: readonly AuditRange[], nowMs: number): number | null {
  const timesMs = ranges
    .filter((range) => range.role !== 'input' && countDeleted(range) > 0)
    .map(({ firstKeptMs }) => firstKeptMs ?? nowMs)
  return timesMs.length === 0 ? null : timesMs.reduce((a, b) => Math.max(a, b))
}

/** Without a group, the application has passed an input if a later input of the partition came out. */
function findLastOutputs({ partition }: AuditRows, topics: readonly string[]): Offsets {
  return toOffsets(
    partition.map(({ source, part, lastOut }) => ({
      topic: topics[source] ?? '',
      partition: part,
      offset: lastOut ?? -1,
    })),
  )
}

/** A topic without committed records has no fields, so the statement can fail because of it. */
async function* runStatement(query: AuditQuery, cluster: AuditedCluster) {
  try {
    return yield* cluster.query(buildAuditStatement(query, new Set()))
  } catch (error) {
    if (!(error instanceof AppError) || error.code !== 'invalid-input') throw error
    const topics = query.sources.map(({ topic }) => topic)
    const counts = topics.map(
      (topic) => `(SELECT count(*) FROM (SELECT _offset FROM ${quoteIdentifier(topic)} LIMIT 1))`,
    )
    const [row = []] = (yield* cluster.query(`SELECT ${counts.join(', ')}`)).rows
    const emptyTopics = new Set(topics.filter((_, index) => row[index] === '0'))
    const { table: side, missingColumn: field } = error.detail
    for (const { topic, role } of query.sources) {
      if (
        typeof field !== 'string' ||
        role !== (side === 'in' ? 'input' : 'output') ||
        emptyTopics.has(topic)
      )
        continue
      const { columns } = yield* cluster.query(`SELECT * FROM ${quoteIdentifier(topic)} LIMIT 1`)
      if (columns.some(({ name }) => name.toLowerCase() === field.toLowerCase())) continue
      const names = columns.map(({ name }) => name).filter((name) => !name.startsWith('_'))
      const advice =
        names.length === 0
          ? 'Its values are plain text or bytes, not JSON objects. Match by key or by header:NAME.'
          : `Its fields include ${names.slice(0, MAX_NAMED_FIELDS).join(', ')}. Specify both fields, as in the match in.id = out.orderId.`
      throw new AppError('invalid-input', `The topic ${topic} has no field ${field}. ${advice}`)
    }
    return yield* cluster.query(buildAuditStatement(query, emptyTopics))
  }
}
