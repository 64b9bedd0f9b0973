import { describe, expect, it } from 'vitest'
import { MINUTE_MS } from '#broker/base/units'
import type { ActivityEntry } from '#contract/app/activity'
import type { MemberSpan } from '#contract/kafka/history'
import { ConnectionId } from '#contract/values'
import { groupEvents } from './group-events.ts'

const span = (fromMinute: number, toMinute: number, ...clientIds: string[]): MemberSpan => ({
  fromMs: fromMinute * MINUTE_MS,
  toMs: toMinute * MINUTE_MS,
  members: clientIds.map((clientId) => ({ clientId, host: '10.0.0.1' })),
})
const eventTexts = (...spans: MemberSpan[]) => groupEvents('billing', spans, []).map(({ text }) => text)

describe('groupEvents', () => {
  it('lists membership changes and periods without members, newest first', () => {
    const spans = [
      span(0, 10, 'a-1.0'),
      span(10, 20, 'a-1.0', 'a-1.0'),
      span(20, 30, 'a-1.0'),
      span(30, 40, 'a-1.1'),
      span(40, 44),
      span(44, 50, 'a-1.0'),
    ]
    expect(eventTexts(...spans)).toEqual([
      'a-1.0 joined, 1 member',
      'Empty for 4 min',
      'a-1.1 replaced a-1.0',
      'a-1.0 left, 1 member',
      'a-1.0 joined, 2 members',
    ])
  })

  it('reports no membership change across a gap in the samples', () => {
    expect(eventTexts(span(0, 10, 'a'), span(20, 30, 'b'), span(30, 40))).toEqual([
      'No member seen since then',
    ])
  })

  it('gives both ends of a short gap as the time of a change in it', () => {
    const spans = [span(0, 13, 'a'), { ...span(13, 20), changedAfterMs: 10 * MINUTE_MS }, span(20, 30, 'a')]
    expect(groupEvents('billing', spans, [])[1]).toMatchObject({
      timeMs: 10 * MINUTE_MS,
      latestMs: 13 * MINUTE_MS,
      text: 'Empty for at least 7 min',
    })
  })

  it('includes the activity log entries for successful changes to this group', () => {
    const entry: ActivityEntry = {
      id: 1,
      timeMs: 5 * MINUTE_MS,
      connectionId: ConnectionId.parse('shop'),
      kind: 'change',
      action: 'Reset offsets',
      objectName: 'billing',
      before: null,
      after: 'Earliest',
      error: null,
      command: null,
      undo: null,
      undoneBy: null,
    }
    const irrelevantEntries = [
      { ...entry, id: 2, objectName: 'billing-2' },
      { ...entry, id: 3, error: 'refused' },
    ]
    const spans = [span(0, 10, 'a'), span(10, 20)]
    expect(groupEvents('billing', spans, [entry, ...irrelevantEntries]).map(({ text }) => text)).toEqual([
      'No member seen since then',
      'Reset offsets',
    ])
  })
})
