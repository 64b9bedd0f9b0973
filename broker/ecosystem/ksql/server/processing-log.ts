/** Writes the records that queries could not handle to a topic, which the stream KSQL_PROCESSING_LOG reads. */

import { assert, type Clock, describeError, fieldsOf, KIB, type Logger } from '../../../base/index.ts'
import type { DropHook, DropReason, RecordError } from '../../streams/index.ts'
import { type Command, type DataSource, KsqlEngine, MemoryCluster } from '../engine/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { ClusterTopics } from './cluster-topics.ts'

/** A topic in the wrong format must not be copied into the log. Queries still count every error. */
const MAX_ENTRIES_PER_SECOND = 100
const MAX_PENDING_ENTRIES = 1_000
const MAX_RECORD_BYTES = 16 * KIB
const MAX_MESSAGE_LENGTH = 1_000
const MAX_CAUSES = 8
const DROP_TEXTS: Partial<Record<DropReason['type'], string>> = {
  late: 'The record was dropped as late.',
  'null-key': 'The record was skipped, because its key is null.',
  'invalid-timestamp': 'The record was skipped, because it has no valid time.',
}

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
  readonly topic: () => string
  readonly findSinkTopic: (queryId: string) => string | undefined
  readonly topics: ClusterTopics
  readonly clock: Clock
  readonly logger: Logger
}

/** The topic is created with the first entry, or for the first persistent query that reads it. */
export class ProcessingLog {
  readonly #parts: LogParts
  #whenCreated: Promise<unknown> | null = null
  #pendingCount = 0
  #second = { startMs: 0, count: 0 }

  constructor(parts: LogParts) {
    this.#parts = parts
  }

  createTopic(): Promise<void> {
    const { topic, topics } = this.#parts
    return topics.create({ name: topic(), partitionCount: 1, replicationFactor: null, configs: {} })
  }

  write(queryId: string, error: RecordError): void {
    this.#add(error.origin, () => toEntry(queryId, error, this.#parts.findSinkTopic(queryId)))
  }

  /** Logs the error that has stopped a query. Its id stands for the thread, since all queries share one. */
  writeFailure(queryId: string, error: unknown): void {
    this.#add(null, () => ({
      logger: `processing.${queryId}`,
      level: 'ERROR',
      message: { type: 4, kafkaStreamsThreadError: { ...describeCauses(error), threadName: queryId } },
    }))
  }

  /** Logs the drops that are no errors, and that the query does not ask for. */
  writeDrop(queryId: string, drop: Parameters<DropHook>[0]): void {
    if (DROP_TEXTS[drop.reason.type] === undefined) return
    this.#add(drop.origin, () => ({
      ...toEntry(queryId, {
        ...drop,
        stage: 'process',
        error: describeDrop(drop),
        part: null,
        keyBytes: null,
        valueBytes: null,
      }),
      level: 'WARN',
    }))
  }

  #add(origin: RecordError['origin'] | null, createEntry: () => object): void {
    const { topics, clock, logger } = this.#parts
    const topic = this.#parts.topic()
    const nowMs = clock.nowMs()
    if (Math.abs(nowMs - this.#second.startMs) >= 1_000) this.#second = { startMs: nowMs, count: 0 }
    // A query on the log would answer each error with another.
    if (origin?.topic === topic) return
    if (this.#second.count >= MAX_ENTRIES_PER_SECOND || this.#pendingCount >= MAX_PENDING_ENTRIES) return
    this.#second.count += 1
    this.#pendingCount += 1
    const value = Buffer.from(JSON.stringify({ ...createEntry(), time: nowMs }))
    this.#whenCreated ??= this.createTopic()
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

/**
 * Returns ksqlDB's name for the topic: the service id, which is `default_` there, and `ksql_processing_log`. An older Loupe put `_`
 * between them. A server keeps that name while the topic exists or a stored statement names it, so that its readers miss no entry.
 */
export async function findLogTopic(
  serviceId: string,
  topics: Pick<ClusterTopics, 'describe'>,
  commands: readonly Command[],
): Promise<string> {
  const formerName = `${serviceId}_ksql_processing_log`
  if (serviceId === 'default' || JSON.stringify(commands).includes(`"${formerName}"`)) return formerName
  const former = await topics.describe(formerName).catch((error: unknown) => {
    if (error instanceof KsqlError) return null // without the right to see the topic, the server has not written it
    throw error
  })
  return former === null ? `${serviceId}ksql_processing_log` : formerName
}

/** Returns the stream, without creating anything. */
export async function declareLogStream(topic: string): Promise<DataSource> {
  const { statement, text } = parseStatement(`CREATE STREAM KSQL_PROCESSING_LOG (
  logger STRING, level STRING, time BIGINT,
  message STRUCT<
    type INT,
    deserializationError STRUCT<target STRING, errorMessage STRING, recordB64 STRING, cause ARRAY<STRING>, \`topic\` STRING>,
    recordProcessingError STRUCT<errorMessage STRING, record STRING, cause ARRAY<STRING>>,
    productionError STRUCT<errorMessage STRING>,
    serializationError STRUCT<target STRING, errorMessage STRING, record STRING, cause ARRAY<STRING>, \`topic\` STRING>,
    kafkaStreamsThreadError STRUCT<errorMessage STRING, threadName STRING, cause ARRAY<STRING>>>,
  record STRUCT<topic STRING, partition INT, offset BIGINT, key BYTES, value BYTES>
) WITH (KAFKA_TOPIC = '${topic}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);`)
  assert(statement.kind === 'createSource', 'the statement declares a stream')
  const engine = new KsqlEngine(new MemoryCluster())
  await engine.execute({ statement, text })
  return engine.catalog.getSource(statement.name)
}

function describeDrop({ reason, timestampMs }: Parameters<DropHook>[0]): string {
  const times =
    reason.type === 'late'
      ? ` Its time is ${timestampMs}. Its window closed at ${reason.windowEndMs + reason.graceMs}, and the stream time is ${reason.streamTimeMs}.`
      : ''
  return `${DROP_TEXTS[reason.type]}${times}`
}

/** An error without a cause is its own. */
function describeCauses(error: unknown): { readonly errorMessage: string; readonly cause: string[] } {
  const toText = (each: unknown) => describeError(each).slice(0, MAX_MESSAGE_LENGTH)
  const cause: string[] = []
  for (let each = fieldsOf(error)['cause'] ?? error; cause.length < MAX_CAUSES;) {
    cause.push(toText(each))
    each = fieldsOf(each)['cause']
    if (each === undefined || each === null) break
  }
  return { errorMessage: toText(error), cause }
}

/** `message` has the fields and type numbers of ksqlDB's log. `record` is Loupe's addition. */
function toEntry(
  queryId: string,
  { stage, step, error, part: target, origin, keyBytes, valueBytes }: RecordError,
  sinkTopic?: string,
) {
  const { errorMessage, cause } = describeCauses(error)
  const [key, value] = [keyBytes, valueBytes].map((bytes) => bytes?.toString('base64', 0, MAX_RECORD_BYTES))
  const { topic, partition, offset } = origin
  const processing = { type: 1, recordProcessingError: { errorMessage, cause } }
  const message = {
    deserialize: {
      type: 0,
      deserializationError: { target, errorMessage, recordB64: target === 'key' ? key : value, cause, topic },
    },
    process: processing,
    reported: processing,
    write: { type: 2, productionError: { errorMessage } },
    serialize: { type: 3, serializationError: { target, errorMessage, cause, topic: sinkTopic } },
  }[stage]
  return {
    logger: `processing.${queryId}.${step}`,
    level: 'ERROR',
    message,
    record: { topic, partition, offset, key, value },
  }
}
