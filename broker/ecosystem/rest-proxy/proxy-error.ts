/** The errors of the REST proxy, in both dialects. */

import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import { HttpError } from '../../system/index.ts'
import type { Dialect } from './proxy-options.ts'

/** Confluent's codes. The first three digits are the HTTP status. */
const CODES = {
  badRequest: 40_002,
  unauthenticated: 40_101,
  forbidden: 40_301,
  noTopic: 40_401,
  noPartition: 40_402,
  noConsumer: 40_403,
  wrongFormat: 40_601,
  registry: 40_801,
  alreadySubscribed: 40_901,
  consumerExists: 40_902,
  illegalState: 40_903,
  noKeySchema: 42_201,
  noValueSchema: 42_202,
  notConvertible: 42_203,
  badConsumerConfig: 42_204,
  badSchema: 42_205,
  kafka: 50_002,
  retriable: 50_003,
} as const

const CODE_BY_KAFKA_ERROR: Readonly<Partial<Record<ErrorName, keyof typeof CODES>>> = {
  SASL_AUTHENTICATION_FAILED: 'unauthenticated',
  UNSUPPORTED_SASL_MECHANISM: 'unauthenticated',
  TOPIC_AUTHORIZATION_FAILED: 'forbidden',
  GROUP_AUTHORIZATION_FAILED: 'forbidden',
  CLUSTER_AUTHORIZATION_FAILED: 'forbidden',
  UNKNOWN_TOPIC_OR_PARTITION: 'noTopic',
  OFFSET_OUT_OF_RANGE: 'illegalState',
  REBALANCE_IN_PROGRESS: 'illegalState',
  ILLEGAL_GENERATION: 'illegalState',
  UNKNOWN_MEMBER_ID: 'illegalState',
  INCONSISTENT_GROUP_PROTOCOL: 'illegalState',
  TOPIC_ALREADY_EXISTS: 'badRequest',
  TOPIC_DELETION_DISABLED: 'badRequest',
  POLICY_VIOLATION: 'badRequest',
  OFFSET_METADATA_TOO_LARGE: 'badRequest',
}

/** An error with one of Confluent's codes. */
export class ProxyError extends HttpError {
  readonly code: number

  constructor(name: keyof typeof CODES, message: string) {
    const challenge = { 'www-authenticate': 'Basic realm="Loupe"' }
    super(Math.floor(CODES[name] / 100), message, name === 'unauthenticated' ? challenge : {})
    this.code = CODES[name]
  }
}

/** Converts the errors that a caller or a cluster can cause. Others are returned as they are. */
export function toHttpError(error: unknown): unknown {
  if (!(error instanceof KafkaError)) return error
  const { errorName, message, isRetriable } = error
  if (errorName === 'MESSAGE_TOO_LARGE' || errorName === 'RECORD_LIST_TOO_LARGE')
    return new HttpError(413, message)
  const otherName = errorName.startsWith('INVALID_') ? 'badRequest' : isRetriable ? 'retriable' : 'kafka'
  return new ProxyError(CODE_BY_KAFKA_ERROR[errorName] ?? otherName, message)
}

/** Strimzi's codes are the HTTP statuses. */
export function errorBody(error: HttpError, dialect: Dialect): { error_code: number; message: string } {
  const code = dialect === 'confluent' && error instanceof ProxyError ? error.code : error.status
  return { error_code: code, message: error.message }
}

/** Returns the error of one record, in an answer that has other results. Rethrows the error of a bug. */
export function recordErrorBody(error: unknown, dialect: Dialect): ReturnType<typeof errorBody> {
  const converted = toHttpError(error)
  if (converted instanceof HttpError) return errorBody(converted, dialect)
  throw error
}
