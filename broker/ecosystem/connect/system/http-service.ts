/** An HTTP server that a plugin uses, with errors that say whether to try again. */
import { describeError } from '../../../base/logger.ts'
import {
  basicAuthorization,
  HttpClient,
  type HttpEndpoint,
  type HttpResponse,
} from '../../../http/http-client.ts'
import { ConnectError } from '../../../serde/model/data-error.ts'
import { ConfigError, RetriableError } from '../errors.ts'
import type { PluginContext } from '../plugin.ts'

const REQUEST_TIMEOUT_MS = 60_000
const MAX_QUOTED_CHARACTERS = 500

type Request = Omit<Parameters<HttpClient['send']>[0], 'signal' | 'followsRedirects'>

/** Sends requests to one URL. It follows no redirects, so that data and headers go only where the config says. */
export class HttpService {
  readonly #client: HttpClient
  readonly #label: string

  /** `name` starts a sentence, like "The schema registry". */
  constructor(name: string, endpoint: HttpEndpoint, context: Pick<PluginContext, 'clock' | 'network'>) {
    this.#client = new HttpClient(context, endpoint)
    this.#label = `${name} at ${new URL(endpoint.url).origin}`
  }

  /**
   * Resolves with a successful response, or with one whose status is in `expected`.
   * @throws RetriableError if the server is down or busy, and ConnectError otherwise.
   */
  async send(request: Request, expected: readonly number[] = []): Promise<HttpResponse> {
    const response = await this.#client
      .send({ ...request, followsRedirects: false, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
      .catch((cause: unknown) =>
        Promise.reject(
          new RetriableError(`${this.#label} cannot be reached: ${describeError(cause)}`, { cause }),
        ),
      )
    if (response.isOk || expected.includes(response.status)) return response
    throw new (isTemporaryStatus(response.status) ? RetriableError : ConnectError)(this.describe(response))
  }

  describe({ status, text }: Pick<HttpResponse, 'status' | 'text'>): string {
    return `${this.#label} answered ${status}: ${text.replace(/\s+/g, ' ').slice(0, MAX_QUOTED_CHARACTERS)}`
  }
}

/** True for a timeout, too many requests, and the errors of a server. */
export function isTemporaryStatus(status: number): boolean {
  return status === 408 || status === 429 || status >= 500
}

/** Takes the login from the arguments, or from the URL. @throws ConfigError for `setting`. */
export function toEndpoint(setting: string, text: string, user = '', password = ''): HttpEndpoint {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text))
    throw new ConfigError(
      setting,
      `The setting ${setting} must be a URL that starts with http:// or https://.`,
    )
  const url = new URL(text)
  const login = user === '' ? [url.username, url.password].map(decodeURIComponent) : [user, password]
  Object.assign(url, { username: '', password: '' })
  return { url: url.href, authorization: login[0] ? basicAuthorization(login[0], login[1] ?? '') : null }
}
