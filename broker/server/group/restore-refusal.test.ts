import { expect, it } from 'vitest'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { ClusterImage } from '../metadata/cluster-image.ts'
import { RestoreImage } from '../metadata/restore.ts'
import { NO_EXPIRY } from './records.ts'
import { FormerMembers, findRestoreRefusal } from './restore-refusal.ts'

const PARTITION = { topic: 'orders', partition: 0 }
const image = new ClusterImage()
image.restore = new RestoreImage({
  ...RestoreImage.NONE.record,
  restoredAtMs: 1_000,
  firstLeaderEpoch: 10_000,
  readers: [
    { ...PARTITION, clientId: 'app', correlationId: 40, endOffset: 25 },
    ...['worker', 'reader'].map((clientId) => ({ ...PARTITION, clientId, correlationId: -1, endOffset: 25 })),
  ],
  members: ['app', 'worker', 'worker'].map((clientId) => ({ groupId: 'billing', clientId })),
  commits: [{ ...PARTITION, groupId: 'billing', offset: 20 }],
})

/** A consumer without membership that has read 25 records, and commits without a leader epoch. The snapshot has 5. */
const OLD_CONSUMER = {
  clientId: 'app',
  softwareName: 'apache-kafka-java',
  firstCorrelationId: 41,
  hasFetchedOffsets: false,
  generationId: -1,
  offset: 25,
  leaderEpoch: -1,
  savedOffset: 5,
  commitTimestamp: 999,
  nowMs: 2_000,
}

it.each([
  ['the position of an old consumer', {}, 'UNKNOWN_MEMBER_ID'],
  ['its last commit', { offset: 20 }, 'UNKNOWN_MEMBER_ID'],
  ['an offset that shows that it has gone back', { offset: 19 }, null],
  ['an offset that the old log did not have', { offset: 26 }, null],
  ['an offset that skips nothing', { savedOffset: 25 }, null],
  ['an offset after a commit in the new log', { commitTimestamp: 1_000 }, null],
  ['another client', { clientId: 'tool' }, null],
  ['a new process with the same client id', { firstCorrelationId: 3 }, null],
  ['a client that has asked for its offsets', { hasFetchedOffsets: true }, null],
  [
    'a former member of another library',
    { clientId: 'worker', softwareName: 'unknown', firstCorrelationId: 0 },
    'UNKNOWN_MEMBER_ID',
  ],
  ['a reader of another library', { clientId: 'reader', softwareName: 'unknown' }, null],
  ['its rewind', { clientId: 'worker', softwareName: 'unknown', offset: 0 }, 'UNKNOWN_MEMBER_ID'],
  [
    'a later rewind by a tool',
    { clientId: 'worker', softwareName: 'unknown', offset: 0, nowMs: 61_000 },
    null,
  ],
  ['a member', { generationId: 1 }, null],
  ['a new leader epoch', { leaderEpoch: 10_000 }, null],
  ['a member with a discarded epoch', { generationId: 1, leaderEpoch: 0 }, 'ILLEGAL_GENERATION'],
  ['epoch 0 from another library', { softwareName: 'sarama', leaderEpoch: 0 }, null],
])('decides on %s', (_name, difference, error) => {
  const { generationId, offset, leaderEpoch, savedOffset, commitTimestamp, nowMs, ...client } = {
    ...OLD_CONSUMER,
    ...difference,
  }
  const storedOffset = {
    offset: savedOffset,
    leaderEpoch: -1,
    metadata: '',
    commitTimestamp,
    expireTimestamp: NO_EXPIRY,
    topicId: ZERO_UUID,
  }
  const offsets = { offset: { ...PARTITION, offset, leaderEpoch, metadata: '' }, storedOffset, nowMs }
  expect(findRestoreRefusal(image, { groupId: 'billing', generationId, client }, offsets)).toBe(error)
})

it.each([
  ['a former member', {}, true],
  ['a new process with its client id', { firstCorrelationId: 3 }, false],
  ['a member that has joined again', { joined: ['app'] }, false],
  ['one of two members with the same client id', { clientId: 'worker', joined: ['worker'] }, true],
  ['a reader without a group', { clientId: 'reader' }, false],
  ['a member after a slow start', { firstFetchAtMs: 20_000, nowMs: 29_000 }, true],
  ['a member that never joins again', { nowMs: 12_000 }, false],
  ['a client long after the restore', { firstFetchAtMs: 61_000, nowMs: 61_000 }, false],
])('decides whether to hold back the fetch of %s', (_name, difference, isHeld) => {
  const { joined, firstFetchAtMs, nowMs, ...client } = {
    ...OLD_CONSUMER,
    joined: [],
    firstFetchAtMs: 2_000,
    ...difference,
  }
  const listMembers = () => joined.map((clientId) => ({ groupId: 'billing', clientId }))
  const formerMembers = new FormerMembers(listMembers)
  formerMembers.mustRejoin(image, client, firstFetchAtMs)
  expect(formerMembers.mustRejoin(image, client, nowMs)).toBe(isHeld)
})
