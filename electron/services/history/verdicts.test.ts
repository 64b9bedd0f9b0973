/** Runs models of consumers second by second, and compares every verdict with what the model knows. */
import { assert, describe, expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { exactFigure, type Figure, maxFigures, unknownFigure, withDoubt } from '#contract/figure'
import { CommitTracker } from './commit-tracker.ts'
import { trackProgress } from './progress.ts'
import type { OffsetsSnapshot } from './read-snapshot.ts'
import { computeSamples } from './snapshot-samples.ts'
import { judgeGroup } from './verdicts.ts'

const START = 100_000
const COUNT = 6
const BAD = 2

interface State {
  /** The time of each record, in seconds. */
  readonly logs: number[][]
  positions: number[]
  commits: number[]
  memberId: string | null
  turn: number
  fetchEnd: number
}

interface Model {
  readonly step: (state: State, second: number) => unknown
  /** Runs after the commit. */
  readonly after?: (state: State, second: number) => void
  readonly commitSeconds?: number
  readonly backlogSeconds?: number
  readonly seconds?: number
  readonly sampleSeconds?: number
  readonly isSimple?: boolean
}

type Results = ReturnType<typeof simulate>

function simulate(seed: number, model: Model) {
  const { commitSeconds = 5, backlogSeconds = 0, seconds = 300, sampleSeconds = 10, isSimple = false } = model
  const phase = seed % 10
  // Each partition gets a record every second or every few seconds.
  const periods = Array.from({ length: COUNT }, (_, partition) => 1 + ((seed >> partition) & 1) * 2)
  const logs = periods.map((period) =>
    Array.from(
      { length: Math.floor(backlogSeconds / period) },
      (_, at) => START - backlogSeconds + at * period,
    ),
  )
  const state: State = {
    logs,
    positions: logs.map(() => 0),
    commits: logs.map(() => 0),
    memberId: 'a',
    turn: 0,
    fetchEnd: 0,
  }
  const tracker = new CommitTracker()
  const results = []
  let previous: OffsetsSnapshot | null = null
  for (let second = 0; second < seconds; second += 1) {
    const now = START + second
    for (const [partition, log] of logs.entries()) if (second % (periods[partition] ?? 1) === 0) log.push(now)
    model.step(state, second)
    if ((state.memberId !== null || isSimple) && (second + seed) % commitSeconds === 0)
      state.commits = [...state.positions]
    model.after?.(state, second)
    if ((second + sampleSeconds - phase) % sampleSeconds !== 0) continue
    const timeMs = now * 1_000
    const memberIds = state.memberId === null || isSimple ? [] : [state.memberId]
    const rows = logs.map((log, partition) => ({
      topic: 't',
      partition,
      lagRecords: log.length - (state.commits[partition] ?? 0),
    }))
    const snapshot = tracker.track({
      timeMs,
      endOffsets: new Map(logs.map((log, partition) => [`t/${partition}`, log.length])),
      groups: [
        {
          groupId: 'g',
          state: memberIds.length === 0 ? 'Empty' : 'Stable',
          isSimpleGroup: isSimple,
          members: memberIds.map(() => ({ clientId: 'c', host: 'h' })),
          memberIds,
          ownerIds: new Map(memberIds.flatMap((id) => rows.map(({ partition }) => [`t/${partition}`, id]))),
          partitions: rows,
        },
      ],
    })
    const delays = rows.map(({ topic, partition, lagRecords }) => {
      const offset = state.commits[partition] ?? 0
      const delay =
        lagRecords === 0 ? exactFigure(0, timeMs) : estimate(now - (logs[partition]?.[offset] ?? NaN))
      return {
        topic,
        partition,
        offset,
        nextOffset: lagRecords === 0 ? null : offset,
        delay,
        isHeld: false,
        isBeyondEnd: false,
      }
    })
    const [group] = snapshot.groups
    assert(group?.progress !== undefined)
    const { verdict, partitions } = judgeGroup(
      { ...group, progress: group.progress },
      delays,
      statsOf(delays),
    )
    const suspects = partitions.filter(({ isSuspect }) => isSuspect).map(({ partition }) => partition)
    const { consumedCount } = computeSamples(previous, snapshot).find(({ groupId }) => groupId === 'g') ?? {}
    results.push({ second, ...verdict, suspects, consumedCount })
    previous = snapshot
  }
  return results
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
const readAll = (state: State, except = -1) => {
  state.positions = state.logs.map((log, partition) =>
    partition === except ? (state.positions[partition] ?? 0) : log.length,
  )
}
/** As Java's consumer, it works through all that one fetch has brought for a partition before it turns to the next. */
const readInTurns = (state: State, count: number) => {
  for (let left = count; left > 0; left -= 1) {
    if ((state.positions[state.turn] ?? 0) >= state.fetchEnd) {
      state.turn = (state.turn + 1) % COUNT
      state.fetchEnd = state.logs[state.turn]?.length ?? 0
    }
    state.positions[state.turn] = Math.min(state.fetchEnd, (state.positions[state.turn] ?? 0) + 1)
  }
}
/** It reads in the order of time, and hangs at the first record of the bad partition from second 30 on. */
const readUntilBadRecord = (state: State) => {
  const badAt = state.logs[BAD]?.find((time) => time >= START + 30) ?? Infinity
  state.positions = state.logs.map(
    (log, partition) => log.filter((time) => (partition === BAD ? time < badAt : time <= badAt)).length,
  )
}
const kindsOf = (results: Results, fromSecond = 0) => [
  ...new Set(results.filter(({ second }) => second >= fromSecond).map(({ kind }) => kind)),
]
const suspectsOf = (results: Results) => [...new Set(results.flatMap(({ suspects }) => suspects))]

describe.each(listSeeds(12))('seed %d', (seed) => {
  const run = (model: Model) => simulate(seed, model)

  it.each([
    [5, 10, false],
    [30, 10, false],
    [60, 10, false],
    [60, 45, false],
    [180, 10, true],
  ])(
    'never calls a consumer stuck or slow that commits every %d s, sampled every %d s',
    (commitSeconds, sampleSeconds, isSimple) => {
      const results = run({
        commitSeconds,
        sampleSeconds,
        isSimple,
        seconds: 900,
        step: (state) => readAll(state),
      })
      expect(kindsOf(results).filter((kind) => kind !== 'unknown')).toEqual(['keepsUp'])
      if (sampleSeconds === 10)
        expect(kindsOf(results, 3 * commitSeconds + sampleSeconds)).toEqual(['keepsUp'])
      expect(suspectsOf(results)).toEqual([])
    },
  )

  it.each([0, 100, 7_200])(
    'calls a consumer slow that starts %d s behind, and suspects no record',
    (backlogSeconds) => {
      const results = run({ backlogSeconds, seconds: 600, step: (state) => readInTurns(state, 1) })
      expect(kindsOf(results)).not.toContain('stuck')
      expect(kindsOf(results, 200)).toEqual(['slow'])
      expect(suspectsOf(results)).toEqual([])
    },
  )

  it('finds the blocked partition, also after the consumer has stopped', () => {
    const results = run({
      step: (state, second) =>
        second >= 120 ? (state.memberId = null) : readAll(state, second >= 30 ? BAD : -1),
    })
    expect(kindsOf(results, 70)).toEqual(['stuck'])
    expect(suspectsOf(results)).toEqual([BAD])
  })

  it('finds the record at which the only thread hangs', () => {
    const results = run({ step: readUntilBadRecord })
    expect(kindsOf(results, 125)).toEqual(['stuck'])
    expect(suspectsOf(results)).toEqual([BAD])
  })

  it('finds the record at which a consumer crashes again and again', () => {
    const results = run({
      commitSeconds: 1,
      step: (state, second) => {
        readUntilBadRecord(state)
        if (second > 33) state.memberId = second % 23 < 12 ? `a-${Math.floor(second / 23)}` : null
      },
    })
    expect(kindsOf(results, 110)).toEqual(['stuck'])
    expect(suspectsOf(results)).toEqual([BAD])
  })

  it.each([0, 45])('calls a consumer stopped whose session outlives it by %d s', (sessionSeconds) => {
    for (const backlogSeconds of [0, 7_200]) {
      const results = run({
        backlogSeconds,
        step: (state, second) => {
          if (second < 60)
            (backlogSeconds === 0 ? readAll : readInTurns)(state, backlogSeconds === 0 ? -1 : 1)
          if (second >= 60 + sessionSeconds) state.memberId = null
        },
      })
      expect(kindsOf(results)).not.toContain('stuck')
      expect(kindsOf(results, 60 + sessionSeconds)).toEqual(['stopped'])
      expect(suspectsOf(results)).toEqual([])
    }
  })

  it('does not count the commit that overwrites a reset as consumption', () => {
    const results = run({
      isSimple: true,
      backlogSeconds: 7_200,
      step: (state) => readAll(state),
      after: (state, second) => {
        if (second < 5 || (second >= 100 && second < 112))
          state.commits = second < 5 ? [...state.positions] : state.commits.map(() => 0)
      },
    })
    expect(Math.max(...results.map(({ consumedCount }) => consumedCount ?? 0))).toBeLessThan(20 * COUNT)
    expect(kindsOf(results)).not.toContain('stuck')
    expect(kindsOf(results, 130)).toEqual(['keepsUp'])
  })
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
