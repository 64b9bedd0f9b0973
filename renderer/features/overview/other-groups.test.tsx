import { expect, it } from 'vitest'
import { exactFigure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { HIGH_LAG_RECORDS } from '#logic/health/group-rows'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { OtherGroups } from './other-groups.tsx'

const toStoppedGroup = (lagRecords: number): GroupStats => ({
  groupId: `group-${lagRecords}`,
  memberCount: 0,
  topics: ['orders'],
  lag: exactFigure(lagRecords, 0),
  delay: exactFigure(1, 0),
  verdict: { kind: 'stopped', cause: 'noMembers', reason: '', needsAttention: false },
  readPerSecond: null,
  writtenPerSecond: null,
  forecast: { trend: 'unclear', changePerSecond: 0, secondsUntilCaughtUp: null },
  sampledAtMs: 0,
})

it('says “other groups” if a group without members has its own row', async () => {
  const stats = [HIGH_LAG_RECORDS, 2, 1].map(toStoppedGroup)
  const screen = await renderWithClient(<OtherGroups stats={stats} groups={undefined} caveats={[]} />, {})
  await expect.element(screen.getByText('2 other groups have no members')).toBeVisible()
})
