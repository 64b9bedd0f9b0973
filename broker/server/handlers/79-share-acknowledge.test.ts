import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import {
  ACK,
  initializeShareState,
  loadSharePartition,
  readStoredState,
  ShareMember,
} from '../../testing/share-fixture.ts'

let cluster: ClusterFixture
let testCount = 0
let member: ShareMember
let otherMember: ShareMember
let sharePartitionKey: { groupId: string; topicId: string }

beforeAll(async () => {
  cluster = await ClusterFixture.start()
})
afterAll(() => cluster.stop())

/** Before each test, produces ten records and lets `member` acquire them. */
beforeEach(async () => {
  testCount += 1
  const topicId = await cluster.topic(`acknowledged-${testCount}`)
  sharePartitionKey = { groupId: `group-${testCount}`, topicId }
  const record = { timestampMs: Date.now(), key: null, value: Buffer.from('value') }
  await cluster.produce(`acknowledged-${testCount}`, { records: Array.from({ length: 10 }, () => record) })
  await initializeShareState(cluster, sharePartitionKey)
  await loadSharePartition(cluster, sharePartitionKey)
  member = await ShareMember.join(cluster, { ...sharePartitionKey, memberId: 'a' })
  otherMember = await ShareMember.join(cluster, { ...sharePartitionKey, memberId: 'b' })
  expect(await member.acquire()).toEqual([[0, 9, 1]])
  expect(await otherMember.acquire()).toEqual([])
})

describe('ShareAcknowledge', () => {
  it('stores acknowledgements before it responds', async () => {
    const ackErrorCode = await member.acknowledge([
      { first: 0, last: 1, types: [ACK.accept] },
      { first: 2, last: 5, types: [ACK.accept, ACK.release, ACK.reject, ACK.gap] },
    ])
    expect(ackErrorCode).toBe(0)
    expect((await readStoredState(cluster, sharePartitionKey))?.stateBatches).toEqual([
      { firstOffset: 0, lastOffset: 2, deliveryState: 2, deliveryCount: 1 },
      { firstOffset: 3, lastOffset: 3, deliveryState: 0, deliveryCount: 1 },
      { firstOffset: 4, lastOffset: 5, deliveryState: 4, deliveryCount: 1 },
    ])
    expect(await otherMember.acquire()).toEqual([[3, 3, 2]])
  })

  it('moves the start offset past acknowledged records', async () => {
    expect(await member.acknowledge([{ first: 0, last: 4, types: [ACK.accept] }])).toBe(0)
    expect(await member.acknowledge([{ first: 6, last: 6, types: [ACK.accept] }])).toBe(0)
    expect(await readStoredState(cluster, sharePartitionKey)).toMatchObject({
      startOffset: 5,
      stateBatches: [{ firstOffset: 6, lastOffset: 6, deliveryState: 2 }],
    })
  })

  it('accepts a repeated acknowledgement of records below the start offset', async () => {
    const acks = [{ first: 0, last: 4, types: [ACK.accept] }]
    expect(await member.acknowledge(acks)).toBe(0)
    expect(await member.acknowledge(acks)).toBe(0)
  })

  it.each([
    [
      'records that another member acquired',
      'other',
      [{ first: 0, last: 0, types: [1] }],
      'INVALID_RECORD_STATE',
    ],
    ['records that were not acquired', 'member', [{ first: 10, last: 11, types: [1] }], 'INVALID_REQUEST'],
    [
      'a range that ends after the last record',
      'member',
      [{ first: 9, last: 11, types: [1] }],
      'INVALID_REQUEST',
    ],
    ['a range that ends before its start', 'member', [{ first: 3, last: 2, types: [1] }], 'INVALID_REQUEST'],
    [
      'more acknowledge types than records',
      'member',
      [{ first: 3, last: 4, types: [1, 1, 1] }],
      'INVALID_REQUEST',
    ],
    ['a range without an acknowledge type', 'member', [{ first: 3, last: 4, types: [] }], 'INVALID_REQUEST'],
    ['an unknown acknowledge type', 'member', [{ first: 3, last: 4, types: [5] }], 'INVALID_REQUEST'],
    [
      'a lock renewal if `isRenewAck` is not set',
      'member',
      [{ first: 3, last: 4, types: [4] }],
      'INVALID_REQUEST',
    ],
    [
      'ranges in the wrong order',
      'member',
      [
        { first: 3, last: 4, types: [1] },
        { first: 2, last: 2, types: [1] },
      ],
      'INVALID_REQUEST',
    ],
  ] as const)('rejects %s', async (_, sender, acks, error) => {
    expect(await (sender === 'member' ? member : otherMember).acknowledge(acks)).toBe(errorCode(error))
  })

  it('changes no record of a partition if it rejects one of the ranges', async () => {
    const acks = [
      { first: 0, last: 1, types: [ACK.accept] },
      { first: 9, last: 10, types: [ACK.accept] },
    ]
    expect(await member.acknowledge(acks)).toBe(errorCode('INVALID_REQUEST'))
    expect((await readStoredState(cluster, sharePartitionKey))?.stateBatches).toEqual([])
    expect(await member.acknowledge([{ first: 0, last: 1, types: [ACK.accept] }])).toBe(0)
  })

  it('rejects a second acknowledgement of a record', async () => {
    const acks = [{ first: 5, last: 5, types: [ACK.accept] }]
    expect(await member.acknowledge(acks)).toBe(0)
    expect(await member.acknowledge(acks)).toBe(errorCode('INVALID_RECORD_STATE'))
  })

  it('refuses a renewal if the group has turned renewals off', async () => {
    const configs = [{ name: 'share.renew.acknowledge.enable', configOperation: 0, value: 'false' }]
    const resources = [{ resourceType: 32, resourceName: sharePartitionKey.groupId, configs }]
    await cluster.call(incrementalAlterConfigs, { resources, validateOnly: false }, { version: 1 })
    await expect
      .poll(() => member.acknowledge([{ first: 0, last: 9, types: [ACK.renew] }], { isRenewAck: true }))
      .toBe(errorCode('INVALID_RECORD_STATE'))
    expect(await member.acknowledge([{ first: 0, last: 9, types: [ACK.accept] }])).toBe(0)
  })

  it('keeps renewed records locked', async () => {
    expect(await member.acknowledge([{ first: 0, last: 9, types: [ACK.renew] }], { isRenewAck: true })).toBe(
      0,
    )
    expect(await otherMember.acquire()).toEqual([])
    expect(await member.acknowledge([{ first: 0, last: 9, types: [ACK.accept] }])).toBe(0)
  })

  it('applies the acknowledgements, closes the session and releases the remaining records if the session epoch is -1', async () => {
    expect(await member.acknowledge([{ first: 0, last: 3, types: [ACK.accept] }], { epoch: -1 })).toBe(0)
    expect(await otherMember.acquire()).toEqual([[4, 9, 2]])
    expect(await member.acknowledge([])).toBe(errorCode('SHARE_SESSION_NOT_FOUND'))
  })

  it.each([
    ['the initial session epoch (0)', 0, 'INVALID_SHARE_SESSION_EPOCH'],
    ['an unexpected session epoch', 9, 'INVALID_SHARE_SESSION_EPOCH'],
  ] as const)('rejects %s', async (_, epoch, error) => {
    const acks = [{ first: 0, last: 0, types: [1] }]
    expect(await member.acknowledge(acks, { epoch })).toBe(errorCode(error))
  })

  it('returns FENCED_STATE_EPOCH after the share state was initialized again, and then loads the new state', async () => {
    await initializeShareState(cluster, sharePartitionKey, { stateEpoch: 1, startOffset: 5 })
    const acks = [{ first: 0, last: 0, types: [ACK.accept] }]
    expect(await member.acknowledge(acks)).toBe(errorCode('FENCED_STATE_EPOCH'))
    expect(await otherMember.acquire({ maxWaitMs: 2_000 })).toEqual([[5, 9, 1]])
  })
})
