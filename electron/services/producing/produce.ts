/**
 * Produces one record for the UI. The user waits for the result, so the timeouts are short. If delivery fails, the
 * error message names the partition and states whether the record may have been written.
 */

import { type Clock, delay } from '#broker/base'
import type { KafkaClient, Producer, TopicMetadata } from '#broker/client'
import { int64FromJson, int64ToJson, KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { ProducedRecord, ProduceInput } from '#contract/kafka/producing'
import { RecordWrite } from '../../engines/change/index.ts'
import { toAppError } from '../../engines/cluster/index.ts'
import { PRODUCE_TIMEOUT_MS, type RecordParts, readTopicMetadata } from '../../engines/write/index.ts'

/**
 * The producer's `delivery.timeout.ms`. It expires before `PRODUCE_TIMEOUT_MS`, so that the user sees the producer's
 * more specific error.
 */
export const DELIVERY_TIMEOUT_MS = 12_000

/** How long to wait for a leaderless partition to get a leader. An election usually takes one or two seconds. */
const LEADER_WAIT_MS = 4_000
const LEADER_POLL_MS = 250

const NOT_WRITTEN_TEXT = 'Nothing was written.'
const MAYBE_WRITTEN_TEXT =
  'The record was sent and may have been written. Check the topic before you produce it again.'

export interface ProduceOptions {
  readonly client: Pick<KafkaClient, 'metadata'>
  readonly producer: () => Pick<Producer, 'send'>
  /** A record with a key has its partition. */
  readonly input: Pick<ProduceInput, 'topic' | 'timestampMs'> & RecordParts<Buffer | null>
  readonly clock: Clock
  readonly signal: AbortSignal
}

/**
 * @throws AppError with code `not-found`, `invalid-input`, `broker-error`, `timeout` or `outcome-unknown`; the abort
 * reason of the signal if nothing was written.
 */
export async function produceRecord(options: ProduceOptions): Promise<ProducedRecord> {
  const { input, clock } = options
  const deadlineMs = clock.monotonicMs() + PRODUCE_TIMEOUT_MS
  const { key, value } = input
  const partition = await resolvePartition(options).catch((error: unknown) => {
    throw toUnsentError(toAppError(error, `Producing to ${input.topic}`))
  })
  const sizeBytes = (key?.length ?? 0) + (value?.length ?? 0)
  const abortController = new AbortController()
  const stopTimer = clock.after(Math.max(1, deadlineMs - clock.monotonicMs()), () => abortController.abort())
  const write = new RecordWrite({ clock, signal: options.signal, deadline: abortController.signal })
  const startMs = clock.monotonicMs()
  try {
    const recordMetadata = await write.send(options.producer(), {
      topic: input.topic,
      partition,
      key,
      value,
      headers: input.headers,
      timestampMs: int64FromJson(input.timestampMs ?? clock.nowMs()),
    })
    return {
      partition: recordMetadata.partition,
      offset: recordMetadata.offset,
      timestampMs: int64ToJson(recordMetadata.timestampMs),
      sizeBytes,
      elapsedMs: clock.monotonicMs() - startMs,
    }
  } catch (error) {
    const { mayBeWritten } = write
    if (options.signal.aborted && !mayBeWritten) throw toUnsentError(options.signal.reason)
    if (options.signal.aborted)
      throw new AppError('outcome-unknown', `It was too late to cancel. ${MAYBE_WRITTEN_TEXT}`, {
        detail: { mayBeWritten },
      })
    throw toDeliveryError(error, {
      partitionLabel: describePartition(input.topic, partition),
      mayBeWritten,
      abortController,
    })
  } finally {
    stopTimer()
  }
}

/** Marks an error as one that came before anything was sent. */
export function toUnsentError(cause: unknown): unknown {
  if (!(cause instanceof AppError)) return cause
  const { code, message, isRetriable, detail, choices } = cause
  return new AppError(code, message, {
    isRetriable,
    choices,
    detail: { ...detail, mayBeWritten: false },
    cause,
  })
}

function toDeliveryError(
  error: unknown,
  delivery: {
    readonly partitionLabel: string
    readonly mayBeWritten: boolean
    readonly abortController: AbortController
  },
): unknown {
  const writeStatusText = delivery.mayBeWritten ? MAYBE_WRITTEN_TEXT : NOT_WRITTEN_TEXT
  const detail = { mayBeWritten: delivery.mayBeWritten }
  if (delivery.abortController.signal.aborted) {
    const seconds = PRODUCE_TIMEOUT_MS / 1_000
    return new AppError(
      'timeout',
      `${delivery.partitionLabel} did not acknowledge the record within ${seconds} s. ${writeStatusText}`,
      { isRetriable: true, detail, cause: error },
    )
  }
  if (!(error instanceof KafkaError)) return error
  const code = error.errorName === 'REQUEST_TIMED_OUT' ? 'timeout' : 'broker-error'
  const reason = error.message.replace(/\.$/, '')
  return new AppError(
    INVALID_RECORD_ERRORS.has(error.errorName) ? 'invalid-input' : code,
    `${delivery.partitionLabel} did not accept the record: ${reason} (${error.errorName}). ${writeStatusText}`,
    { isRetriable: error.isRetriable, detail: { ...detail, kafkaError: error.errorName }, cause: error },
  )
}

/** Errors that are caused by the record itself. */
const INVALID_RECORD_ERRORS: ReadonlySet<string> = new Set([
  'MESSAGE_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
])

/**
 * Returns the partition of the record and checks that it has a leader. Returns null if the record has neither a
 * partition nor a key. The producer then chooses the partition.
 */
async function resolvePartition(options: ProduceOptions): Promise<number | null> {
  const { clock, signal, input } = options
  const deadlineMs = clock.monotonicMs() + LEADER_WAIT_MS
  for (let isFresh = false; ; isFresh = true) {
    const topic = await readTopicMetadata({ client: options.client, topic: input.topic, signal, isFresh })
    const partition = checkPartition(input.partition, topic)
    const candidates = partition === null ? topic.partitions : [topic.partitions[partition]]
    if (candidates.some((candidate) => candidate !== undefined && candidate.leaderId >= 0)) return partition
    if (clock.monotonicMs() >= deadlineMs) {
      throw new AppError(
        'broker-error',
        partition === null
          ? `No partition of ${input.topic} has a leader: no broker can accept the record. ${NOT_WRITTEN_TEXT}`
          : `${describePartition(input.topic, partition)} has no leader: no broker can accept the record. ${NOT_WRITTEN_TEXT}`,
        { isRetriable: true, detail: { mayBeWritten: false } },
      )
    }
    await delay(clock, LEADER_POLL_MS, signal)
  }
}

function checkPartition(partition: number | null, { name, partitions }: TopicMetadata): number | null {
  if (partition !== null && partition >= partitions.length) {
    throw new AppError(
      'invalid-input',
      `Topic ${name} has no partition ${partition}; the last partition is ${partitions.length - 1}.`,
      { detail: { path: 'partition' } },
    )
  }
  return partition
}

function describePartition(topic: string, partition: number | null): string {
  return partition === null ? `The chosen partition of ${topic}` : `Partition ${partition} of ${topic}`
}
