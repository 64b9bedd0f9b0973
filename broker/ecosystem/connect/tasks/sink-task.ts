/** Runs a sink task. An offset is committed only after the sink and the dead letter topic have the records before it. */

import { partitionKey } from '../../../base/index.ts'
import { type Consumer, isKafkaError, type TopicPartition } from '../../../client/index.ts'
import type { KafkaError } from '../../../protocol/index.ts'
import { beforeRecords } from '../errors.ts'
import type { RecordOrigin, SinkPlugin, SinkRecord, SinkTask } from '../plugin.ts'
import { DeadLetters } from './dead-letters.ts'
import { type RawRecord, RecordError } from './pipeline.ts'
import { quotePluginText, readClientOptions, type TaskContext, tolerate } from './task-context.ts'
import { TopicWatch } from './topic-watch.ts'

const COMMIT_INTERVAL_MS = 1_000
/** After a crash, the partitions of the old task are free again after this time. Java's default is 45 s. */
const SESSION_TIMEOUT_MS = 10_000
/** A sink is often created before its topic, and its first records should not wait long. */
const METADATA_REFRESH_MS = 2_000
const MAX_POLL_RECORDS = 2_000
/** The group has gone on without this member, or is rebalancing. The consumer joins again at its next poll. */
const REJOIN_ERRORS = new Set<KafkaError['errorName']>([
  'REBALANCE_IN_PROGRESS',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
])
/** A sink whose every write outlasts `max.poll.interval.ms` writes the same records forever, so this many losses in a row are a warning. */
const MAX_QUIET_LOSSES = 3

/** Returns the consumer group of a sink. */
export function sinkGroupId(config: Readonly<Record<string, string>>): string {
  return config['consumer.override.group.id'] ?? `connect-${config['name']}`
}

/** Resolves after a stop, when the offsets are committed. */
export async function runSinkTask(connector: SinkPlugin, context: TaskContext): Promise<void> {
  const { job, client, pipeline, plugin } = context
  const { settings } = pipeline
  const consumer = client.consumer({
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    metadataRefreshIntervalMs: METADATA_REFRESH_MS,
    maxPollRecords: MAX_POLL_RECORDS,
    ...readClientOptions(job, 'consumer').consumer,
    groupId: sinkGroupId(job.config),
    autoCommitIntervalMs: null,
  })
  const loop = new SinkLoop(consumer, context)
  const step = { stage: 'TASK_PUT', className: connector.name, label: 'the sink' } as const
  const task = await beforeRecords(() =>
    connector.open(settings, {
      ...plugin,
      taskId: job.taskId,
      notes: context.notes,
      noteChange: (topic, change) =>
        context.pipeline.changedValues.note({ label: step.label, prefix: '' }, topic, change),
      log: (text) => context.send({ type: 'log', text: quotePluginText(connector, text) }),
      warn: (text) => context.send({ type: 'warning', text: quotePluginText(connector, text) }),
      reject: ({ origin }, cause, options) =>
        loop.skip(origin, new RecordError(step, { cause, origin }), options),
    }),
  )
  try {
    // Once this task has joined the group, it can mistake the new rows of another task for old ones.
    if (task.checkRecreatedTopic)
      await new TopicWatch(context).check(task, settings.list('topics'), {
        fresh: true,
        signal: plugin.signal,
      })
    const topics =
      settings.text('topics.regex') === '' ? settings.list('topics') : settings.pattern('topics.regex')
    await consumer.subscribe(topics, {
      onRevoked: (partitions) => loop.release(task, partitions),
      onLost: () => loop.lose(task),
    })
    await loop.run(task)
  } finally {
    loop.forget() // after a failure, closing the consumer must not commit
    await consumer.close()
    await task.close?.()
  }
}

class SinkLoop {
  readonly #consumer: Consumer
  readonly #context: TaskContext
  readonly #deadLetters: DeadLetters
  readonly #topicWatch: TopicWatch
  /** The bytes of each record that the sink still holds, for its dead letter. */
  readonly #rawRecords = new WeakMap<RecordOrigin, RawRecord>()
  /** The last record of each partition that was passed on and is not committed. */
  readonly #lastRecords = new Map<string, RecordOrigin>()
  readonly #knownTopics = new Set<string>()
  /** True if the consumer has returned records that were not passed on. */
  #hasUndeliveredRecords = false
  /** How often the task has lost its partitions since its last commit. */
  #lossCount = 0

  constructor(consumer: Consumer, context: TaskContext) {
    this.#consumer = consumer
    this.#context = context
    this.#deadLetters = new DeadLetters(context)
    this.#topicWatch = new TopicWatch(context)
  }

  async run(task: SinkTask): Promise<void> {
    const { clock, signal } = this.#context.plugin
    let commitAtMs = 0
    while (!signal.aborted) {
      const rawRecords = await this.#consumer
        .poll({ signal, maxWaitMs: COMMIT_INTERVAL_MS })
        .catch((error: unknown) => (signal.aborted ? [] : Promise.reject(error)))
      const isCommitDue = signal.aborted || clock.monotonicMs() >= commitAtMs
      const replacedTopics = await this.#followTopics(task, isCommitDue)
      await this.#deliver(
        task,
        replacedTopics.length === 0
          ? rawRecords
          : rawRecords.filter(({ topic }) => !replacedTopics.includes(topic)),
      )
      if (!isCommitDue) continue
      await this.commit(task, false)
      commitAtMs = clock.monotonicMs() + COMMIT_INTERVAL_MS
    }
    await this.commit(task, true)
  }

  skip(
    origin: RecordOrigin,
    error: unknown,
    { rawRecord = this.#rawRecords.get(origin), isTolerated = false } = {},
  ): void {
    tolerate(error, this.#context, isTolerated)
    if (this.#rawRecords.has(origin)) this.#context.counts.writtenCount -= 1
    if (rawRecord !== undefined) this.#deadLetters.add(rawRecord, error)
  }

  async commit(task: SinkTask, isFinal: boolean): Promise<void> {
    if (this.#lastRecords.size === 0) return
    const keptRecords = new Map(
      ((await task.flush?.(isFinal)) ?? []).map((origin) => [partitionKey(origin), origin]),
    )
    await this.#deadLetters.flush()
    let unflushedCount = 0
    const offsets = [...this.#lastRecords].map(([key, { topic, partition, offset: lastOffset }]) => {
      const offset = keptRecords.get(key)?.offset ?? lastOffset + 1
      unflushedCount += lastOffset + 1 - offset
      // The position also passes the transaction markers, which would otherwise look like lag.
      const isAtPosition = offset > lastOffset && !this.#hasUndeliveredRecords
      return {
        topic,
        partition,
        offset: (isAtPosition ? this.#consumer.position(topic, partition) : null) ?? offset,
      }
    })
    try {
      await this.#consumer.commit(offsets)
    } catch (error) {
      if (!isKafkaError(error, REJOIN_ERRORS)) throw error
      // As in Java's WorkerSinkTask, the next owner of the partitions starts at the last commit, so no record is lost.
      return this.#context.send({
        type: 'log',
        text: `The offsets were not committed (${error.errorName}). The task joins its group again, and can write some records twice.`,
      })
    }
    this.#lossCount = 0
    for (const key of this.#lastRecords.keys()) if (!keptRecords.has(key)) this.#lastRecords.delete(key)
    this.#context.counts.unflushedCount = unflushedCount
  }

  async release(task: SinkTask, partitions: readonly TopicPartition[]): Promise<void> {
    await this.commit(task, true)
    // If the commit was refused, a later one must not overwrite the offsets of the next owner.
    for (const partition of partitions) this.#lastRecords.delete(partitionKey(partition))
  }

  lose(task: SinkTask): void {
    this.forget()
    task.discard?.()
    this.#context.counts.unflushedCount = 0
    this.#lossCount += 1
    if (this.#lossCount === MAX_QUIET_LOSSES)
      this.#context.send({
        type: 'warning',
        text: `The task has lost its partitions ${MAX_QUIET_LOSSES} times without a commit, so it writes the same records again. If its writes are slow, raise consumer.override.max.poll.interval.ms or lower consumer.override.max.poll.records.`,
      })
  }

  forget(): void {
    this.#lastRecords.clear()
  }

  /** Starts each replaced topic from its beginning, and returns those topics. */
  async #followTopics(task: SinkTask, isFresh: boolean): Promise<readonly string[]> {
    const names = [...this.#consumer.assignment(), ...this.#lastRecords.values()].map(({ topic }) => topic)
    const { missing, replaced } = await this.#topicWatch.check(task, names, {
      fresh: isFresh,
      // A stop still commits the last records.
      ...(this.#lastRecords.size === 0 && { signal: this.#context.plugin.signal }),
    })
    const endedKeys = [...this.#lastRecords].flatMap(([key, { topic }]) =>
      missing.includes(topic) || replaced.includes(topic) ? key : [],
    )
    // The sink has the only copy of the records that it keeps back, and their offsets mean nothing any more.
    if (endedKeys.length > 0) await task.flush?.(true)
    for (const key of endedKeys) this.#lastRecords.delete(key)
    const starts = this.#consumer
      .assignment()
      .flatMap(({ topic, partition }) => (replaced.includes(topic) ? { topic, partition, offset: 0 } : []))
    for (const { topic, partition } of starts) this.#consumer.seek(topic, partition, 0)
    if (starts.length > 0) await this.#consumer.commit(starts)
    return replaced
  }

  /** If a record fails, the records before it are delivered and committed, so that the task starts at the bad one. */
  async #deliver(task: SinkTask, rawRecords: readonly RawRecord[]): Promise<void> {
    const { pipeline, counts } = this.#context
    const records: SinkRecord[] = []
    const passedRecords: RawRecord[] = []
    let failure: { readonly error: unknown } | null = null
    for (const rawRecord of rawRecords) {
      try {
        const decoding = pipeline.decode(rawRecord)
        const decoded = decoding instanceof Promise ? await decoding : decoding
        const record = pipeline.transform(decoded)
        if (record === null) counts.filteredCount += 1
        else {
          this.#rawRecords.set(decoded.origin, rawRecord)
          records.push(record === decoded ? decoded : { ...record, origin: decoded.origin })
        }
      } catch (error) {
        try {
          this.skip(rawRecord, error, { rawRecord })
        } catch {
          failure = { error } // thrown below
          break
        }
      }
      passedRecords.push(rawRecord)
    }
    counts.readCount += passedRecords.length
    if (records.length > 0) await task.put(records)
    counts.writtenCount += records.length
    counts.unflushedCount += records.length
    for (const [index, record] of passedRecords.entries()) {
      const next = passedRecords[index + 1]
      if (next?.partition === record.partition && next.topic === record.topic) continue
      this.#lastRecords.set(partitionKey(record), {
        topic: record.topic,
        partition: record.partition,
        offset: record.offset,
      })
      if (!this.#knownTopics.has(record.topic)) this.#context.send({ type: 'topic', topic: record.topic })
      this.#knownTopics.add(record.topic)
    }
    if (failure === null) return
    this.#hasUndeliveredRecords = true
    await this.commit(task, true)
    throw failure.error
  }
}
