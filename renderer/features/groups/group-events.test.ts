import { describe, expect, it } from 'vitest'
import type { ActivityEntry } from '#contract/activity'
import type { MemberSpan } from '#contract/history'
import { ConnectionId } from '#contract/values'
import { groupEvents } from './group-events.ts'

const MINUTE = 60_000
const span = (fromMinute: number, toMinute: number, ...clientIds: string[]): MemberSpan => ({
  fromMs: fromMinute * MINUTE,
  toMs: toMinute * MINUTE,
  members: clientIds.map((clientId) => ({ clientId, host: '10.0.0.1' })),
})
const textsOf = (...spans: MemberSpan[]) => groupEvents('billing', spans, []).map(({ text }) => text)

describe('groupEvents', () => {
  it('describes members that joined, left or were replaced, and empty periods, newest first', () => {
    const spans = [
      span(0, 10, 'a-1.0'),
      span(10, 20, 'a-1.0', 'a-1.0'),
      span(20, 30, 'a-1.0'),
      span(30, 40, 'a-1.1'),
      span(40, 44),
      span(44, 50, 'a-1.0'),
    ]
    expect(textsOf(...spans)).toEqual([
      'a-1.0 joined, 1 member',
      'Empty for 4 m',
      'a-1.1 replaced a-1.0',
      'a-1.0 left, 1 member',
      'a-1.0 joined, 2 members',
    ])
  })

  it('does not guess changes while Loupe took no samples', () => {
    expect(textsOf(span(0, 10, 'a'), span(20, 30, 'b'), span(30, 40))).toEqual(['Empty since then'])
  })

  it('includes successful changes of this group from the activity log', () => {
    const entry: ActivityEntry = {
      id: 1,
      timeMs: 5 * MINUTE,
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
    const others = [
      { ...entry, id: 2, objectName: 'billing-2' },
      { ...entry, id: 3, error: 'refused' },
    ]
    const spans = [span(0, 10, 'a'), span(10, 20)]
    expect(groupEvents('billing', spans, [entry, ...others]).map(({ text }) => text)).toEqual([
      'Empty since then',
      'Reset offsets',
    ])
  })
})
