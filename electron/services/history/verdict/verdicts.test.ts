/** What the simulation does not demand: the cause of a verdict. */
import { assert, expect, it } from 'vitest'
import { partitionKey } from '#broker/base/partition-key'
import { exactFigure, type Figure, maxFigures, unknownFigure, withDoubt } from '#contract/figure'
import { CommitTracker } from './commit-tracker.ts'
import { trackProgress } from './progress.ts'
import { judgeGroup } from './verdicts.ts'

const START_SECOND = 100_000

/** A group at one second. Each partition gets a record a second, so an offset is also the second of its record. */
interface Moment {
  /** By `partitionKey`. */
  readonly offsets: Readonly<Record<string, number | null>>
  /** The partitions of each member. It subscribes to their topics. */
  readonly members?: Readonly<Record<string, readonly string[]>>
  readonly isSimple?: boolean
  readonly before?: (tracker: CommitTracker, timeMs: number) => void
}

/** Samples every ten seconds, and returns the last verdict as text. */
function judgeAfter(seconds: number, momentAt: (second: number) => Moment | null) {
  const tracker = new CommitTracker()
  let result = {}
  for (let second = 10; second <= seconds; second += 10) {
    const moment = momentAt(second)
    if (moment === null) continue
    const { offsets, members = {}, isSimple = false } = moment
    const timeMs = (START_SECOND + second) * 1_000
    moment.before?.(tracker, timeMs)
    const rows = Object.entries(offsets).map(([key, offset]) => ({
      topic: key.slice(0, -2),
      partition: Number(key.at(-1)),
      offset,
    }))
    const memberIds = Object.keys(members)
    const group = {
      groupId: 'g',
      state: memberIds.length === 0 ? 'Empty' : 'Stable',
      isSimpleGroup: isSimple,
      members: memberIds.map(() => ({ clientId: 'c', host: 'h' })),
      memberIds,
      ownerIds: new Map(
        Object.entries(members).flatMap(([id, keys]) => keys.map((key) => [key, id] as const)),
      ),
      ...(memberIds.length > 0 && {
        subscriptions: Object.values(members).map((keys) => keys.map((key) => key.slice(0, -2))),
      }),
      partitions: rows.flatMap((row) =>
        row.offset === null ? [] : { ...row, lagRecords: second - row.offset },
      ),
      uncommitted: rows.flatMap((row) =>
        row.offset === null ? { ...row, startOffset: 0, endOffset: second } : [],
      ),
    }
    const endOffsets = new Map(Object.keys(offsets).map((key) => [key, second]))
    const [{ progress } = {}] = tracker.track({ timeMs, endOffsets, groups: [group] }).groups
    assert(progress !== undefined)
    const delays = rows.map((row) => {
      const waitingCount = second - (row.offset ?? 0)
      const delay =
        waitingCount === 0
          ? exactFigure(0, 0)
          : withDoubt(exactFigure(waitingCount, 0), row.offset === null ? 'atMost' : 'estimate', '')
      return {
        ...row,
        nextOffset: waitingCount === 0 ? null : (row.offset ?? 0),
        delay,
        isHeld: false,
        isBeyondEnd: false,
      }
    })
    const { verdict, partitions } = judgeGroup({ ...group, progress }, delays, statsOf(delays))
    const causes = partitions.map((row) => [partitionKey(row), row.cause])
    result = { kind: verdict.kind, ...Object.fromEntries(causes) }
  }
  return result
}

const estimate = (seconds: number) => withDoubt(exactFigure(seconds, 0), 'estimate', '')
const statsOf = (delays: { delay: Figure }[], overrides = {}) => ({
  groupId: 'g',
  lag: exactFigure(1, 0),
  sampledAtMs: 0,
  topics: ['t'],
  memberCount: 1,
  delay: maxFigures(
    delays.map(({ delay }) => delay),
    0,
    60,
  ),
  readPerSecond: null,
  writtenPerSecond: null,
  forecast: { trend: 'unclear', changePerSecond: 0, secondsUntilCaughtUp: null } as const,
  ...overrides,
})
const BOTH = { a: ['t/0', 't/1'] }

it('names the partition that its consumer passes over, also after the consumer has stopped', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': Math.min(second, 100), 't/1': Math.min(second, 45) },
    members: second <= 100 ? BOTH : {},
  })
  expect(judgeAfter(80, momentAt)).toEqual({ kind: 'stuck', 't/0': 'none', 't/1': 'passedOver' })
  expect(judgeAfter(300, momentAt)).toEqual({ kind: 'stuck', 't/0': 'noMembers', 't/1': 'passedOver' })
})

it('names a partition that never gets a commit', () => {
  expect(
    judgeAfter(90, (second) => ({ offsets: { 't/0': second, 't/1': null }, members: BOTH })),
  ).toMatchObject({ 't/1': 'passedOver' })
})

it('calls a silent consumer stuck, also after it has gone', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': Math.min(second, 45) },
    members: second <= 150 ? { a: ['t/0'] } : {},
  })
  expect(judgeAfter(100, momentAt)).toEqual({ kind: 'unknown', 't/0': 'watching' })
  expect(judgeAfter(120, momentAt)).toEqual({ kind: 'stuck', 't/0': 'noProgress' })
  expect(judgeAfter(160, momentAt)).toEqual({ kind: 'stuck', 't/0': 'noProgress' })
})

const crashLoop = (second: number) =>
  second < 50 ? BOTH : second % 20 === 0 ? { [`a${second}`]: BOTH.a } : {}

it('names each partition that stands still in a crash loop', () => {
  const stallsBoth = (second: number) => ({
    offsets: { 't/0': Math.min(second, 46), 't/1': Math.min(second, 45) },
    members: crashLoop(second),
  })
  expect(judgeAfter(120, stallsBoth)).toEqual({ kind: 'stuck', 't/0': 'restarts', 't/1': 'restarts' })
  const stallsOne = (second: number) => ({
    offsets: { 't/0': second, 't/1': Math.min(second, 45) },
    members: crashLoop(second),
  })
  expect(judgeAfter(120, stallsOne)).toMatchObject({ kind: 'stuck', 't/1': 'restarts' })
})

it('finds a crash loop whose members no sample shows', () => {
  const momentAt = (second: number) => ({ offsets: { 't/0': second, 't/1': 5 } })
  expect(judgeAfter(90, momentAt)).toMatchObject({ kind: 'stuck', 't/1': 'restarts' })
})

it('forgets a crash loop after a skip', () => {
  const momentAt = (second: number): Moment => ({
    offsets: { 't/0': Math.min(second, 46), 't/1': second < 150 ? Math.min(second, 45) : 150 },
    members: second < 130 ? crashLoop(second) : {},
    before: (tracker) =>
      second === 150 && tracker.expectReset('g', [{ topic: 't', partition: 1, offset: 150 }]),
  })
  expect(judgeAfter(150, momentAt)).toEqual({ kind: 'stopped', 't/0': 'noMembers', 't/1': 'noMembers' })
})

it.each([true, false])(
  'takes no gap between two samples for evidence (a sample has failed: %s)',
  (hasFailed) => {
    const momentAt = (second: number): Moment | null =>
      second > 50 && second < 600
        ? null
        : {
            offsets: { 't/0': Math.min(second, 45) },
            members: { a: ['t/0'] },
            before: (tracker, timeMs) => hasFailed && second === 600 && tracker.noteAbsence(timeMs - 1),
          }
    expect(judgeAfter(620, momentAt)).toEqual({ kind: 'unknown', 't/0': 'watching' })
    expect(judgeAfter(680, momentAt)).toMatchObject({ kind: 'stuck' })
  },
)

it('leaves out the offsets of a topic that the members have dropped', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': second, 'u/0': Math.min(second, 40) },
    members: second <= 40 ? { a: ['t/0', 'u/0'] } : { b: ['t/0'] },
  })
  expect(judgeAfter(300, momentAt)).toEqual({ kind: 'keepsUp', 't/0': 'none', 'u/0': 'leftOver' })
})

it('does not call a topic left over whose own consumers have gone', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': second, 'u/0': Math.min(second, 40) },
    members: { a: ['t/0'], ...(second <= 40 && { b: ['u/0'] }) },
  })
  expect(judgeAfter(300, momentAt)).toEqual({ kind: 'stopped', 't/0': 'none', 'u/0': 'unassigned' })
  expect(judgeAfter(1_000, momentAt)).toEqual({ kind: 'keepsUp', 't/0': 'none', 'u/0': 'leftOver' })
})

it.each([
  ['after a stop', 80, 90],
  ['in a rolling deployment', 40, 150],
])('leaves out the old topic of a service that has moved %s', (_, startSecond, seconds) => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': second, 'u/0': Math.min(second, 60) },
    members: { ...(second <= 60 && { old: ['u/0'] }), ...(second >= startSecond && { next: ['t/0'] }) },
  })
  expect(judgeAfter(seconds, momentAt)).toEqual({ kind: 'keepsUp', 't/0': 'none', 'u/0': 'leftOver' })
})

it('does not call a partition stuck while its lag is within the steps of a sink', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': second - (second % 100), 't/1': 0 },
    members: BOTH,
  })
  expect(judgeAfter(190, momentAt)).toMatchObject({ kind: 'unknown', 't/1': 'withinStep' })
  expect(judgeAfter(500, momentAt)).toMatchObject({ kind: 'stuck' })
})

it('gives the consumers six minutes to see a new partition', () => {
  const momentAt = (second: number) => ({ offsets: { 't/0': second, 't/1': null }, members: { a: ['t/0'] } })
  expect(judgeAfter(300, momentAt)).toMatchObject({ kind: 'unknown', 't/1': 'newPartition' })
  expect(judgeAfter(400, momentAt)).toMatchObject({ kind: 'stopped', 't/1': 'unassigned' })
})

it('does not call consumers stuck that are no members, because one of them may have ended', () => {
  const momentAt = (second: number) => ({
    offsets: { 't/0': second, 't/1': Math.min(second, 45) },
    isSimple: true,
  })
  expect(judgeAfter(120, momentAt)).toEqual({ kind: 'stopped', 't/0': 'none', 't/1': 'notCommitted' })
})

it.each([
  [withDoubt(exactFigure(10, 0), 'atLeast', ''), {}, null],
  [unknownFigure('', 0), {}, null],
  [withDoubt(exactFigure(60, 0), 'atLeast', ''), {}, true],
  [withDoubt(exactFigure(59, 0), 'atMost', ''), {}, false],
  [withDoubt(exactFigure(60, 0), 'atMost', ''), {}, true],
  [estimate(6 * 3_600), { memberCount: 0, writtenPerSecond: 0 }, true],
  [estimate(25 * 3_600), { memberCount: 0, writtenPerSecond: 0 }, false],
])('decides at first sight whether the delay %j needs attention', (delay, stats, needsAttention) => {
  const members = 'memberCount' in stats ? [] : [{ clientId: 'c', host: 'h' }]
  const group = { groupId: 'g', members, partitions: [] }
  const progress = trackProgress(undefined, group, { timeMs: 1, endOffsets: new Map() })
  const delays = [
    { topic: 't', partition: 0, offset: 0, nextOffset: 0, delay, isHeld: false, isBeyondEnd: false },
  ]
  expect(judgeGroup({ ...group, progress }, delays, statsOf(delays, stats)).verdict.needsAttention).toBe(
    needsAttention,
  )
})

it('does not take its own reset for the progress of a consumer without membership', () => {
  const tracker = new CommitTracker()
  const track = (timeMs: number, offset: number) => {
    const partitions = [{ topic: 't', partition: 0, lagRecords: 100 - offset }]
    const group = { groupId: 'g', state: 'Empty', isSimpleGroup: true, members: [], partitions }
    const { groups } = tracker.track({ timeMs, endOffsets: new Map([['t/0', 100]]), groups: [group] })
    return groups[0]?.progress?.partitions.get('t/0')?.advance
  }
  track(1_000, 10)
  tracker.expectReset('g', [{ topic: 't', partition: 0, offset: 15 }])
  expect(track(2_000, 15)).toBeNull()
  expect(track(3_000, 16)).toMatchObject({ timeMs: 3_000 })
})

it.each([30, 40])('does not take a reset to offset %i by another tool for a consumer', (offset) => {
  const result = judgeAfter(40, (second) => ({
    offsets: { 'a/0': second < 40 ? 0 : offset },
    isSimple: true,
  }))
  expect(result).toMatchObject({ kind: 'unknown' })
})
