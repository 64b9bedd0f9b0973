import type { StoreReader } from './dsl/processor-types.ts'
import type { DropHook, Header, RecordErrorHandler, TraceHook } from './records.ts'
import { prepareSerdes } from './runner/read-batch.ts'
import { openSerdes } from './runner/start-checks.ts'
import type { Deserializer, Serializer } from './serdes/serde.ts'
import { serdes } from './serdes/serdes.ts'
import { StateStore } from './state/state-store.ts'
import { createStoreReader } from './state/store-reader.ts'
import { StreamsError, unknownStoreError } from './streams-error.ts'
import { AsyncCalls } from './task/async-calls.ts'
import { type InputRecord, NO_HEADERS } from './task/input-record.ts'
import { Task, topicKey } from './task/task.ts'
import type { TaskHost, TopicRef, WrittenRecord } from './task/task-context.ts'
import { StepCounts } from './task/task-context.ts'
import type { TaskInput } from './task/task-input.ts'
import type { Topology, TopologyLayout } from './topology.ts'

/** One input may cause this many records to be processed. A topology that feeds itself could run forever. */
const MAX_RECORDS_PER_INPUT = 1_000_000

/** A record that a topology wrote. */
export interface OutputRecord<K = Buffer | null, V = Buffer | null> {
  readonly topic: string
  readonly key: K
  readonly value: V
  readonly timestampMs: number
  readonly headers: readonly Header[]
}

/** A record for `TestDriver.pipe`. */
export interface TestRecord {
  readonly topic: string
  readonly key: Buffer | null
  readonly value: Buffer | null
  /** Default: the driver's wall clock. */
  readonly timestampMs?: number | undefined
  readonly headers?: readonly Header[]
  /** What `RecordContext` reports. The defaults are 0 and a count per topic. */
  readonly partition?: number
  readonly offset?: number
}

/** Writes typed records to a topology. */
export interface TestInput<K, V> {
  pipe(key: K | null, value: V | null, timestampMs?: number): void
  pipeAsync(key: K | null, value: V | null, timestampMs?: number): Promise<void>
}

/** Reads typed records that a topology wrote. */
export interface TestOutput<K, V> {
  read(): OutputRecord<K | null, V | null>[]
  /** Lets the serdes ask their registry first. */
  readAsync(): Promise<OutputRecord<K | null, V | null>[]>
}

/** The options of a `TestDriver`. */
export interface TestDriverOptions {
  readonly onRecordError?: RecordErrorHandler
  readonly onDrop?: DropHook
  readonly trace?: TraceHook
  /** The start of the driver's wall clock. Default: 0. */
  readonly wallClockMs?: number
  /** If false, lookups and records near the end of the grace period give the results of a cluster, not Java's. Default: true. */
  readonly followsJava?: boolean
  /** Starts with the rows that this driver has in stores of the same name, as an upgraded application does. */
  readonly stateFrom?: TestDriver | undefined
}

/**
 * Runs a topology synchronously and without a broker. Like Java's TopologyTestDriver with the cache off, it runs all
 * steps in one task, has one partition per topic, and emits every update.
 */
export class TestDriver {
  readonly #task: Task
  readonly #globalTask: Task
  readonly #layout: TopologyLayout
  readonly #calls = new AsyncCalls({ after })
  #whenOpen: Promise<void> | null = null
  #whenSettled: Promise<void> | null = null
  readonly #stores = new Map<string, StateStore>()
  readonly #nextOffsets = new Map<string, number>()
  /** The inputs that have records. Among equal timestamps, the first is next. */
  readonly #readyInputs = new Set<TaskInput>()
  #written: { readonly topic: TopicRef; readonly record: WrittenRecord }[] = []
  #output: OutputRecord[] = []
  #wallClockMs: number

  constructor({ layout }: Topology, options: TestDriverOptions = {}) {
    this.#layout = layout
    this.#wallClockMs = options.wallClockMs ?? 0
    for (const spec of layout.nodes.flatMap(({ stores }) => stores))
      this.#stores.set(spec.name, new StateStore(spec))
    const { followsJava = true } = options
    if (followsJava) for (const store of this.#stores.values()) store.edgeMs = 0
    if (options.stateFrom !== undefined) this.#restoreFrom(options.stateFrom)
    const host: TaskHost = {
      partition: 0,
      followsJava,
      calls: this.#calls,
      isCacheEnabled: false,
      trace: options.trace,
      onDrop: options.onDrop,
      onRecordError: options.onRecordError,
      monotonicMs: () => 0,
      nowMs: () => this.#wallClockMs,
      store: ({ name }) => this.#store(name),
      output: (topic) => ({
        partitionCount: 1,
        write: (record) => void this.#written.push({ topic, record }),
      }),
      counts: () => new StepCounts(),
    }
    this.#globalTask = new Task(layout.global.nodes, host)
    this.#task = new Task(
      layout.nodes.filter((node) => !layout.global.nodes.includes(node)),
      host,
    )
  }

  /**
   * Processes a record and all that follows from it. A registry serde or an asynchronous step needs `pipeAsync`.
   * @throws StreamsError `missing-topic` if no source reads the topic, or `record-failed`.
   */
  pipe(record: TestRecord): void {
    const { timestampMs = this.#wallClockMs, headers = NO_HEADERS } = record
    if (!this.#enqueue({ name: record.topic, isInternal: false }, { ...record, timestampMs, headers }))
      throw new StreamsError('missing-topic', `The topology does not read the topic ${record.topic}`)
    this.#run()
  }

  /** Like `pipe`, but lets the serdes ask their registry, and waits for asynchronous steps. */
  async pipeAsync(record: TestRecord): Promise<void> {
    this.#whenOpen ??= openSerdes(this.#layout, ({ name }) => name)
    await this.#whenOpen
    for (const input of [...this.#globalTask.inputs, ...this.#task.inputs])
      if (topicKey(input.topic) === record.topic) await prepareSerdes(input, [record])
    this.pipe(record)
    await this.settle()
  }

  /** Waits for the calls of asynchronous steps, and processes their results. */
  async settle(): Promise<void> {
    while (this.#calls.size > 0) {
      // Callers share one wait, or each would pass the same results on.
      this.#whenSettled ??= this.#calls.settle().finally(() => (this.#whenSettled = null))
      await this.#whenSettled
      this.#run()
    }
  }

  /** Removes and returns the records of a topic, or of all topics that are not internal, in the order of writing. */
  read(topic?: string): OutputRecord[] {
    if (this.#calls.size > 0)
      throw new StreamsError(
        'state-unavailable',
        'Asynchronous steps have not ended. Await pipeAsync or settle first',
      )
    const isRead = (record: OutputRecord) => topic === undefined || record.topic === topic
    const records = this.#output.filter(isRead)
    this.#output = this.#output.filter((record) => !isRead(record))
    return records
  }

  /** Returns a typed way to `pipe`. The default serdes are `serdes.string` and `serdes.json()`. */
  input<K = string, V = unknown>(
    topic: string,
    options: { readonly key?: Serializer<K>; readonly value?: Serializer<V> } = {},
  ): TestInput<K, V> {
    const { key: keySerde = serdes.string, value: valueSerde = serdes.json() } = options
    const write = (serializer: Serializer<unknown>, item: unknown) =>
      item === null ? null : serializer.serialize(item)
    const toRecord = (key: K | null, value: V | null, timestampMs?: number) => ({
      topic,
      key: write(keySerde, key),
      value: write(valueSerde, value),
      timestampMs,
    })
    let whenOpen: Promise<unknown> | undefined
    return {
      pipe: (...parts) => this.pipe(toRecord(...parts)),
      pipeAsync: async (...parts) => {
        whenOpen ??= Promise.all([
          keySerde.open?.({ topic, isKey: true, isWritten: true }),
          valueSerde.open?.({ topic, isKey: false, isWritten: true }),
        ])
        await whenOpen
        await this.pipeAsync(toRecord(...parts))
      },
    }
  }

  /** Returns a typed way to `read`, with the same default serdes. */
  output<K = string, V = unknown>(
    topic: string,
    options: { readonly key?: Deserializer<K>; readonly value?: Deserializer<V> } = {},
  ): TestOutput<K, V> {
    // Without a serde, K is string.
    const { key = serdes.string as Deserializer<unknown> as Deserializer<K>, value = serdes.json<V>() } =
      options
    const decode = (record: OutputRecord) => ({
      ...record,
      key: record.key === null ? null : key.deserialize(record.key),
      value: record.value === null ? null : value.deserialize(record.value),
    })
    return {
      read: () => this.read(topic).map(decode),
      readAsync: async () => {
        await this.settle()
        const records = this.read(topic)
        await key.prepare?.(records.flatMap((record) => record.key ?? []))
        await value.prepare?.(records.flatMap((record) => record.value ?? []))
        return records.map(decode)
      },
    }
  }

  /** Moves the wall clock, and runs the timers that are due. */
  advanceWallClock(durationMs: number): void {
    this.#wallClockMs += durationMs
    this.#task.runWallClockTimers()
    this.#run()
  }

  /** Moves stream time without a record, so that windows close. On a cluster, only records move it. */
  advanceStreamTime(timeMs: number): void {
    this.#task.advanceStreamTime(timeMs)
    this.#run()
  }

  /** @throws StreamsError `invalid-option` if the topology has no such store. */
  store<K, V>(name: string): StoreReader<K, V> {
    const store = this.#store(name)
    return createStoreReader(() => [store], 'current')
  }

  #restoreFrom(other: TestDriver): void {
    for (const [name, source] of other.#stores) {
      const store = this.#stores.get(name)
      for (const entry of source.entries()) {
        const value = Buffer.from(entry.bytes ?? '', 'latin1')
        store?.restore({ key: source.changelogKey(entry), value, timestampMs: entry.timestampMs })
      }
      store?.commit()
    }
  }

  #store(name: string): StateStore {
    const store = this.#stores.get(name)
    if (store === undefined) throw unknownStoreError(name, [...this.#stores.keys()])
    return store
  }

  #run(): void {
    for (let count = 0; count < MAX_RECORDS_PER_INPUT; count += 1) {
      this.#collectOutput()
      let next: TaskInput | undefined
      for (const input of this.#readyInputs)
        if (next === undefined || input.headTimestampMs() < next.headTimestampMs()) next = input
      if (next === undefined) return
      this.#readyInputs.delete(next)
      if (next.size > 1) this.#readyInputs.add(next)
      this.#task.process(next)
    }
    throw new StreamsError(
      'invalid-topology',
      `One input caused more than ${MAX_RECORDS_PER_INPUT} records. Does the topology feed itself?`,
    )
  }

  #collectOutput(): void {
    for (const store of this.#stores.values()) store.commit()
    const written = this.#written
    this.#written = []
    for (const { topic, record } of written) {
      const { key, value, timestampMs, headers } = record
      if (!topic.isInternal) this.#output.push({ topic: topic.name, key, value, timestampMs, headers })
      this.#enqueue(topic, { key, value, timestampMs, headers })
    }
  }

  /** Returns false if no source reads the topic. */
  #enqueue(
    topic: TopicRef,
    record: Omit<InputRecord, 'topic' | 'partition' | 'offset'> & Pick<TestRecord, 'partition' | 'offset'>,
  ): boolean {
    const { partition = 0, offset = this.#nextOffsets.get(topicKey(topic)) ?? 0 } = record
    this.#nextOffsets.set(topicKey(topic), offset + 1)
    const [globalInput, input] = [this.#globalTask, this.#task].map((task) => {
      const found = task.inputs.find((candidate) => topicKey(candidate.topic) === topicKey(topic))
      found?.add([{ ...record, topic: topic.name, partition, offset }])
      return found
    })
    if (globalInput !== undefined) this.#globalTask.process(globalInput)
    if (input !== undefined) this.#readyInputs.add(input)
    return (globalInput ?? input) !== undefined
  }
}

/** The time limit of a call is real time, because the driver's wall clock stands still. */
function after(delayMs: number, task: () => void): () => void {
  const signal = AbortSignal.timeout(delayMs)
  signal.addEventListener('abort', task)
  return () => signal.removeEventListener('abort', task)
}
