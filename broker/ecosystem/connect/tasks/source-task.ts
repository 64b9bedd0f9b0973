/** Runs a source task. An offset is stored only after all records before it; with exactly-once, in their transaction. */
import {
  type BatchRecord,
  BatchSendError,
  type Producer,
  type TransactionalProducer,
} from '../../../client/index.ts'
import { parseJsonNode } from '../../../data/index.ts'
import { ConnectError } from '../../../data/serde/index.ts'
import type { EncodedRecords, OffsetFields, SourceBatch, SourcePlugin, SourceTarget } from '../plugin.ts'
import { type Settings, withPrefix } from '../settings.ts'
import { readWorkerNames } from '../worker-options.ts'
import { transformEncoded } from './encoded-records.ts'
import { readOffsetFields, toOffsetKey, toPartitionId, writeOffsetFields } from './offset-json.ts'
import { RecordError } from './pipeline.ts'
import {
  ensureTopic,
  type NewTopic,
  quotePluginText,
  readClientOptions,
  type TaskContext,
  tolerate,
} from './task-context.ts'

/** Java's default is a minute. A second limits the duplicates after a crash, and frees PostgreSQL's WAL sooner. */
const COMMIT_DELAY_MS = 1_000
/** With the boundary `poll`, batches that arrive within this time share a transaction. */
const POLL_COMMIT_DELAY_MS = 100
const PRODUCE_STEP = { stage: 'KAFKA_PRODUCE', className: 'producer', label: 'the producer' } as const

/** Resolves after a stop, when the offsets are committed. */
export async function runSourceTask(connector: SourcePlugin, context: TaskContext): Promise<void> {
  const { job, plugin } = context
  const failure = new AbortController()
  const signal = AbortSignal.any([plugin.signal, failure.signal])
  const target = (await connector.openTarget?.(context.pipeline.settings, plugin)) ?? {
    client: context.client,
    offsetTopic: readWorkerNames(job.options).offsetTopic,
  }
  const writer = new SourceWriter(context, target, (error) => failure.abort(error))
  const offsets = new Map(
    job.offsets.map(([partition, offset]) => [
      toPartitionId(readOffsetFields(parseJsonNode(partition))),
      offset,
    ]),
  )
  const step = { stage: 'TASK_POLL', className: connector.name, label: 'the source' } as const
  const batches = connector.read(context.pipeline.settings, {
    ...plugin,
    signal,
    taskId: job.taskId,
    notes: context.notes,
    batchBytes: readClientOptions(job, 'producer', connector).producer.batchBytes,
    storedOffset: (partition) => {
      const offset = offsets.get(toPartitionId(partition))
      return offset === undefined ? null : readOffsetFields(parseJsonNode(offset))
    },
    onCommitted: (listener) => void writer.commitListeners.push(listener),
    beforeCommit: (listener) => void writer.prepareListeners.push(listener),
    log: (text) => context.send({ type: 'log', text: quotePluginText(connector, text) }),
    warn: (text) => context.send({ type: 'warning', text: quotePluginText(connector, text) }),
    reject: (cause) => tolerate(new RecordError(step, { cause, origin: undefined }), context),
  })
  try {
    for await (const batch of batches) {
      await writer.write(batch)
      if (signal.aborted) break
    }
  } catch (error) {
    // After a stop, the source throws only because its reads were aborted.
    if (!signal.aborted) {
      await writer.salvage()
      throw error
    }
  }
  failure.signal.throwIfAborted()
  await writer.commit()
}

class SourceWriter {
  readonly commitListeners: ((offset: OffsetFields) => void)[] = []
  readonly prepareListeners: (() => Promise<void>)[] = []
  readonly #context: TaskContext
  readonly #target: SourceTarget
  readonly #onFailure: (error: unknown) => void
  readonly #producer: Producer | TransactionalProducer
  readonly #commitDelayMs: number
  readonly #knownTopics = new Set<string>()
  /** By the JSON of their partition. */
  #pendingOffsets = new Map<string, OffsetFields>()
  #pendingSends: Promise<void>[] = []
  #sendError: unknown = null
  #isInitialized = false
  #isInTransaction = false
  #cancelCommit: (() => void) | null = null
  /** Writes and commits take turns, so that a transaction contains whole batches. */
  #lastOperation: Promise<unknown> = Promise.resolve()

  constructor(context: TaskContext, target: SourceTarget, onFailure: (error: unknown) => void) {
    const { job, pipeline } = context
    const { client } = target
    const { transactionalId } = job
    const options = readClientOptions(job, 'producer', pipeline.connector).producer
    this.#context = context
    this.#target = target
    this.#onFailure = onFailure
    this.#producer =
      transactionalId === null
        ? client.producer(options)
        : client.transactionalProducer({ ...options, transactionalId })
    const isInterval = pipeline.settings.text('transaction.boundary') === 'interval'
    const transactionDelayMs = isInterval
      ? pipeline.settings.number('transaction.boundary.interval.ms')
      : POLL_COMMIT_DELAY_MS
    this.#commitDelayMs = transactionalId === null ? COMMIT_DELAY_MS : transactionDelayMs
  }

  /** Resolves when the records are in the producer's buffer. */
  async write({ records, encoded, partition, offset }: SourceBatch): Promise<void> {
    const parts: readonly EncodedRecords[] =
      encoded === undefined
        ? [...(await this.#encode(records))].map(([topic, list]) => ({ topic, records: list }))
        : transformEncoded(encoded, this.#context)
    await this.#enqueue(async () => {
      for (const part of parts) {
        await this.#prepare(part.topic)
        await this.#producer.waitForBufferSpace()
        this.#send(part)
      }
      if (partition !== undefined && offset !== undefined)
        this.#pendingOffsets.set(writeOffsetFields(partition), offset)
    })
    this.#cancelCommit ??= this.#context.plugin.clock.after(
      this.#commitDelayMs,
      () => void this.commit().catch(this.#onFailure),
    )
  }

  commit(): Promise<void> {
    this.#cancelCommit?.()
    this.#cancelCommit = null
    return this.#enqueue(async () => {
      const offsets = this.#pendingOffsets
      this.#pendingOffsets = new Map()
      await Promise.all(this.#pendingSends.splice(0))
      if (this.#sendError !== null) throw this.#sendError
      for (const listener of this.prepareListeners) await listener()
      const { plugin } = this.#context
      const records = [...offsets].map(([partition, offset]) => ({
        key: Buffer.from(toOffsetKey(plugin.connectorName, partition)),
        value: Buffer.from(writeOffsetFields(offset)),
      }))
      if (records.length > 0) {
        await this.#begin()
        await this.#producer.sendBatch(this.#target.offsetTopic, records)
      }
      if (this.#isInTransaction && 'commit' in this.#producer) await this.#producer.commit()
      this.#isInTransaction = false
      for (const offset of offsets.values()) for (const listener of this.commitListeners) listener(offset)
    })
  }

  /** After a failure, commits the whole batches before it, so that a restart does not repeat them. */
  async salvage(): Promise<void> {
    await this.commit().catch(() => null) // the first error says more, and the worker aborts an open transaction
  }

  /** After one operation has failed, all later ones fail too, so no offset can pass the records that it lost. */
  #enqueue(operation: () => Promise<void>): Promise<void> {
    const result = this.#lastOperation.then(operation)
    this.#lastOperation = result
    return result
  }

  async #encode(records: SourceBatch['records']): Promise<Map<string, BatchRecord[]>> {
    const { pipeline, counts } = this.#context
    const recordsByTopic = new Map<string, BatchRecord[]>()
    for (const record of records) {
      counts.readCount += 1
      try {
        const transformed = pipeline.transform(record)
        if (transformed === null) {
          counts.filteredCount += 1
          continue
        }
        const encoding = pipeline.encode(transformed)
        const encoded = encoding instanceof Promise ? await encoding : encoding
        recordsByTopic.getOrInsert(transformed.topic, []).push(encoded)
      } catch (error) {
        tolerate(error, this.#context)
      }
    }
    return recordsByTopic
  }

  async #prepare(topic: string): Promise<void> {
    if (!this.#knownTopics.has(topic)) {
      await ensureTopic(this.#target.client, describeNewTopic(this.#context.pipeline.settings, topic))
      this.#knownTopics.add(topic)
      this.#context.send({ type: 'topic', topic })
    }
    await this.#begin()
  }

  async #begin(): Promise<void> {
    if (this.#isInTransaction || !('begin' in this.#producer)) return
    if (!this.#isInitialized) await this.#producer.init()
    this.#isInitialized = true
    await this.#producer.begin()
    this.#isInTransaction = true
  }

  #send({ topic, records, onWritten, describeTooLarge }: EncodedRecords): void {
    const { counts } = this.#context
    const send = async () => {
      try {
        const { offsets } = await this.#producer.sendBatch(topic, records)
        counts.writtenCount += records.length
        onWritten?.(offsets)
      } catch (error) {
        if (!(error instanceof BatchSendError)) throw error
        for (const [index, sendError] of error.errorByIndex) {
          if (Reflect.get(sendError, 'errorName') !== 'MESSAGE_TOO_LARGE') throw sendError
          const text = describeTooLarge?.(index)
          const cause = text === undefined ? sendError : new ConnectError(text, { cause: sendError })
          const recordError = new RecordError(PRODUCE_STEP, { cause, origin: undefined })
          // A transaction cannot skip a record that it has sent.
          if (this.#isInTransaction) throw recordError
          tolerate(recordError, this.#context)
        }
        counts.writtenCount += records.length - error.errorByIndex.size
        onWritten?.(
          error.sent.offsets.map((offset, index) => (error.errorByIndex.has(index) ? null : offset)),
        )
      }
    }
    this.#pendingSends.push(
      send().catch((error: unknown) => {
        this.#sendError ??= error
        this.#onFailure(error)
      }),
    )
  }
}

/** Applies the first `topic.creation` group that matches, on top of the group `default`. */
function describeNewTopic(settings: Settings, name: string): NewTopic {
  const matches = (setting: string) =>
    settings.list(setting).some((source) => settings.pattern(setting, source).test(name))
  const group = settings
    .list('topic.creation.groups')
    .find(
      (alias) => matches(`topic.creation.${alias}.include`) && !matches(`topic.creation.${alias}.exclude`),
    )
  const {
    partitions = '-1',
    'replication.factor': replicas = '-1',
    include: _include,
    exclude: _exclude,
    ...configs
  } = {
    ...withPrefix(settings.config, 'topic.creation.default.'),
    ...withPrefix(settings.config, `topic.creation.${group ?? 'default'}.`),
  }
  return {
    name,
    partitionCount: Number(partitions),
    replicationFactor: Number(replicas),
    configs: new Map(Object.entries(configs)),
  }
}
