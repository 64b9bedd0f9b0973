/** Writes the records that queries could not handle to a topic, which the stream KSQL_PROCESSING_LOG reads. */
import type { Clock } from '../../../base/clock.ts'
import { describeError, type Logger } from '../../../base/logger.ts'
import { KIB } from '../../../base/units.ts'
import type { RecordError } from '../../streams/index.ts'
import type { ClusterTopics } from './cluster-topics.ts'

/** A topic in the wrong format must not be copied into the log. Queries still count every error. */
const MAX_ENTRIES_PER_SECOND = 100
const MAX_PENDING_ENTRIES = 1_000
const MAX_RECORD_BYTES = 16 * KIB
const MAX_MESSAGE_LENGTH = 1_000

/** The errors of one query. */
export class ErrorTally {
  errorCount = 0
  lastError: (RecordError['origin'] & { readonly message: string }) | null = null

  add({ origin: { topic, partition, offset }, error }: Pick<RecordError, 'origin' | 'error'>): void {
    this.errorCount += 1
    this.lastError = { topic, partition, offset, message: describeError(error).slice(0, MAX_MESSAGE_LENGTH) }
  }
}

interface LogParts {
  readonly topic: string
  readonly topics: ClusterTopics
  readonly clock: Clock
  readonly logger: Logger
  readonly execute: (sql: string) => Promise<unknown>
}

/** The topic and the stream are created at the first error. */
export class ProcessingLog {
  readonly #parts: LogParts
  #whenCreated: Promise<unknown> | null = null
  #pendingCount = 0
  #second = { startMs: 0, count: 0 }

  constructor(parts: LogParts) {
    this.#parts = parts
  }

  write(queryId: string, recordError: RecordError): void {
    const { topic, topics, clock, logger, execute } = this.#parts
    const nowMs = clock.nowMs()
    if (Math.abs(nowMs - this.#second.startMs) >= 1_000) this.#second = { startMs: nowMs, count: 0 }
    // A query on the log would answer each error with another.
    if (recordError.origin.topic === topic) return
    if (this.#second.count >= MAX_ENTRIES_PER_SECOND || this.#pendingCount >= MAX_PENDING_ENTRIES) return
    this.#second.count += 1
    this.#pendingCount += 1
    const value = Buffer.from(JSON.stringify(toEntry(queryId, recordError, nowMs)))
    this.#whenCreated ??= execute(createStatement(topic))
    void this.#whenCreated
      .then(() => topics.produce({ topic, key: null, value, timestampMs: nowMs }))
      .catch((error: unknown) => {
        if (this.#whenCreated !== null)
          logger.warn('the processing log cannot be written', { error: describeError(error) })
        this.#whenCreated = null
      })
      .finally(() => (this.#pendingCount -= 1))
  }
}

function createStatement(topic: string): string {
  return `CREATE STREAM IF NOT EXISTS KSQL_PROCESSING_LOG (
  logger STRING, level STRING, time BIGINT,
  message STRUCT<
    type INT,
    deserializationError STRUCT<target STRING, errorMessage STRING, recordB64 STRING, \`topic\` STRING>,
    recordProcessingError STRUCT<errorMessage STRING>,
    serializationError STRUCT<target STRING, errorMessage STRING>>,
  record STRUCT<topic STRING, partition INT, offset BIGINT, key BYTES, value BYTES>
) WITH (KAFKA_TOPIC = '${topic}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);`
}

/** `message` has the fields and type numbers of ksqlDB's log. `record` is Loupe's addition. */
function toEntry(
  queryId: string,
  { stage, step, error, part: target, origin, keyBytes, valueBytes }: RecordError,
  time: number,
) {
  const errorMessage = describeError(error).slice(0, MAX_MESSAGE_LENGTH)
  const [key, value] = [keyBytes, valueBytes].map((bytes) => bytes?.toString('base64', 0, MAX_RECORD_BYTES))
  const { topic, partition, offset } = origin
  const message =
    stage === 'deserialize'
      ? {
          type: 0,
          deserializationError: { target, errorMessage, recordB64: target === 'key' ? key : value, topic },
        }
      : stage === 'serialize'
        ? { type: 3, serializationError: { target, errorMessage } }
        : { type: 1, recordProcessingError: { errorMessage } }
  return {
    logger: `processing.${queryId}.${step}`,
    level: 'ERROR',
    time,
    message,
    record: { topic, partition, offset, key, value },
  }
}
