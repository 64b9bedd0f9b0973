import { expect, it } from 'vitest'
import { exactFigure, unknownFigure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { describeGroupRow } from './group-row-text.ts'

const STOPPED: GroupStats = {
  groupId: 'billing',
  memberCount: 0,
  topics: ['orders'],
  lag: exactFigure(342, 0),
  delay: exactFigure(7_200, 0),
  verdict: { kind: 'stopped', cause: 'noMembers', reason: 'has no members', needsAttention: true },
  readPerSecond: null,
  writtenPerSecond: null,
  forecast: { trend: 'unclear', changePerSecond: 0, secondsUntilCaughtUp: null },
  sampledAtMs: 0,
}
const stuckAt = { topic: 'orders', partition: 7, offset: 95 }

it.each<[Partial<GroupStats>, string]>([
  [{}, '342 records behind, 2 h delay. Has no members.'],
  [{ stoppedAtMs: 1 }, '342 records behind, 2 h delay. Loupe has seen no member since 11:02.'],
  [{ lag: unknownFigure('', 0), delay: unknownFigure('', 0) }, 'Its lag is unknown. Has no members.'],
  [
    { memberCount: 1, verdict: { ...STOPPED.verdict, kind: 'stuck', reason: 'it restarts', stuckAt } },
    'Has not advanced past offset 95 in partition 7 of orders, 2 h delay. It restarts.',
  ],
])('describes a group with %j', (stats, text) => {
  expect(
    describeGroupRow({ ...STOPPED, ...stats }, { absence: null, formatTime: () => '11:02' }).replaceAll(
      /\s/g,
      ' ',
    ),
  ).toBe(text)
})
