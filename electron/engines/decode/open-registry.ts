/** The registry client, with the errors and the advice of the app. */

import { BoundedCache } from '#broker/base'
import { RegistryClient, type RegistryEndpoint, toConfluentUrl } from '#broker/client'
import { asSentence } from '#broker/data'
import { type HttpClient, type ServiceError, type ServiceOptions, systemRuntime } from '#broker/system'
import { AppError, type AppErrorCode } from '#contract/errors'
import { ERROR_CODE_BY_FAILURE } from '../../runtime/service-failure.ts'

const ERROR_CODE_BY_STATUS: Readonly<Record<number, AppErrorCode>> = {
  401: 'not-connected',
  404: 'not-found',
  409: 'invalid-input',
  422: 'invalid-input',
}

const ADVICE_BY_STATUS: Readonly<Record<number, string>> = {
  401: ' Check “Registry user name” and “Registry password or token” in the connection settings.',
  429: ' The registry limits the number of requests, and also refused the retries.',
}
const CERTIFICATE_ADVICE =
  ' Check “Trusted certificates” and “Client certificate” in the connection settings.'

const MAX_REGISTRIES = 16

/** The steps of a job each open a client, and a new connection costs up to three round trips. */
const connectionsByEndpoint = new BoundedCache<string, Map<string, HttpClient>>(MAX_REGISTRIES)

/**
 * The client throws `AppError`. Its `detail.registryError` is the registry's `error_code`, and `detail.isRegistryOutage`
 * says whether waiting can help.
 */
export function openRegistry(
  endpoint: RegistryEndpoint,
  options: Pick<ServiceOptions, 'timeoutMs' | 'firstRetryDelayMs'> = {},
): RegistryClient {
  return new RegistryClient(
    systemRuntime,
    { ...endpoint, url: toConfluentUrl(endpoint.url) },
    {
      ...options,
      toError,
      httpByUrl: connectionsByEndpoint.getOrCreate(JSON.stringify(endpoint), () => new Map()),
    },
  )
}

function toError(cause: ServiceError): AppError {
  const {
    status,
    failure,
    isTemporary,
    reply: { message, error_code: errorCode },
  } = cause
  const isAboutCertificate = failure === 'unreachable' && /certificate/i.test(cause.message)
  const advice = isAboutCertificate ? CERTIFICATE_ADVICE : (ADVICE_BY_STATUS[status] ?? '')
  return new AppError(
    ERROR_CODE_BY_STATUS[status] ?? ERROR_CODE_BY_FAILURE[failure],
    asSentence(typeof message === 'string' && !isTemporary ? message : cause.message) + advice,
    {
      cause,
      isRetriable: isTemporary,
      detail: {
        isRegistryOutage: isTemporary,
        ...(failure === 'refused' && {
          registryError: typeof errorCode === 'number' ? errorCode : status,
          httpStatus: status,
        }),
      },
    },
  )
}
