import { describe, expect, it } from 'vitest'
import { exactFigure, numberOf } from '#contract/figure'
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import { sumPartitionLags } from '#logic/health/lag'
import { type GroupTableRow, partitionRows, rowKey } from './partition-rows.ts'

const partition = (
  topic: string,
  index: number,
  overrides: Partial<GroupPartition> = {},
): GroupPartition => ({
  topic,
  partition: index,
  committedOffset: 100,
  startOffset: 0,
  endOffset: 110,
  lagRecords: 10,
  metadata: '',
  memberIds: ['m1'],
  error: null,
  ...overrides,
})

const groupDetail = (partitions: GroupPartition[], memberIds: readonly string[] = ['m1']): GroupDetail => ({
  groupId: 'g',
  caveats: [],
  state: 'Stable',
  kind: 'classic',
  protocolType: 'consumer',
  protocolName: 'range',
  coordinatorId: 1,
  epochs: null,
  members: memberIds.map((memberId) => ({
    memberId,
    instanceId: null,
    clientId: 'app',
    host: '/127.0.0.1',
    assignments: [],
    modern: null,
  })),
  partitions,
  lag: sumPartitionLags(partitions, 0),
  sampledAtMs: 1,
})

const AGES = new Map([
  ['orders/2', exactFigure(40, 0)],
  ['orders/10', exactFigure(90, 0)],
])
const NO_COLLAPSED_TOPICS: ReadonlySet<string> = new Set()
const buildRows = (
  group: GroupDetail,
  collapsedTopics = NO_COLLAPSED_TOPICS,
  previousRows: readonly GroupTableRow[] = [],
) => partitionRows({ detail: group, delays: AGES, collapsedTopics, previousRows })

describe('partitionRows', () => {
  it('sorts by topic and partition number', () => {
    const group = groupDetail([
      partition('orders', 10, { lagRecords: 900 }),
      partition('orders', 2),
      partition('clicks', 1),
    ])
    expect(buildRows(group).map(rowKey)).toEqual([
      't/clicks',
      'p/clicks/1',
      't/orders',
      'p/orders/2',
      'p/orders/10',
    ])
  })

  it('uses the largest partition age as the age of the topic, and 0 as the age of a partition without lag', () => {
    const group = groupDetail([
      partition('orders', 2),
      partition('orders', 10),
      partition('clicks', 1, { lagRecords: 0 }),
    ])
    expect(buildRows(group).map(({ delay }) => numberOf(delay))).toEqual([0, 0, 90, 40, 90])
  })

  it('adds up the lag of each topic and scales the bars to the highest lag', () => {
    const rows = buildRows(
      groupDetail([partition('a', 0, { lagRecords: 30 }), partition('a', 1, { lagRecords: 60 })]),
    )
    expect(rows[0]).toMatchObject({ kind: 'topic', lag: { kind: 'exact', value: 90 } })
    expect(rows.slice(1).map((row) => row.kind === 'partition' && row.ratio)).toEqual([0.5, 1])
  })

  it('returns a null lag and a ratio of 0 if no offset is committed', () => {
    const rows = buildRows(groupDetail([partition('a', 0, { committedOffset: null, lagRecords: null })]))
    expect(rows[0]).toMatchObject({ lag: { kind: 'unknown' } })
    expect(rows[1]).toMatchObject({ ratio: 0 })
  })

  it('marks the lag of a topic as partial if the lag of a partition is unknown', () => {
    const rows = buildRows(
      groupDetail([partition('a', 0), partition('a', 1, { endOffset: null, lagRecords: null })]),
    )
    expect(rows[0]).toMatchObject({ lag: { kind: 'atLeast', roughValue: 10 } })
  })

  it('marks a partition as unassigned only if the group has members', () => {
    const unassignedPartitions = [partition('a', 0, { memberIds: [] })]
    expect(buildRows(groupDetail(unassignedPartitions))[1]).toMatchObject({ isUnassigned: true })
    expect(buildRows(groupDetail(unassignedPartitions, []))[1]).toMatchObject({ isUnassigned: false })
  })

  it('hides the partitions of a collapsed topic', () => {
    const group = groupDetail([partition('a', 0), partition('b', 0)])
    expect(buildRows(group, new Set(['a'])).map(rowKey)).toEqual(['t/a', 't/b', 'p/b/0'])
  })

  it('reuses the previous rows that have not changed', () => {
    const rowsBefore = buildRows(groupDetail([partition('a', 0), partition('a', 1)]))
    const rowsAfter = buildRows(
      groupDetail([partition('a', 0), partition('a', 1, { committedOffset: 105, lagRecords: 5 })]),
      NO_COLLAPSED_TOPICS,
      rowsBefore,
    )
    expect(rowsAfter[1]).toBe(rowsBefore[1])
    expect(rowsAfter[2]).not.toBe(rowsBefore[2])
  })

  it('lists all members of a shared partition in a stable order', () => {
    const groupWithTwoOwners = () =>
      groupDetail([partition('a', 0, { memberIds: ['m2', 'm1'] })], ['m1', 'm2'])
    const rowsBefore = buildRows({ ...groupWithTwoOwners(), kind: 'share' })
    expect(rowsBefore[1]).toMatchObject({
      isUnassigned: false,
      owners: [
        { name: 'app 1', memberId: 'm1', index: 0 },
        { name: 'app 2', memberId: 'm2', index: 1 },
      ],
    })
    expect(buildRows(groupWithTwoOwners(), NO_COLLAPSED_TOPICS, rowsBefore)[1]).toBe(rowsBefore[1])
    const groupWithOneOwner = groupDetail([partition('a', 0, { memberIds: ['m2'] })], ['m1', 'm2'])
    expect(buildRows(groupWithOneOwner, NO_COLLAPSED_TOPICS, rowsBefore)[1]).not.toBe(rowsBefore[1])
  })
})
