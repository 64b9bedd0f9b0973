/**
 * Defines `ClusterAccess`, which gives services the view of a connection's cluster and the activity log. The
 * connections service implements this interface. This file also converts Kafka errors to messages for the user.
 */

import { describeError } from '#broker/base'
import { NetworkError } from '#broker/base/runtime'
import type { ClientAccess } from '#broker/client'
import { asSentence } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import type { HttpEndpoint } from '#broker/system'
import type { MaskingRules } from '#contract/app/settings'
import { AppError, type AppErrorCode } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { commandConfigArgs, formatShellCommand } from '#logic/shell/shell-command'
import type { StoreAddress } from '../fetching/store-channel.ts'
import type { ClusterView } from './cluster-view.ts'
import type { GlueEndpoint } from './glue-client.ts'
import type { StoredDoubt } from './sent-request.ts'

/** Everything that a worker thread needs to connect to a cluster. */
export interface ClusterAddress {
  readonly bootstrapServers: readonly string[]
  /** The TLS, SASL and proxy settings; null if the connection uses none. */
  readonly access: ClientAccess | null
  /** Set for a remote cluster, whose traffic is counted (`openThreadRuntime`). */
  readonly linkId?: string | undefined
  /** Changes with the settings of a remote connection. Only clients with the same value share what they know of brokers. */
  readonly loginId?: string | undefined
  /** Where long reads keep their batches. Set for a remote cluster in the app, unless the user keeps none. */
  readonly store?: StoreAddress | undefined
  /** Null if the connection has no schema registry. */
  readonly schemaRegistry: HttpEndpoint | null
  /** Set if the connection can read schemas from AWS Glue. */
  readonly glue?: GlueEndpoint | undefined
  /** Changes when a local cluster returns to a snapshot. Its offsets can then hold other records. */
  readonly restoreId?: string | undefined
  /**
   * The folder that contains the certificates and client properties. Used in the CLI commands that the UI shows (see
   * `getClientConfigFolder`).
   */
  readonly securityFolder?: string | undefined
  /**
   * The masking rules, or undefined if masking is off. Use `Masker` to apply the rules to every record that is shown or
   * exported.
   */
  readonly masking?: MaskingRules | undefined
  /** For `createPlaceholderMasker`. Missing for an assistant that may write to the cluster, because it could write a guess. */
  readonly placeholderKey?: string | undefined
  /** If true, filters see only masked records, because their matches would reveal a value. */
  readonly isAssistant?: boolean
}

/** An entry to add to the activity log. */
export interface NewActivityEntry {
  readonly connectionId: ConnectionId
  /** `change` by default. */
  readonly kind?: 'change' | 'job'
  /** For example `Delete topic`. */
  readonly action: string
  readonly objectName: string
  readonly before: string | null
  readonly after: string | null
  /** Null when the change succeeded. */
  readonly error: string | null
  /** The equivalent Kafka CLI command. */
  readonly command: string | null
  /** The change that restores the previous value. */
  readonly undo?: ClusterChange | null
  /** The change. It counts as applied only if `error` is null. */
  readonly change?: ClusterChange
  /** If true, the latest entry whose `undo` equals `change` is marked as undone. */
  readonly isUndo?: boolean | undefined
  /** An entry replaces the earlier one with the same key, and keeps its id and its time. */
  readonly key?: string
  /** Set if the outcome is unknown. */
  readonly doubt?: Pick<StoredDoubt, 'request' | 'reason' | 'isLate'> | undefined
}

/** Writes an entry to the activity log. Never fails and returns immediately. */
export type RecordActivity = (entry: NewActivityEntry) => void

/**
 * Stores entries before their requests are sent, so that they and their undos outlast a crash. Each must be replaced
 * through `RecordActivity`. Never fails: if the database does, the entries wait in memory.
 */
export type RecordAhead = (entries: readonly (NewActivityEntry & { readonly key: string })[]) => Promise<void>

export interface ClusterAccess {
  /** @throws AppError with code `not-found` or `not-connected`. */
  client(connectionId: ConnectionId): ClusterView
  /** Returns the view of a connection that has one, without connecting. */
  peek(connectionId: ConnectionId): ClusterView | undefined
  /** Returns the settings that a worker thread needs to connect to the cluster. Throws the same errors as `client`. */
  address(connectionId: ConnectionId): ClusterAddress
  /** Writes a successful or failed change to the activity log. */
  readonly recordActivity: RecordActivity
  readonly recordAhead: RecordAhead
}

/** Returns a Kafka CLI command for a POSIX shell: the tool, the bootstrap servers, and the other arguments. */
export function formatKafkaCommand(
  { bootstrapServers, securityFolder }: Pick<ClusterAddress, 'bootstrapServers' | 'securityFolder'>,
  [tool = '', ...args]: readonly string[],
): string {
  return formatShellCommand([
    tool,
    '--bootstrap-server',
    bootstrapServers.join(','),
    ...commandConfigArgs(securityFolder),
    ...args,
  ])
}

const APP_ERROR_CODES: Readonly<Record<string, AppErrorCode>> = {
  UNKNOWN_TOPIC_OR_PARTITION: 'not-found',
  UNKNOWN_TOPIC_ID: 'not-found',
  GROUP_ID_NOT_FOUND: 'not-found',
  OFFSET_OUT_OF_RANGE: 'not-found',
  RESOURCE_NOT_FOUND: 'not-found',
  TOPIC_ALREADY_EXISTS: 'already-exists',
  INVALID_TOPIC_EXCEPTION: 'invalid-input',
  INVALID_PARTITIONS: 'invalid-input',
  INVALID_REPLICATION_FACTOR: 'invalid-input',
  INVALID_REPLICA_ASSIGNMENT: 'invalid-input',
  INVALID_CONFIG: 'invalid-input',
  INVALID_REQUEST: 'invalid-input',
  INVALID_RECORD: 'invalid-input',
  INVALID_TIMESTAMP: 'invalid-input',
  MESSAGE_TOO_LARGE: 'invalid-input',
  REQUEST_TIMED_OUT: 'timeout',
  NETWORK_EXCEPTION: 'not-connected',
  BROKER_NOT_AVAILABLE: 'not-connected',
  SASL_AUTHENTICATION_FAILED: 'not-connected',
  UNSUPPORTED_SASL_MECHANISM: 'not-connected',
}

/** Converts a Kafka error to an `AppError`. Other errors are returned unchanged. */
export function toAppError(error: unknown, operationName: string): unknown {
  if (error instanceof AppError) return error
  if (error instanceof NetworkError) {
    return new AppError('not-connected', `${operationName} failed: ${asSentence(error.message)}`, {
      isRetriable: true,
      cause: error,
    })
  }
  if (!(error instanceof KafkaError)) return error
  const message = `${operationName} failed: ${asSentence(error.message)} (${error.errorName})`
  return new AppError(APP_ERROR_CODES[error.errorName] ?? 'broker-error', message, {
    isRetriable: error.isRetriable,
    detail: { kafkaError: error.errorName },
    cause: error,
  })
}

/**
 * Runs `task` and converts its Kafka errors. The error message starts with `operationName`, for example `Listing
 * topics`.
 */
export async function withAppErrors<T>(operationName: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task()
  } catch (error) {
    throw toAppError(error, operationName)
  }
}

/** Formats an error that affects only one item of a result, such as one partition. */
export function formatItemError(error: KafkaError | null): string | null {
  return error === null ? null : `${asSentence(describeError(error))} (${error.errorName})`
}
