/** The errors of Confluent's REST API: each has an HTTP status and a more specific error code. */
import { HttpError } from '../../system/index.ts'

const HTTP_STATUS_BY_ERROR_CODE = {
  40301: 403,
  40401: 404,
  40402: 404,
  40403: 404,
  40404: 404,
  40405: 404,
  40406: 404,
  40407: 404,
  40408: 404,
  40409: 404,
  409: 409,
  40470: 404,
  40972: 409,
  42201: 422,
  42202: 422,
  42203: 422,
  42204: 422,
  42205: 422,
  42206: 422,
  42207: 422,
  42208: 422,
  42209: 422,
  42210: 422,
  42211: 422,
  50001: 500,
  50002: 500,
} as const

/** An `error_code` of the REST API, for example 40401 for an unknown subject. */
export type RegistryErrorCode = keyof typeof HTTP_STATUS_BY_ERROR_CODE

/** The error that the registry returns for a failed request. */
export class RegistryError extends HttpError {
  readonly code: RegistryErrorCode

  constructor(code: RegistryErrorCode, message: string, headers?: HttpError['headers']) {
    super(HTTP_STATUS_BY_ERROR_CODE[code], message, headers)
    this.name = 'RegistryError'
    this.code = code
  }
}

/** Returns the body of an error response. An error without a registry error code uses its HTTP status as the code. */
export function errorBody(error: HttpError): object {
  return { error_code: error instanceof RegistryError ? error.code : error.status, message: error.message }
}

/** Creates the error for a subject that has no versions. */
export function subjectNotFoundError(subject: string): RegistryError {
  return new RegistryError(40401, `Subject '${subject}' not found.`)
}
