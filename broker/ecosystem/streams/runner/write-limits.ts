/** What a broker refuses. A refused record would abort its whole transaction, again after each restart, so tasks check first. */

import type { Clock } from '../../../base/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { encodeBatch } from '../../../protocol/index.ts'
import { StreamsError } from '../streams-error.ts'
import type { WrittenRecord } from '../task/task-context.ts'
import type { RunContext } from './runner-types.ts'

/** More than a batch header and the framing of one record. */
export const BATCH_OVERHEAD_BYTES = 128
/** More than the framing of one header. */
const HEADER_OVERHEAD_BYTES = 10
const UNLIMITED = Number.POSITIVE_INFINITY

/** The limits of one topic. */
export interface WriteLimits {
  readonly topic: string
  readonly maxBytes: number
  /** How far a timestamp may be before and after the clock. */
  readonly beforeMs: number
  readonly afterMs: number
  readonly needsKey: boolean
  /** The broker deletes a record whose timestamp is older. */
  readonly retentionMs: number
}

/** A topic whose configs the user may not read has no known limits. */
export async function readWriteLimits(
  { options, signal }: RunContext,
  names: readonly string[],
): Promise<Map<string, WriteLimits>> {
  if (names.length === 0) return new Map()
  const topics = await options.client.admin.describeConfigs(
    [...new Set(names)].map((name) => ({ type: 'topic', name })),
    { signal },
  )
  return new Map(
    topics.map(({ name: topic, configs }) => {
      const textOf = (name: string) => configs.find((config) => config.name === name)?.value
      const limitOf = (name: string) => Number(textOf(name) ?? UNLIMITED)
      const timeLimitOf = (side: string) =>
        textOf('message.timestamp.type') === 'LogAppendTime'
          ? UNLIMITED
          : Math.min(
              limitOf(`message.timestamp.${side}.max.ms`),
              limitOf('message.timestamp.difference.max.ms'),
            )
      const needsKey = textOf('cleanup.policy')?.includes('compact') ?? false
      const isDeletedByTime =
        textOf('cleanup.policy')?.includes('delete') &&
        textOf('message.timestamp.type') !== 'LogAppendTime' &&
        limitOf('retention.ms') >= 0
      return [
        topic,
        {
          topic,
          needsKey,
          retentionMs: isDeletedByTime ? limitOf('retention.ms') : UNLIMITED,
          maxBytes: limitOf('max.message.bytes'),
          beforeMs: timeLimitOf('before'),
          afterMs: timeLimitOf('after'),
        },
      ]
    }),
  )
}

/** The limits of time. */
export type TimeLimits = Pick<WriteLimits, 'topic' | 'beforeMs' | 'afterMs'>

/**
 * Returns the limits that the topics of a query would get, so that a run without topics skips the same records. There are
 * none if the user may not read the configs of the brokers.
 */
export async function readDefaultTimeLimits(client: KafkaClient, signal: AbortSignal): Promise<TimeLimits> {
  const { brokers } = await client.metadata({ topics: [], signal })
  const [broker] = await client.admin.describeConfigs(
    brokers.slice(0, 1).map(({ brokerId }) => ({ type: 'broker', name: String(brokerId) })),
    { signal },
  )
  const textOf = (name: string) =>
    broker?.configs.find((config) => config.name === `log.message.timestamp.${name}`)?.value
  const afterMs = textOf('type') === 'LogAppendTime' ? UNLIMITED : Number(textOf('after.max.ms') ?? UNLIMITED)
  return { topic: 'the topics of a persistent query', beforeMs: UNLIMITED, afterMs }
}

/** Returns a function that says why the topic refuses a timestamp, or null. It rarely reads the clock. */
export function createTimeCheck(
  { topic, beforeMs, afterMs }: TimeLimits,
  clock: Pick<Clock, 'nowMs'>,
): (timestampMs: number) => string | null {
  let nowMs = clock.nowMs()
  return (timestampMs) => {
    if (timestampMs > nowMs + afterMs || beforeMs < nowMs) nowMs = clock.nowMs()
    if (timestampMs <= nowMs + afterMs && timestampMs >= nowMs - beforeMs) return null
    const isFuture = timestampMs > nowMs
    const config = `message.timestamp.${isFuture ? 'after' : 'before'}.max.ms`
    return `The time ${timestampMs} is too far in the ${isFuture ? 'future' : 'past'} for ${topic}, whose ${config} is ${isFuture ? afterMs : beforeMs}. Correct the time, or raise this limit. Its default is the broker config log.${config}`
  }
}

/** Returns a function that says why the topic refuses a record, or null. */
export function createWriteCheck(
  limits: WriteLimits,
  clock: Clock,
): (record: WrittenRecord) => StreamsError | null {
  const { topic, maxBytes, needsKey } = limits
  const checkTime = createTimeCheck(limits, clock)
  return (record) => {
    if (record.key === null && needsKey)
      return new StreamsError('invalid-value', `The record has no key, but ${topic} is compacted`)
    let sizeBytes = BATCH_OVERHEAD_BYTES + (record.key?.length ?? 0) + (record.value?.length ?? 0)
    for (const { key, value } of record.headers)
      sizeBytes += HEADER_OVERHEAD_BYTES + 3 * key.length + (value?.length ?? 0)
    if (sizeBytes > maxBytes) sizeBytes = encodeBatch({ records: [record], compression: 'none' }).length
    if (sizeBytes > maxBytes)
      return new StreamsError(
        'invalid-value',
        `The record needs ${sizeBytes} bytes, but max.message.bytes of ${topic} is ${maxBytes}`,
      )
    const problem = checkTime(record.timestampMs)
    return problem === null ? null : new StreamsError('invalid-timestamp', problem)
  }
}
