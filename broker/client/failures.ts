/** Converts error codes to `KafkaError`, and classifies errors by how the client recovers from them. */
import { NEEDS_OPERATION } from '../model/index.ts'
import { type ErrorName, errorNameOf, KafkaError } from '../protocol/index.ts'

/** A connection could not be opened. The request was not sent, so it can be sent to another broker. */
export class UnreachableError extends KafkaError {
  constructor(message: string, options?: ErrorOptions) {
    super('NETWORK_EXCEPTION', message, options)
  }
}

/** The broker is known not to answer, so the client has not tried to connect. See `BrokerMonitor`. */
export class SilentBrokerError extends UnreachableError {
  /** How long the broker had not answered when the call failed, or 0 if that is unknown. */
  readonly silenceMs: number

  constructor(message: string, silenceMs = 0) {
    super(message)
    this.silenceMs = silenceMs
  }
}

/** The request was not sent, because an earlier one still holds a thread of the broker. See `HeldThreads`. */
export class OccupiedError extends UnreachableError {}

/** A call with `isSentOnce`, or a producer, was aborted before it had sent the change. The `cause` is the reason of the signal. */
export class WithdrawnError extends Error {
  constructor(cause: unknown) {
    super('The call was cancelled before its change was sent.', { cause })
  }
}

/** A broker has rejected the credentials. Another attempt with them could lock the user's account. */
export class LoginRefusedError extends KafkaError {
  constructor(message: string, options?: ErrorOptions) {
    super('SASL_AUTHENTICATION_FAILED', message, options)
  }
}

/** An ACL operation, spelled as in kafka-acls.sh. */
type AclOperationName =
  'Read' | 'Write' | 'Create' | 'Delete' | 'Alter' | 'Describe' | 'DescribeConfigs' | 'AlterConfigs'

const RESOURCE_BY_AUTHORIZATION_ERROR: Readonly<Partial<Record<ErrorName, string>>> = {
  TOPIC_AUTHORIZATION_FAILED: 'topic',
  GROUP_AUTHORIZATION_FAILED: 'group',
  CLUSTER_AUTHORIZATION_FAILED: 'cluster',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'transactional id',
}

/**
 * Returns the error for an error code; null for success. For an authorization error, the message includes
 * `requiredOperation`, because brokers do not report which permission is missing.
 */
export function errorFromCode(
  code: number,
  message?: string | null,
  requiredOperation?: AclOperationName,
): KafkaError | null {
  if (code === 0) return null
  const name = errorNameOf(code)
  const resource = RESOURCE_BY_AUTHORIZATION_ERROR[name]
  if (resource === undefined || requiredOperation === undefined)
    return new KafkaError(name, message ?? undefined)
  return new KafkaError(name, `${NEEDS_OPERATION}${requiredOperation} on the ${resource}.`)
}

/** Throws a KafkaError unless the error code is NONE. */
export function throwIfError(
  code: number,
  message?: string | null,
  requiredOperation?: AclOperationName,
): void {
  const error = errorFromCode(code, message, requiredOperation)
  if (error !== null) throw error
}

/** Returns true if `error` is a KafkaError. If `names` is given, the error's name must be one of `names`. */
export function isKafkaError(error: unknown, names?: ReadonlySet<ErrorName>): error is KafkaError {
  return error instanceof KafkaError && (names === undefined || names.has(error.errorName))
}

/** Errors that mean that the cached metadata is outdated. */
export const STALE_METADATA_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
  'NOT_LEADER_OR_FOLLOWER',
  'REPLICA_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
  'UNKNOWN_TOPIC_ID',
  'INCONSISTENT_TOPIC_ID',
  'KAFKA_STORAGE_ERROR',
  'LISTENER_NOT_FOUND',
  'NETWORK_EXCEPTION',
  'NOT_CONTROLLER',
])

/** True if the next call must refresh the metadata. The routing itself refreshes it while a broker is known to be silent. */
export function showsStaleMetadata(error: unknown): boolean {
  return isKafkaError(error, STALE_METADATA_ERRORS) && !(error instanceof SilentBrokerError)
}

/** Errors that mean that the cached coordinator is outdated. */
export const COORDINATOR_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
])

/** Errors that mean that a topic does not exist, or is too new to be in the broker's metadata. */
export const MISSING_TOPIC_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'UNKNOWN_TOPIC_ID',
])

/**
 * Errors that do not say whether a change was made. A leader, a coordinator or a controller that loses its role returns
 * them also for a change that it has written, and its successor can keep that change.
 */
export const INCONCLUSIVE_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
  'BROKER_NOT_AVAILABLE',
  'UNKNOWN_SERVER_ERROR',
  'NOT_CONTROLLER',
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_LEADER_OR_FOLLOWER',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'KAFKA_STORAGE_ERROR',
])

/** Returns the results of an admin call if none has an error. */
export function throwFirstError<Result extends { readonly error: Error | null }>(
  results: readonly Result[],
): readonly Result[] {
  for (const { error } of results) if (error !== null) throw error
  return results
}
