/** Makes a fake broker serve a partition log and a consumer group. */
import { delay, type ManualClock } from '../../base/clock.ts'
import { encodeConsumerAssignment } from '../../protocol/consumer-protocol.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { heartbeat } from '../../protocol/generated/heartbeat.ts'
import { joinGroup } from '../../protocol/generated/join-group.ts'
import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { offsetCommit } from '../../protocol/generated/offset-commit.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { BATCH_FIELD_POSITIONS, writeCrc } from '../../protocol/record-batch.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import type { ErrorName } from '../../protocol/schema/errors.ts'
import type { FakeBroker } from '../../testing/fake-broker.ts'

/** Describes a fake partition log that contains the offsets `start` to `end - 1`. */
export interface FakeLog {
  start: number
  end: number
  /** The batch at this offset has a valid header and checksum, but invalid gzip data. */
  readonly undecodableOffset?: number
}

/**
 * Makes the broker respond to ListOffsets and Fetch requests. Each batch has one record, and the offsets range from
 * `start` to `end - 1`. A fetch at the log end offset waits for its `maxWaitMs`.
 */
export function serveLog(broker: FakeBroker, log: FakeLog, clock: ManualClock): void {
  broker.on(listOffsets, (request) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => ({
        partitionIndex,
        errorCode: 0,
        offset: timestamp === -2 ? log.start : log.end,
      })),
    })),
  }))
  broker.on(fetch, async (request, version) => {
    const isAtEnd = request.topics.every(({ partitions }) =>
      partitions.every((fetchPartition) => fetchPartition.fetchOffset === log.end),
    )
    if (isAtEnd) await delay(clock, request.maxWaitMs)
    return {
      responses: request.topics.map(({ topic, topicId, partitions }) => ({
        ...(version >= 13 ? { topicId } : { topic }),
        partitions: partitions.map(({ partition, fetchOffset }) => {
          const isInRange = fetchOffset >= log.start && fetchOffset <= log.end
          const offsets = Array.from(
            { length: isInRange ? log.end - fetchOffset : 0 },
            (_, index) => fetchOffset + index,
          )
          return {
            partitionIndex: partition,
            errorCode: isInRange ? 0 : errorCode('OFFSET_OUT_OF_RANGE'),
            highWatermark: log.end,
            records: Buffer.concat(
              offsets.map((offset) => {
                const batch = encodeBatch({
                  baseOffset: offset,
                  records: [{ timestampMs: 1, key: null, value: Buffer.from(`v${offset}`) }],
                })
                return offset === log.undecodableOffset ? markAsGzip(batch) : batch
              }),
            ),
          }
        }),
      })),
    }
  })
}

/**
 * Makes the broker act as the coordinator of a group with one member. To fail the next request of an API, call
 * `state.nextErrors.set(apiName, error)`.
 */
export function serveGroup(broker: FakeBroker, partitions: readonly number[]) {
  const state = {
    nextErrors: new Map<string, ErrorName>(),
    committed: new Map<number, number>(),
    joinCount: 0,
    generation: 0,
  }
  const takeNextErrorCode = (api: string) => {
    const name = state.nextErrors.get(api)
    state.nextErrors.delete(api)
    return name === undefined ? 0 : errorCode(name)
  }
  broker.on(joinGroup, (request, version) => {
    state.joinCount += 1
    const joinError = takeNextErrorCode('JoinGroup')
    const needsMemberId = version >= 4 && request.memberId === ''
    if (joinError !== 0 || needsMemberId) {
      return {
        errorCode: joinError === 0 ? errorCode('MEMBER_ID_REQUIRED') : joinError,
        protocolName: '',
        leader: '',
        memberId: joinError === 0 ? 'member-1' : request.memberId,
        members: [],
      }
    }
    state.generation += 1
    const memberId = request.memberId === '' ? 'member-1' : request.memberId
    return {
      errorCode: 0,
      generationId: state.generation,
      protocolType: 'consumer',
      protocolName: request.protocols[0]?.name ?? '',
      leader: memberId,
      memberId,
      members: [{ memberId, metadata: request.protocols[0]?.metadata ?? Buffer.alloc(0) }],
    }
  })
  broker.on(syncGroup, (request) => ({
    errorCode: takeNextErrorCode('SyncGroup'),
    protocolType: 'consumer',
    protocolName: request.protocolName,
    assignment:
      request.assignments[0]?.assignment ??
      encodeConsumerAssignment({ assignedPartitions: [{ topic: 't', partitions }] }),
  }))
  broker.on(heartbeat, () => ({ errorCode: takeNextErrorCode('Heartbeat') }))
  broker.on(leaveGroup, () => ({ errorCode: 0, members: [] }))
  serveOffsets(broker, partitions, { committed: state.committed, takeNextErrorCode })
  return state
}

function serveOffsets(
  broker: FakeBroker,
  partitions: readonly number[],
  store: { readonly committed: Map<number, number>; readonly takeNextErrorCode: (api: string) => number },
): void {
  broker.on(offsetFetch, (request, version) => {
    const groupOffsets = {
      errorCode: 0,
      topics: [
        {
          name: 't',
          partitions: partitions.map((partitionIndex) => ({
            partitionIndex,
            committedOffset: store.committed.get(partitionIndex) ?? -1,
            metadata: '',
            errorCode: 0,
          })),
        },
      ],
    }
    return version >= 8
      ? { groups: [{ groupId: request.groups[0]?.groupId ?? '', ...groupOffsets }] }
      : groupOffsets
  })
  broker.on(offsetCommit, (request) => {
    const errorCode = store.takeNextErrorCode('OffsetCommit')
    return {
      topics: request.topics.map(({ name, partitions: requestedPartitions }) => ({
        name,
        partitions: requestedPartitions.map(({ partitionIndex, committedOffset }) => {
          if (errorCode === 0) store.committed.set(partitionIndex, Number(committedOffset))
          return { partitionIndex, errorCode }
        }),
      })),
    }
  })
}

function markAsGzip(batch: Buffer): Buffer {
  batch.writeInt16BE(1, BATCH_FIELD_POSITIONS.attributes)
  writeCrc(batch, 0, batch.length)
  return batch
}
