import { asSentence } from '#broker/data'
import type { ServiceError, ServiceFailure } from '#broker/system'
import { AppError, type AppErrorCode } from '#contract/errors'

export const ERROR_CODE_BY_FAILURE: Readonly<Record<ServiceFailure, AppErrorCode>> = {
  unreachable: 'not-connected',
  timeout: 'timeout',
  refused: 'broker-error',
  unexpected: 'broker-error',
}

/** For a failed HTTP call about which its service has nothing more to say. */
export function fromServiceError(cause: ServiceError): AppError {
  return new AppError(ERROR_CODE_BY_FAILURE[cause.failure], asSentence(cause.message), { cause })
}
