/** An HTTP server that a plugin uses, with errors that say whether to try again. */

import { ConnectError } from '../../../data/serde/index.ts'
import {
  basicAuthorization,
  type HttpEndpoint,
  ServiceClient,
  type ServiceError,
  type ServiceRuntime,
  splitLogin,
} from '../../../system/index.ts'
import { ConfigError, describeCause, RetriableError } from '../errors.ts'
import { type Settings } from '../settings.ts'

const REQUEST_TIMEOUT_MS = 60_000

/**
 * Returns a client that follows no redirects, so that data and headers go only where the config says. After a few quick
 * retries, the worker restarts the task. `isBusy` finds further temporary failures, also in the message of a refusal.
 */
export function openHttpService(
  {
    name,
    isBusy = () => false,
  }: { name: string; isBusy?: (answer: { status: number; text: string }) => boolean },
  endpoint: HttpEndpoint,
  context: ServiceRuntime,
): ServiceClient {
  return new ServiceClient(context, endpoint, {
    name,
    timeoutMs: REQUEST_TIMEOUT_MS,
    headers: {},
    followsRedirects: false,
    isBusy,
    toError: (cause) =>
      isBusy({ status: cause.status, text: cause.message })
        ? new RetriableError(describeCause(cause), { cause })
        : toConnectError(cause),
  })
}

/** Returns a RetriableError if the server is down or busy. */
export function toConnectError(cause: ServiceError): ConnectError {
  return new (cause.isTemporary ? RetriableError : ConnectError)(describeCause(cause), { cause })
}

/** Takes the login from the arguments, or from the URL. @throws ConfigError for `setting`. */
export function toEndpoint(setting: string, text: string, user = '', password = ''): HttpEndpoint {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text))
    throw new ConfigError(
      setting,
      `The setting ${setting} must be a URL that starts with http:// or https://.`,
    )
  return { ...splitLogin(text), ...(user !== '' && { authorization: basicAuthorization(user, password) }) }
}

/** Returns the proxy at a URL, which must allow CONNECT. `prefix` starts the settings of its login. @throws ConfigError. */
export function readProxy(
  settings: Settings,
  { prefix, url }: { prefix: string; url: string },
): HttpEndpoint['proxy'] {
  if (url === '') return undefined
  const { hostname, port } = new URL(toEndpoint(`${prefix}.url`, url).url)
  const username = settings.text(`${prefix}.user`)
  return {
    type: 'http',
    host: hostname,
    port: Number(port || 80),
    login: username === '' ? null : { username, password: settings.text(`${prefix}.password`) },
  }
}
