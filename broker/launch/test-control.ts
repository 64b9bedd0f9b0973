/** What a test can do with a running cluster. It needs the services of the app, so `electron/control/` implements it. */

import type { AuditOptions, AuditReport } from '../model/index.ts'

/** A wait rejects after `timeoutMs` (default: 30 s), with a message that says what it saw instead. */
export interface WaitOptions {
  readonly timeoutMs?: number | undefined
  readonly signal?: AbortSignal | undefined
}

/** A decoded record. Avro, Protobuf and JSON are JSON text, so that large numbers stay exact. */
export interface TestRecord {
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number | string
  readonly key: string | null
  readonly value: string | null
  /** Pairs of name and value. */
  readonly headers: readonly (readonly (string | null)[])[]
  /** The parts that are bytes, written as `base64:…`: `key`, `value`, `headers.0`. */
  readonly binaryParts?: readonly string[]
}

/** Text and objects are encoded with the topic's schema, if it has one. Bytes are written as they are. */
export interface NewTestRecord {
  readonly key?: string | object | null
  readonly value: string | object | null
  readonly headers?: Readonly<Record<string, string>> | TestRecord['headers']
  readonly binaryParts?: readonly string[]
  readonly partition?: number | null
  readonly timestampMs?: number | null
}

/** Selects records with a condition of the message browser, such as `key = c-1 and total > 100`. */
export interface RecordQuery {
  readonly filter?: string | undefined
}

/** What a reset could not remove, because connected consumers use it. */
export interface ResetResult {
  /** Their records are deleted, and their offsets continue. */
  readonly emptiedTopics: readonly string[]
  readonly keptGroups: readonly string[]
}

/** Replaces the sleeps and the clean-up code of a test. */
export interface TestControl {
  /**
   * Waits until the group is stable with at least `members` (default: 1), and they fetch every partition of the topics
   * that they subscribe to, and of `topics`.
   */
  waitUntilAssigned(
    group: string,
    options?: WaitOptions & {
      readonly members?: number | undefined
      readonly topics?: readonly string[] | undefined
    },
  ): Promise<void>
  /** Waits until the group has committed every record of `topics`. Default: the topics that it reads or has read. */
  waitUntilCaughtUp(
    group: string,
    options?: WaitOptions & { readonly topics?: readonly string[] | undefined },
  ): Promise<void>
  /** Waits for at least `count` (default: 1) committed records, and returns all that match. */
  waitForRecords(
    topic: string,
    options?: WaitOptions & RecordQuery & { readonly count?: number | undefined },
  ): Promise<readonly TestRecord[]>
  /** Returns the committed records, oldest first. */
  records(topic: string, query?: RecordQuery): Promise<readonly TestRecord[]>
  /** Compares the input of an application with its output. Here, `waitMs` defaults to 30 s. */
  audit(options: AuditOptions & Pick<WaitOptions, 'signal'>): Promise<AuditReport>
  /** A key goes where the topic's producers would put it, unless `partitioner` names another way. */
  produce(
    topic: string,
    records: readonly NewTestRecord[],
    options?: {
      readonly partitioner?: 'auto' | 'murmur2' | 'crc32' | 'fnv1a' | 'streams-window' | 'kafkajs-legacy'
    },
  ): Promise<void>
  createTopic(
    topic: string,
    options?: {
      readonly partitions?: number | undefined
      readonly configs?: Readonly<Record<string, string | number | boolean>> | undefined
    },
  ): Promise<void>
  /** Closes the active segments and compacts the topic. */
  compact(topic: string): Promise<void>
  /** Closes the active segments and deletes the segments that have expired. */
  applyRetention(topic: string): Promise<void>
  /** Returns an ephemeral cluster to its state after `apply`, on the same ports. */
  reset(): Promise<ResetResult>
  /** Makes later resets keep the present topics, schemas and settings, and with `records` also the records. */
  saveBaseline(options?: { readonly records?: boolean | undefined }): Promise<void>
  /** Copies the cluster to a new folder, and returns the command that opens it in the app. */
  keepData(folder: string): Promise<string>
}
