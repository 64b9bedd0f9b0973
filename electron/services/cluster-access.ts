/**
 * Gives services access to clusters: a client for each connection, read-only and confirmation checks for every change,
 * and messages for Kafka errors. The connections service implements it.
 */

import { type ClientAccess, type KafkaClient, KafkaError } from '#broker'
import { describeError } from '#broker/base/logger'
import { NetworkError } from '#broker/base/network'
import type { HttpEndpoint } from '#broker/http/http-client'
import type { ClusterChange } from '#contract/changes'
import { AppError, type AppErrorCode } from '#contract/errors'
import { type MaskingRules } from '#contract/settings'
import { commandConfigOf, shellCommand } from '#contract/shell-command'
import type { ConnectionId } from '#contract/values'
import { asSentence } from './sentence.ts'

/** A change that must pass the connection's read-only and confirmation checks. */
export interface GuardedChange {
  readonly connectionId: ConnectionId
  /** The change as text, for example `delete topic`. */
  readonly action: string
  /** The name that the user must type in `typed` mode. */
  readonly objectName: string
  readonly confirmation?: string | undefined
}

/** Everything that a worker thread needs to connect to a cluster. */
export interface ClusterAddress {
  readonly bootstrapServers: readonly string[]
  /** The TLS, SASL and proxy settings; null if the connection uses none. */
  readonly access: ClientAccess | null
  /** Null without a registry. */
  readonly schemaRegistry: HttpEndpoint | null
  /** The folder in which displayed CLI commands expect certificates and client properties (see `securityFolderOf`). */
  readonly securityFolder?: string | undefined
  /** Present while masking is on. Apply it with `Masker` to every record that is shown or exported. */
  readonly masking?: MaskingRules | undefined
}

/** An entry of the activity log. */
export interface ActivityRecord {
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
  /** The applied change. An earlier entry whose `undo` equals it is marked as undone. */
  readonly change?: ClusterChange
}

/** Writes an entry to the activity log. Never fails and returns immediately. */
export type RecordActivity = (entry: ActivityRecord) => void

export interface ClusterAccess {
  /** @throws AppError not-found, not-connected. */
  client(connectionId: ConnectionId): KafkaClient
  /** The address with which another thread connects to the cluster. @throws AppError not-found, not-connected. */
  address(connectionId: ConnectionId): ClusterAddress
  /** @throws AppError read-only, confirmation-required, not-found. */
  guard(change: GuardedChange): void
  /** Writes a successful or failed change to the activity log. */
  readonly record: RecordActivity
}

/**
 * A change that is written to the activity log. `command` is the CLI tool and its arguments, without
 * `--bootstrap-server`.
 */
export interface LoggedChange<T> extends GuardedChange {
  readonly log: {
    readonly action: string
    readonly command: readonly string[] | null
    /** Describes the result for the log. Sets `error` if part of the change failed. */
    readonly outcome: (result: T) => { readonly after: string | null; readonly error?: string | null }
  }
}

/** Runs the read-only and confirmation checks, makes the change, and writes the result to the activity log. */
export async function makeChange<T>(
  access: ClusterAccess,
  change: LoggedChange<T>,
  run: () => Promise<T>,
): Promise<T> {
  access.guard(change)
  const { connectionId, objectName, log } = change
  const record = ({ after, error = null }: ReturnType<typeof log.outcome>) =>
    access.record({
      connectionId,
      action: log.action,
      objectName,
      before: null,
      after,
      error,
      command: log.command === null ? null : kafkaCommand(access.address(connectionId), log.command),
    })
  try {
    const result = await run()
    record(log.outcome(result))
    return result
  } catch (error) {
    record({ after: null, error: describeError(toAppError(error, log.action)) })
    throw error
  }
}

/** Returns a Kafka CLI command for a POSIX shell: the tool, the bootstrap servers, and the other arguments. */
export function kafkaCommand(
  { bootstrapServers, securityFolder }: Pick<ClusterAddress, 'bootstrapServers' | 'securityFolder'>,
  [tool = '', ...args]: readonly string[],
): string {
  return shellCommand([
    tool,
    '--bootstrap-server',
    bootstrapServers.join(','),
    ...commandConfigOf(securityFolder),
    ...args,
  ])
}

const CODES: Readonly<Record<string, AppErrorCode>> = {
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
export function toAppError(error: unknown, activity: string): unknown {
  if (error instanceof AppError) return error
  if (error instanceof NetworkError) {
    return new AppError('not-connected', `${activity} failed: ${asSentence(error.message)}`, {
      isRetriable: true,
      cause: error,
    })
  }
  if (!(error instanceof KafkaError)) return error
  const message = `${activity} failed: ${asSentence(error.message)} (${error.errorName})`
  return new AppError(CODES[error.errorName] ?? 'broker-error', message, {
    isRetriable: error.isRetriable,
    detail: { kafkaError: error.errorName },
    cause: error,
  })
}

/** Runs `task` and converts its Kafka errors. The message starts with `activity`, for example `Listing topics`. */
export async function asAppErrors<T>(activity: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task()
  } catch (error) {
    throw toAppError(error, activity)
  }
}

/** Formats an error that affects only one item of a result, such as one partition. */
export function rowError(error: KafkaError | null): string | null {
  return error === null ? null : `${asSentence(describeError(error))} (${error.errorName})`
}
