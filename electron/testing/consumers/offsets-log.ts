/** The only partition of `__consumer_offsets` in a scenario. Members of both group protocols are stored in the classic format. */

import { encodeConsumerSubscription } from '#broker/protocol/consumer-protocol'
import { writeBaseOffset } from '#broker/protocol/record-batch'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol/special-timestamps'
import { type CoordinatorRecord, encodeRecords, NO_EXPIRY } from '#broker/server/group/records'
import type { SimulatedGroup } from './simulated-group.ts'

export class OffsetsLog {
  /** Each record is one batch, so its index is its offset. */
  readonly #entries: { readonly timeMs: number; readonly record: CoordinatorRecord }[] = []
  readonly #states = new Map<string, string | number>()

  get endOffset(): number {
    return this.#entries.length
  }

  /** Appends what has changed since the last call. */
  record(groups: readonly SimulatedGroup[], timeMs: number): void {
    const write = (key: string, state: string | number, createRecord: () => CoordinatorRecord) => {
      if ((this.#states.get(key) ?? '') !== state) this.#entries.push({ timeMs, record: createRecord() })
      this.#states.set(key, state)
    }
    for (const { groupId: group, commits, members, rebalanceUntilSecond, settings } of groups) {
      for (const [{ key, topic, partition }, offset] of commits)
        write(`${group} ${key}`, offset, () => ({
          type: 'offset',
          group,
          topic,
          partition,
          value: {
            offset,
            leaderEpoch: -1,
            metadata: '',
            commitTimestamp: timeMs,
            expireTimestamp: NO_EXPIRY,
            topicId: '0'.repeat(22),
          },
        }))
      // A classic group is stored at the end of a rebalance, and when it becomes empty.
      if (settings.protocol === 'classic' && rebalanceUntilSecond !== null && members.length > 0) continue
      write(group, members.map(({ id, positions }) => `${id} ${positions.size}`).join(), () => ({
        type: 'group',
        group,
        value: {
          protocolType: 'consumer',
          generation: 1,
          protocol: 'range',
          leader: members[0]?.id ?? null,
          currentStateTimestamp: timeMs,
          members: members.map(({ id, topics }) => ({
            memberId: id,
            groupInstanceId: null,
            clientId: 'service',
            clientHost: '/10.0.0.1',
            rebalanceTimeout: 300_000,
            sessionTimeout: 45_000,
            subscription: encodeConsumerSubscription({ topics, userData: null }),
            assignment: Buffer.alloc(0),
          })),
        },
      }))
    }
  }

  findOffset(timestampMs: number): number {
    if (timestampMs === EARLIEST_TIMESTAMP) return 0
    return timestampMs === LATEST_TIMESTAMP
      ? this.endOffset
      : this.#entries.findIndex(({ timeMs }) => timeMs >= timestampMs)
  }

  read(fromOffset: number, maxBytes: number): Buffer {
    const batches = this.#entries.slice(fromOffset).map(({ timeMs, record }, index) => {
      const batch = encodeRecords([record], timeMs)
      writeBaseOffset(batch, 0, fromOffset + index)
      return batch
    })
    return Buffer.concat(batches).subarray(0, maxBytes)
  }
}
