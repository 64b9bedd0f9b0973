import { expect, it } from 'vitest'
import { joinMemberSpans } from './member-spans.ts'

const stored = (sinceSeconds: number, untilSeconds: number, ...clientIds: string[]) => ({
  sinceSeconds,
  untilSeconds,
  members: clientIds.map((clientId) => ({ clientId, host: '10.0.0.1' })),
})

it('ends a span only where the members change, or after a long pause', () => {
  const spans = joinMemberSpans([
    stored(0, 10, 'a', 'b'),
    stored(10, 10, 'b', 'a'),
    stored(40, 50, 'a', 'b'),
    stored(70, 80, 'a'),
    stored(5_000, 5_010, 'a'),
  ])
  expect(spans.map(({ fromMs, toMs, members }) => [fromMs / 1_000, toMs / 1_000, members.length])).toEqual([
    [0, 70, 2],
    [70, 80, 1],
    [5_000, 5_010, 1],
  ])
})

it('says since when a change after a gap in the samples can have happened', () => {
  const spans = joinMemberSpans([stored(0, 10, 'a'), stored(20, 30, 'b'), stored(210, 220)])
  expect(spans.map(({ changedAfterMs }) => changedAfterMs)).toEqual([undefined, undefined, 30_000])
})
