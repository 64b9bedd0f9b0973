/** An environment without a cluster: topics and schemas in memory, and a TestDriver for each query. The clock stands at 0. */
import type { SchemaText } from '../../../data/serde/index.ts'
import {
  type Header,
  type OutputRecord,
  type RecordError,
  StreamsError,
  TestDriver,
} from '../../streams/index.ts'
import type { FunctionRegistry } from '../functions/function-types.ts'
import { captureOf } from '../plan/data-source.ts'
import type { SchemaRegistryAccess } from '../plan/schema-access.ts'
import { refuseDrop, stopsQuery } from '../plan/stops-query.ts'
import { KsqlError, toKsqlError } from '../types/ksql-error.ts'
import type { PersistentQuery } from './catalog.ts'
import type { Command } from './command.ts'
import type {
  EngineEnvironment,
  InsertedRecord,
  NewTopic,
  StopReason,
  TopicFacts,
} from './engine-environment.ts'
import { DEFAULT_RETENTION_MS, topicRetentionMsOf } from './topic-retention.ts'

/** The most records in all topics together. It ends queries that feed each other in a circle. */
const MAX_RECORDS = 1_000_000

/** A schema registry that checks no compatibility. */
export class MemoryRegistry implements SchemaRegistryAccess {
  readonly #schemas = new Map<number, SchemaText>()
  readonly #latestIds = new Map<string, number>()

  async findById(id: number | string): Promise<SchemaText | null> {
    return this.#schemas.get(Number(id)) ?? null
  }

  async findLatest(subject: string) {
    const id = this.#latestIds.get(subject)
    const schema = id === undefined ? undefined : this.#schemas.get(id)
    return id === undefined || schema === undefined ? null : { id, schema }
  }

  /** `wantedId` sets the id, as an import does. */
  async register(subject: string, schema: SchemaText, wantedId?: number): Promise<number> {
    const known = [...this.#schemas].find(
      ([, other]) => other.type === schema.type && other.text === schema.text,
    )
    let id = wantedId ?? known?.[0] ?? 1
    while (wantedId === undefined && known === undefined && this.#schemas.has(id)) id += 1
    this.#schemas.set(id, schema)
    this.#latestIds.set(subject, id)
    return id
  }

  deleteSubject(subject: string): void {
    this.#latestIds.delete(subject)
  }
}

interface RunningQuery {
  readonly query: PersistentQuery
  readonly driver: TestDriver
  readonly topics: readonly string[]
  isPaused: boolean
  /** The number of records in the cluster's log that it has seen. */
  position: number
}

/** The cluster. Nothing is processed until `settle` or `pipe` is called. */
export class MemoryCluster implements EngineEnvironment {
  readonly registry = new MemoryRegistry()
  readonly topics = new Map<string, TopicFacts>()
  readonly commands: Command[] = []
  /** The errors of records, as the processing log would show them. */
  readonly recordErrors: RecordError[] = []
  readonly functions?: FunctionRegistry
  /** The records of all topics, in the order of writing. A deleted topic leaves nulls. */
  readonly #log: (OutputRecord | null)[] = []
  readonly #configs = new Map<string, NewTopic['configs']>()
  readonly #queries = new Map<string, RunningQuery>()

  constructor(functions?: FunctionRegistry) {
    if (functions !== undefined) this.functions = functions
  }

  /** Returns the records of a topic. */
  recordsOf(topic: string): OutputRecord[] {
    return this.#log.filter((record): record is OutputRecord => record?.topic === topic)
  }

  /** Returns the driver of a query that runs. */
  driverOf(queryId: string): TestDriver | undefined {
    return this.#queries.get(queryId)?.driver
  }

  /** Lets the queries process all records that they have not seen. */
  async settle(): Promise<void> {
    for (let isBusy = true; isBusy;) {
      isBusy = false
      for (const running of this.#queries.values()) {
        while (!running.isPaused && running.position < this.#log.length) {
          const record = this.#log[running.position++]
          if (record && running.topics.includes(record.topic)) await this.pipe(running.query.id, record)
          isBusy = true
        }
      }
    }
  }

  /** Passes one record to one query, and writes the results to their topics. @throws KsqlError if the record stops the query. */
  async pipe(
    queryId: string,
    record: InsertedRecord & { readonly headers?: readonly Header[] },
  ): Promise<void> {
    const running = this.#queries.get(queryId)
    if (running === undefined) return
    await running.query.plan?.prepare(record)
    this.#drive(running, () => running.driver.pipe(record))
    for (const result of running.driver.read()) await this.produce(result)
  }

  /** Moves the stream time of all queries, and processes what they write. */
  async advanceStreamTime(timeMs: number): Promise<void> {
    for (const running of this.#queries.values()) {
      const { driver } = running
      this.#drive(running, () => driver.advanceStreamTime(timeMs))
      for (const result of driver.read()) await this.produce(result)
      await this.settle()
    }
  }

  async describeTopic(name: string): Promise<TopicFacts | null> {
    return this.topics.get(name) ?? null
  }

  async sampleTopic(name: string): Promise<OutputRecord[]> {
    return this.recordsOf(name)
  }

  async hasDeletedRecords(_name: string): Promise<boolean> {
    return false
  }

  async createTopic({ name, partitionCount, replicationFactor, configs }: NewTopic): Promise<void> {
    this.#configs.set(name, configs)
    this.topics.set(name, { partitionCount, replicationFactor: replicationFactor ?? 1 })
  }

  async configureTopic(name: string, configs: NewTopic['configs']): Promise<void> {
    this.#configs.set(name, { ...this.#configs.get(name), ...configs })
  }

  async readRetentionMs(name: string): Promise<number> {
    return topicRetentionMsOf(this.#configs.get(name) ?? {})
  }

  async readDefaultRetentionMs(): Promise<number> {
    return DEFAULT_RETENTION_MS
  }

  async deleteTopic(name: string, subjects: readonly string[]): Promise<void> {
    this.topics.delete(name)
    for (const [index, record] of this.#log.entries()) if (record?.topic === name) this.#log[index] = null
    for (const subject of subjects) this.registry.deleteSubject(subject)
  }

  async produce(record: InsertedRecord & { readonly headers?: readonly Header[] }): Promise<void> {
    if (this.#log.length >= MAX_RECORDS)
      throw new KsqlError(
        `A test can write at most ${MAX_RECORDS} records. Check whether its queries feed each other in a circle.`,
      )
    this.#log.push({ headers: [], ...record })
  }

  async storeCommand(command: Command): Promise<void> {
    this.commands.push(command)
  }

  async startQuery(query: PersistentQuery): Promise<void> {
    if (query.plan === null) throw new KsqlError(query.planError)
    const { plan } = query
    const { topology } = plan
    const previous = this.#queries.get(query.id)
    const onRecordError = (error: RecordError) => {
      this.recordErrors.push(error)
      return stopsQuery(error, plan.stopRules) ? 'fail' : 'continue'
    }
    const driver = new TestDriver(topology, {
      onRecordError,
      onDrop: (drop) => refuseDrop(drop, plan.stopRules),
      // Java's joins know nothing of snapshots.
      followsJava: captureOf(plan.outline.sources) === undefined,
      stateFrom: previous?.driver,
    })
    this.#queries.set(query.id, {
      query,
      driver,
      topics: topology.describe().sourceTopics,
      isPaused: query.isPaused,
      position: previous?.position ?? 0,
    })
  }

  async stopQuery(id: string, reason: StopReason): Promise<void> {
    if (reason !== 'replaced') this.#queries.delete(id)
  }

  pauseQuery(id: string): void {
    const running = this.#queries.get(id)
    if (running !== undefined) running.isPaused = true
  }

  resumeQuery(id: string): void {
    const running = this.#queries.get(id)
    if (running !== undefined) running.isPaused = false
  }

  nowMs(): number {
    return 0
  }

  #drive(running: RunningQuery, work: () => void): void {
    try {
      work()
    } catch (error) {
      if (!(error instanceof StreamsError && error.code === 'record-failed')) throw error
      running.isPaused = true
      throw toKsqlError(error)
    }
  }
}
