/** The config, offset and status topics, in the formats of Kafka Connect, so that Java workers can take them over. */

import { fieldsOf, MIB } from '../../../base/index.ts'
import type { CompactedTopicReader, KafkaClient, Producer } from '../../../client/index.ts'
import { parseJsonNode } from '../../../data/index.ts'
import type { Config } from '../settings.ts'
import { toOffsetKey } from '../tasks/offset-json.ts'
import { ensureTopic } from '../tasks/task-context.ts'
import { type ConnectOptions, readWorkerNames } from '../worker-options.ts'

/** What a user has asked a connector to do. */
export type TargetState = 'STARTED' | 'PAUSED' | 'STOPPED'

/** The status of a connector or task, as it is stored and as the REST API shows it. */
export interface Status {
  readonly state: 'UNASSIGNED' | 'RUNNING' | 'PAUSED' | 'STOPPED' | 'FAILED' | 'RESTARTING'
  readonly trace: string | null
  readonly worker_id: string
  readonly version: string | null
}

const REPLICATION_FACTOR = 3
/** Small segments let compaction remove old offsets, of which a busy source writes ten per second. A batch of 1 MiB must fit. */
const SEGMENT_BYTES = 2 * MIB
const WRITE_TIMEOUT_MS = 15_000

type Entry = readonly [key: string, value: string | null]

/** One compacted topic as a map of texts. */
class TopicMap {
  readonly entries = new Map<string, string>()
  readonly #topic: string
  readonly #producer: Producer
  readonly #reader: CompactedTopicReader

  constructor(
    client: KafkaClient,
    { topic, producer }: { readonly topic: string; readonly producer: Producer },
  ) {
    this.#topic = topic
    this.#producer = producer
    this.#reader = client.compactedTopicReader({
      topic,
      isFollowing: false,
      onRecord: ({ key, value }) => this.#apply(String(key), value && String(value)),
    })
  }

  /** A topic that does not exist is empty. */
  async catchUp(options: { readonly waitsForTransactions?: boolean } = {}): Promise<void> {
    await this.#reader.catchUp(options)
  }

  async write(entries: readonly Entry[]): Promise<void> {
    const records = entries.map(([key, value]) => ({
      key: Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
    }))
    if (records.length > 0) await this.#producer.sendBatch(this.#topic, records)
  }

  /** Like `write`, and changes `entries` at once. */
  set(entries: readonly Entry[]): Promise<void> {
    for (const [key, value] of entries) this.#apply(key, value)
    return this.write(entries)
  }

  #apply(key: string, value: string | null): void {
    if (value === null) this.entries.delete(key)
    else this.entries.set(key, value)
  }

  /** Returns undefined for a missing entry, and for one that another program has filled with something else. */
  readJson(key: string): Readonly<Record<string, unknown>> | undefined {
    try {
      return fieldsOf(JSON.parse(this.entries.get(key) ?? ''))
    } catch {
      return undefined // see above
    }
  }

  keysAfter(prefix: string): string[] {
    return [...this.entries.keys()].flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
  }
}

/** Reads and writes the three topics. Call `catchUp` of a topic before reading what another process may have written. */
export class WorkerTopics {
  readonly configs: TopicMap
  readonly offsets: TopicMap
  readonly statuses: TopicMap
  readonly #client: KafkaClient
  readonly #names: ReturnType<typeof readWorkerNames>

  constructor(client: KafkaClient, options: ConnectOptions) {
    const producer = client.producer({
      lingerMs: 0,
      deliveryTimeoutMs: WRITE_TIMEOUT_MS,
      allowAutoTopicCreation: false,
    })
    this.#client = client
    this.#names = readWorkerNames(options)
    this.configs = new TopicMap(client, { topic: this.#names.configTopic, producer })
    this.offsets = new TopicMap(client, { topic: this.#names.offsetTopic, producer })
    this.statuses = new TopicMap(client, { topic: this.#names.statusTopic, producer })
  }

  async create(): Promise<void> {
    const { configTopic, offsetTopic, statusTopic } = this.#names
    await Promise.all([configTopic, offsetTopic, statusTopic].map((name) => this.#createTopic(name)))
  }

  createOffsetTopic(): Promise<void> {
    return this.#createTopic(this.#names.offsetTopic)
  }

  /** Java's defaults are 25 and 5 partitions for offsets and statuses. It accepts any number, and one is enough. */
  #createTopic(name: string): Promise<void> {
    const configs = new Map([
      ['cleanup.policy', 'compact'],
      ['segment.bytes', String(SEGMENT_BYTES)],
    ])
    return ensureTopic(this.#client, {
      name,
      partitionCount: 1,
      replicationFactor: REPLICATION_FACTOR,
      configs,
    })
  }

  connectorNames(): string[] {
    return this.configs.keysAfter('connector-').filter((name) => this.configOf(name) !== undefined)
  }

  configOf(name: string): Config | undefined {
    const properties = this.configs.readJson(`connector-${name}`)?.['properties']
    if (typeof properties !== 'object' || properties === null) return undefined
    return Object.fromEntries(Object.entries(properties).filter(([, value]) => typeof value === 'string'))
  }

  targetStateOf(name: string): TargetState {
    const stored = this.configs.readJson(`target-state-${name}`)
    const state = stored?.['state.v2'] ?? stored?.['state']
    return state === 'PAUSED' || state === 'STOPPED' ? state : 'STARTED'
  }

  /** The number of tasks whose transactions may still be open. */
  fencedTaskCountOf(name: string): number {
    return Number(this.configs.readJson(`tasks-fencing-${name}`)?.['task-count'] ?? 0)
  }

  /** Null deletes the connector. The target state comes first, so that a stopped connector never starts. */
  async saveConnector(
    name: string,
    { config, state }: { readonly config?: Config | null; readonly state?: TargetState | null },
  ): Promise<void> {
    const stateJson =
      state && JSON.stringify({ state: state === 'STOPPED' ? 'PAUSED' : state, 'state.v2': state })
    const stateEntries: Entry[] = stateJson === undefined ? [] : [[`target-state-${name}`, stateJson]]
    const configEntries: Entry[] =
      config === undefined ? [] : [[`connector-${name}`, config && JSON.stringify({ properties: config })]]
    await this.configs.write(
      config === null ? [...configEntries, ...stateEntries] : [...stateEntries, ...configEntries],
    )
    await this.configs.catchUp()
  }

  async saveFencedTaskCount(name: string, count: number): Promise<void> {
    if (this.fencedTaskCountOf(name) === count) return
    await this.configs.write([[`tasks-fencing-${name}`, JSON.stringify({ 'task-count': count })]])
    await this.configs.catchUp()
  }

  /** Returns the partitions and offsets of a source as JSON text, after all open transactions have ended. */
  async readOffsets(name: string): Promise<(readonly [partition: string, offset: string])[]> {
    await this.offsets.catchUp({ waitsForTransactions: true })
    return [...this.offsets.entries].flatMap(([key, offset]) => {
      const prefix = toOffsetKey(name, '').slice(0, -1)
      if (!key.startsWith(prefix)) return []
      const partition = key.slice(prefix.length, -1)
      return parseJsonNode(partition).kind === 'object' ? [[partition, offset] as const] : []
    })
  }

  /** Returns the stored status of a connector and of its tasks, by task id. */
  readStatuses(name: string): {
    readonly connector: Status | undefined
    readonly tasks: ReadonlyMap<number, Status>
  } {
    // The cast is safe, because Connect workers write these records.
    const read = (key: string) => this.statuses.readJson(key) as Status | undefined
    const taskIds = this.statuses.keysAfter(`status-task-${name}-`).filter((id) => /^\d+$/.test(id))
    const tasks = taskIds.flatMap((id) => {
      const status = read(`status-task-${name}-${id}`)
      return status === undefined ? [] : [[Number(id), status] as const]
    })
    return { connector: read(`status-connector-${name}`), tasks: new Map(tasks) }
  }

  /** Returns the topics that a connector has used, each with its key in the status topic. */
  activeTopicsOf(name: string): (readonly [topic: string, key: string])[] {
    return this.statuses.keysAfter('status-topic-').flatMap((rest) => {
      const topic = rest.slice(0, rest.indexOf(':'))
      return rest === `${topic}:connector-${name}` ? [[topic, `status-topic-${rest}`] as const] : []
    })
  }
}
