/** A day of one group in `__consumer_offsets`, among the commits of another, and the truth about it. */
import { DAY_MS, HOUR_MS } from '#broker/base/units'
import { encodeMarkerBatch } from '#broker/protocol/control-record'
import { type CoordinatorRecord, encodeRecords, NO_EXPIRY } from '#broker/server/group/records'
import { Dice } from '#broker/testing/simulation/world/dice'

export const NIGHT = {
  groupId: 'prod.billing-service.customer-account-listener-0',
  topic: 'prod.eu-west-1.billing.accounts.v1',
}
const COMMIT_MS = 5_000
/** Each partition gets a record this often. */
export const RECORD_MS = 10_000

export interface NightOptions {
  readonly partitionCount: number
  /** What the other group writes beside each commit. */
  readonly noiseBytes: number
  readonly hasTransactions: boolean
  /** As librdkafka does. */
  readonly commitsOnlyChanges: boolean
  readonly resumes: boolean
}

export function createNight(seed: number, nowMs: number, options: NightOptions) {
  const { partitionCount, noiseBytes, hasTransactions, commitsOnlyChanges, resumes } = options
  const dice = new Dice(seed).fork()
  const startMs = nowMs - DAY_MS + HOUR_MS
  const stopMs = nowMs - Math.round(dice.spread(5, 9) * HOUR_MS)
  const resumeMs = resumes ? stopMs + 3 * HOUR_MS : Infinity
  /** The number of records before this time. */
  const endAt = (timeMs: number) => Math.ceil((timeMs - startMs) / RECORD_MS)
  const toRecord = (group: string, partition: number, offset: number, metadata = ''): CoordinatorRecord => ({
    type: 'offset',
    group,
    topic: NIGHT.topic,
    partition,
    value: {
      offset,
      leaderEpoch: -1,
      metadata,
      commitTimestamp: nowMs,
      expireTimestamp: NO_EXPIRY,
      topicId: '0'.repeat(22),
    },
  })
  const commitAll = (offset: number) =>
    Array.from({ length: partitionCount }, (_, partition) => toRecord(NIGHT.groupId, partition, offset))
  const batches: { readonly timeMs: number; readonly encode: () => Buffer; readonly count: number }[] = []
  const commits: { readonly timeMs: number; readonly offset: number }[] = []
  const producer = { producerId: 7, producerEpoch: 0 }
  const write = (timeMs: number, offset: number, isCommit: boolean) => {
    const encode = () =>
      encodeRecords(commitAll(offset), timeMs - 900, hasTransactions ? producer : undefined)
    batches.push({ timeMs: timeMs - 900, encode, count: partitionCount })
    if (hasTransactions)
      batches.push({
        timeMs,
        encode: () => encodeMarkerBatch({ ...producer, timestampMs: timeMs, isCommit, coordinatorEpoch: 0 }),
        count: 1,
      })
    if (isCommit) commits.push({ timeMs: hasTransactions ? timeMs : timeMs - 900, offset })
  }
  let offset = 0
  for (let timeMs = startMs + COMMIT_MS + 1_234; timeMs < nowMs; timeMs += COMMIT_MS) {
    const isWorking = timeMs < stopMs || timeMs >= resumeMs
    const next = Math.min(offset + 3, endAt(timeMs - 2_000))
    if (isWorking && hasTransactions && dice.chance(0.2)) write(timeMs, 0, false)
    else if (isWorking && (next > offset || !commitsOnlyChanges)) write(timeMs, (offset = next), true)
    batches.push({
      timeMs,
      encode: () => encodeRecords([toRecord('other', 0, 1, 'x'.repeat(noiseBytes))], timeMs),
      count: 1,
    })
  }
  const lagAt = (timeMs: number) =>
    partitionCount * (endAt(timeMs) - (commits.findLast((commit) => commit.timeMs <= timeMs)?.offset ?? 0))
  return { startMs, stopMs, resumeMs, batches, offset, endAt, lagAt }
}
