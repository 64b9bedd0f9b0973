import { expect, it } from 'vitest'
import { HOUR_MS } from '#broker/base/units'
import { exactFigure } from '#contract/figure'
import type { VerdictKind } from '#contract/types/verdict'
import { createRowRule, findSharedLines, rankRow } from './group-rows.ts'

const NOW_MS = 100 * HOUR_MS
const SEEN = { stoppedAtMs: NOW_MS - HOUR_MS }
const CONSOLE = { groupId: 'console-consumer-48211' }

function group(kind: VerdictKind, lag: number, rest: object = {}, needsAttention: boolean | null = true) {
  return {
    groupId: 'prod.billing-service.customer-account-listener-0',
    memberCount: 0,
    topics: ['orders'],
    lag: exactFigure(lag, NOW_MS),
    delay: exactFigure(48 * 3_600, NOW_MS),
    readPerSecond: null,
    writtenPerSecond: null,
    sampledAtMs: NOW_MS,
    verdict: { kind, cause: 'none' as const, reason: '', needsAttention },
    ...rest,
  }
}

const CASES = [
  ['stuck, also after its consumers were stopped', group('stuck', 1), true],
  ['slow', group('slow', 50, { memberCount: 2 }, false), true],
  ['keeps up with a high lag', group('keepsUp', 50_000, { memberCount: 2 }, false), false],
  ['running and behind, without a verdict yet', group('unknown', 500, { memberCount: 1 }), true],
  ['running, with an unknown delay', group('unknown', 500, { memberCount: 1 }, null), null],
  ['retired, three records behind', group('stopped', 3), false],
  ['retired, with an unknown delay', group('stopped', 3, {}, null), false],
  ['without members, with a high lag', group('stopped', 10_000), true],
  ['between two checkpoints', group('unknown', 50_000, {}, false), false],
  ['seen to stop', group('stopped', 3, SEEN, false), true],
  ['seen to finish', group('stopped', 0, SEEN, false), false],
  ['seen to stop two days ago', group('stopped', 3, { stoppedAtMs: NOW_MS - 48 * HOUR_MS }), false],
  ['a console consumer that was seen to stop', group('stopped', 3, { ...SEEN, ...CONSOLE }), false],
  ['a console consumer with a high lag', group('stopped', 50_000, CONSOLE), false],
] as const

it.each(CASES)('decides on the row of a group: %s', (_, stats, hasRow) => {
  expect(createRowRule([stats])(stats)).toBe(hasRow)
})

it('puts each group without a row into one shared line', () => {
  const { keepsUp, noMembers, other } = findSharedLines(CASES.map(([, stats]) => stats))
  expect([keepsUp.length, noMembers.length, other.length]).toEqual([1, 7, 1])
})

it('gives a row to five services that have died within a day, first to those whose topic gets records', () => {
  const delay = exactFigure(7_200, NOW_MS)
  const groups = [
    ...[1, 2, 3, 4, 5, 6].map((lag) =>
      group('stopped', lag, { groupId: `dead-${lag}`, delay, writtenPerSecond: lag === 1 ? 2 : 0 }),
    ),
    group('stopped', 9, { ...CONSOLE, delay }),
  ]
  expect(groups.map(createRowRule(groups))).toEqual([true, false, true, true, true, true, false])
})

it('ranks a stuck group first, and one that stopped long ago last', () => {
  const groups = [group('stuck', 1), group('slow', 1), group('stopped', 3, SEEN), group('stopped', 50_000)]
  expect(groups.map(rankRow)).toEqual([0, 1, 2, 3])
})
