/** The interface of connectors, converters, transforms and predicates. Built-in plugins and those of users share it. */
import type { Clock, Random } from '../../base/index.ts'
import type { Network } from '../../base/runtime/index.ts'
import type { BatchRecord, KafkaClient, MappedProperties, PackedRecords } from '../../client/index.ts'
import type { Data } from '../../data/serde/index.ts'
import type { Int64 } from '../../protocol/index.ts'
import type { HttpEndpoint } from '../../system/index.ts'
import type { Config, SettingDefinition, Settings } from './settings.ts'

/** A header of a record. */
export interface Header extends Data {
  readonly key: string
}

/** A record between a connector and its converters. */
export interface ConnectRecord {
  readonly topic: string
  /** In a source record, null selects the partition by the key. */
  readonly partition: number | null
  /** In a source record, null selects the current time. */
  readonly timestampMs: Int64 | null
  readonly key: Data
  readonly value: Data
  readonly headers: readonly Header[]
  /** Where a sink record was read. Transforms do not change it. */
  readonly origin?: RecordOrigin | undefined
}

/** The position of a record in Kafka. */
export interface RecordOrigin {
  readonly topic: string
  readonly partition: number
  readonly offset: number
}

/** A record for a sink. */
export interface SinkRecord extends ConnectRecord {
  readonly origin: RecordOrigin
}

/** A source partition or offset. Java compares partitions as bytes, so keep the field order of the Java connector. */
export type OffsetFields = Readonly<Record<string, string | Int64 | boolean | null>>

/** Records of a built-in source that are bytes already. They skip the converters. */
export interface EncodedRecords {
  readonly topic: string
  readonly records: readonly BatchRecord[] | PackedRecords
  /**
   * Receives the offset of each record after Kafka has acknowledged all of them. An offset is -1 if it is unknown, and
   * null if the record was skipped, or a transform sent it elsewhere.
   */
  readonly onWritten?: (offsets: readonly (number | null)[]) => void
  /** Explains that the record at `index` is too large for its topic. */
  readonly describeTooLarge?: (index: number) => string
}

/** Records of a source, and the position from which it would continue after the last one. A batch can have no records. */
export interface SourceBatch {
  readonly records: readonly ConnectRecord[]
  readonly encoded?: EncodedRecords
  readonly partition?: OffsetFields
  readonly offset?: OffsetFields
}

/** Kafka clients for built-in connectors. The worker closes them. */
export interface KafkaClients {
  /** The client of the worker's cluster. */
  readonly own: KafkaClient
  open(properties: Pick<MappedProperties, 'client' | 'access'>): KafkaClient
}

/** What the worker offers to every plugin. */
export interface PluginContext {
  readonly connectorName: string
  /** True while a user looks at the first records. A plugin must then change nothing, and no offset is stored. */
  readonly isPreview: boolean
  readonly clock: Clock
  /** For the jitter of retries. It is not secure. */
  readonly random: Random
  /** Without the login of the Kafka cluster. */
  readonly network: Network
  /** Aborted when the task must stop. */
  readonly signal: AbortSignal
  /** The registry of the cluster, for converters that name no other. */
  readonly schemaRegistry: HttpEndpoint | null
  readonly kafka: KafkaClients
  /** The variables of the credential chain, for a task that writes to S3. */
  readonly hostEnvironment: Config
  /** Returns the real path. @throws ConfigError for `setting` if the path is outside the allowed folders. */
  allowPath(setting: string, path: string): string
}

/** A value that a step has changed, although the user has not asked for that. `field` is empty for the whole data. */
export type ValueChange = { readonly field: string } & (
  | { readonly cause: 'default' }
  /** `effect` is a clause, and `advice` a sentence with the setting that stops it. Neither quotes the value. */
  | { readonly cause: 'loss'; readonly effect: string; readonly advice: string }
  /** The step has kept the value, and Java's would change it. `text` says how. */
  | { readonly cause: 'java'; readonly text: string }
  /** The step drops a truncate event. */
  | { readonly cause: 'truncate' }
)

/** Counts a changed value, and warns of it. */
export type NoteChange = (change: ValueChange) => void

/** Texts that a built-in connector keeps beside its offsets. A change is stored a moment later, in order. */
export interface Notes {
  /** Also shows what the worker adds while the task runs. */
  readonly entries: ReadonlyMap<string, string>
  /** Null deletes the note. */
  set(key: string, value: string | null): void
  /** Removes the warnings with this ending, because their cause is repaired. */
  withdrawWarnings(ending: string): void
}

/** The context of a source task. */
export interface SourceContext extends PluginContext {
  readonly taskId: number
  /** The `batch.size` of the task's producer, if it is set. */
  readonly batchBytes?: number | undefined
  /** A preview has none. */
  readonly notes?: Notes
  /** Returns the committed offset at the start of the task. */
  storedOffset(partition: OffsetFields): OffsetFields | null
  /** Calls `listener` after Kafka has stored an offset, and all records before it. */
  onCommitted(listener: (offset: OffsetFields) => void): void
  /** Awaits `listener` when Kafka has acknowledged the records of a commit, before their offsets are stored. */
  beforeCommit(listener: () => Promise<void>): void
  /** Adds a line to the log of the task. */
  log(text: string): void
  /** Reports by name what the task cannot deliver right. The user sees it until they restart the task. */
  warn(text: string): void
  /** Skips one row that cannot become a record, or fails the task, as `errors.tolerance` says. */
  reject(error: unknown): void
}

/** The context of a sink task. */
export interface SinkContext extends PluginContext {
  readonly taskId: number
  readonly notes: Notes
  noteChange(topic: string, change: ValueChange): void
  /** Skips one record, or fails the task, as `errors.tolerance` says. Its dead letter is written before its offset. */
  reject(
    record: SinkRecord,
    error: unknown,
    options?: {
      /** True if a setting of the sink allows the skip, whatever `errors.tolerance` says. */
      readonly isTolerated: boolean
    },
  ): void
  /** Adds a line to the log of the task. */
  log(text: string): void
  /** Reports by name what the task cannot deliver right. The user sees it until they restart the task. */
  warn(text: string): void
}

/** A running sink. */
export interface SinkTask {
  /** Receives the records of each partition in order. It can buffer them until `flush`. */
  put(records: readonly SinkRecord[]): void | Promise<void>
  /**
   * Writes buffered records. Their offsets are committed afterwards. A sink that keeps records back, unless `isFinal`
   * is true, returns the first one that it keeps of each partition.
   */
  flush?(isFinal: boolean): void | readonly RecordOrigin[] | Promise<void | readonly RecordOrigin[]>
  /** Drops the records that it keeps back. The task has lost its partitions, and their next owner reads these records again. */
  discard?(): void
  /** Rejects to fail the task before it reads a topic that was deleted and created again. A restart repeats the check. */
  checkRecreatedTopic?(topic: string): Promise<void>
  close?(): void | Promise<void>
}

/** What every plugin declares. */
export interface PluginDefinition {
  /** The class name that configs use. Its last part, also without the suffix `Connector` or `Converter`, works too. */
  readonly name: string
  readonly config: readonly SettingDefinition[]
  /** True if the short forms of the name belong to another plugin. */
  readonly needsFullName?: boolean
  /** Only for plugins of users. */
  readonly version?: string
}

/** One fact about the server of a connector. */
export interface Finding {
  readonly level: 'ok' | 'warning' | 'error'
  readonly text: string
  readonly fix?: string
  readonly setting?: string
  /** True if the original connector on the Java worker does not need this. */
  readonly isBuiltInOnly?: boolean
  /** True if the server proves that the setting cannot mean what was typed. The app then refuses to save the config. */
  readonly isMistake?: boolean
  /** The log that the server keeps for this connector. */
  readonly retainedBytes?: number
}

interface ConnectorDefinition extends PluginDefinition {
  /** Matches the names of further settings, such as those that the connector passes on to a client. */
  readonly clientSettings?: RegExp
  /** Checks the server, and changes nothing. Only built-in connectors can have it. */
  inspect?(settings: Settings, context: PluginContext): Promise<readonly Finding[]>
  /** Removes what a deleted connector has left on its server, such as a replication slot. Only for built-in connectors. */
  release?(settings: Settings, context: PluginContext): Promise<void>
  /** Checks what the definitions cannot, such as a login. @throws ConfigError. */
  validate?(settings: Settings, context: PluginContext): void | Promise<void>
  /** Returns the settings that each task gets in addition. Default: one task for a source, `maxTasks` for a sink. */
  taskConfigs?(settings: Settings, maxTasks: number): readonly Config[]
}

/** Another cluster than the worker's, to which a source writes. */
export interface SourceTarget {
  readonly client: KafkaClient
  readonly offsetTopic: string
}

/** A connector that writes to Kafka. */
export interface SourcePlugin extends ConnectorDefinition {
  readonly type: 'source'
  /** True if the source can continue at exactly its stored offsets. */
  readonly supportsExactlyOnce?: boolean
  /** Checks an offset that a user sets. @throws ConnectError. */
  checkOffset?(partition: OffsetFields, offset: OffsetFields): void
  /** Returns the cluster for records and offsets, or null for that of the worker. Only for built-in connectors. */
  openTarget?(settings: Settings, context: PluginContext): Promise<SourceTarget | null>
  /** Lists the tables of which a user can request a snapshot. Only for built-in connectors. */
  listTables?(settings: Settings, context: PluginContext): Promise<readonly string[]>
  /** Yields batches until `context.signal` is aborted, or until there are no more records. */
  read(settings: Settings, context: SourceContext): AsyncIterable<SourceBatch>
}

/** A connector that reads from Kafka. Delivery is at least once. */
export interface SinkPlugin extends ConnectorDefinition {
  readonly type: 'sink'
  /** For the preview: throws if the sink would refuse the record, as far as it knows without its server. */
  checkRecord?(record: SinkRecord, settings: Settings, context: PluginContext): void
  /** The task warns of each name that it does not find. */
  hides?(settings: Settings): Hiding
  open(settings: Settings, context: SinkContext): SinkTask | Promise<SinkTask>
}

/** The fields or headers that a step masks or drops. */
export interface Hiding {
  /** `row` is the value, or the row in it if it is a change event. */
  readonly part: 'key' | 'value' | 'header' | 'row'
  readonly names: readonly string[]
  readonly isMask?: boolean
}

/** Changes one record. Returning null drops it. */
export interface TransformPlugin extends PluginDefinition {
  readonly type: 'transformation'
  /** The task warns of each name that it does not find. */
  hides?(settings: Settings): Hiding
  create(settings: Settings, noteChange: NoteChange): (record: ConnectRecord) => ConnectRecord | null
}

/** Decides whether a transform applies to a record. */
export interface PredicatePlugin extends PluginDefinition {
  readonly type: 'predicate'
  create(settings: Settings): (record: ConnectRecord) => boolean
}

/** Converts between bytes and data. A method returns a promise only while it waits for a schema registry. */
export interface Converter {
  toBytes(data: Data, topic: string): Buffer | null | Promise<Buffer | null>
  toData(bytes: Buffer | null, topic: string): Data | Promise<Data>
}

/** Converts keys, values or headers. */
export interface ConverterPlugin extends PluginDefinition {
  readonly type: 'converter'
  create(
    settings: Settings,
    context: PluginContext & { readonly isKey: boolean; readonly noteChange?: NoteChange },
  ): Converter
}

/** A source or a sink. */
export type ConnectorPlugin = SourcePlugin | SinkPlugin
/** Any plugin. */
export type Plugin = ConnectorPlugin | TransformPlugin | PredicatePlugin | ConverterPlugin
/** The plugin of each type. */
export type PluginsByType = { readonly [Each in Plugin as Each['type']]: Each }
