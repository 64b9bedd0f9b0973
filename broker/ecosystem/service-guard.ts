/**
 * Controls access to a service of a secured cluster. A service uses topics on behalf of its clients, so a client needs
 * the permission on the topic that the service names for the request.
 */
import { type Clock, SECOND_MS } from '../base/index.ts'
import { type Acl, Authorizer, type AuthorizerSettings } from '../security/index.ts'
import { HttpError, type HttpRequest, type HttpServerOptions, parseAuthorization } from '../system/index.ts'

/** How long authentication results and ACLs are cached. */
const CACHE_TTL_MS = SECOND_MS
const MAX_CACHED_LOGINS = 1_000

/**
 * The authentication and authorization settings of the cluster. `userOfToken` and `userOfCertificate` return null for
 * invalid credentials.
 */
export interface ServiceSecurity extends Pick<HttpServerOptions, 'certificates'> {
  /** If null, authenticated users have full access. */
  readonly authorizerSettings: AuthorizerSettings | null
  readonly isValidPassword: (username: string, password: string) => Promise<boolean>
  readonly userOfToken: (token: string) => Promise<string | null>
  readonly userOfCertificate: (socket: HttpRequest['socket']) => string | null
}

/** Authenticates and authorizes requests. */
export class ServiceGuard {
  readonly #security: ServiceSecurity
  readonly #readAcls: () => Promise<readonly Acl[]>
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #usersByAuthHeader = new Map<string, Promise<string | null>>()
  #authorizer: Promise<Authorizer> | null = null
  #cachedUntilMs = 0

  constructor(
    security: ServiceSecurity,
    {
      readAcls,
      clock,
    }: { readonly readAcls: () => Promise<readonly Acl[]>; readonly clock: Pick<Clock, 'monotonicMs'> },
  ) {
    this.#security = security
    this.#readAcls = readAcls
    this.#clock = clock
  }

  /** @throws HttpError 401 without valid credentials, 403 without permission; KafkaError if the ACLs cannot be read. */
  async check(
    request: HttpRequest,
    { operation, topic }: { readonly operation: 'READ' | 'WRITE'; readonly topic: string },
  ): Promise<void> {
    this.#expireCache()
    const host = request.socket.remoteAddress ?? ''
    const principal = `User:${await this.#authenticate(request)}`
    const settings = this.#security.authorizerSettings
    if (settings === null || settings.superUsers.has(principal)) return
    this.#authorizer ??= this.#readAcls().then((acls) => new Authorizer(settings, acls))
    const authorizer = await this.#authorizer
    if (authorizer.decide({ principal, host }, operation, { type: 'TOPIC', name: topic }).isAllowed) return
    const permission = operation === 'READ' ? 'Read' : 'Write'
    throw new HttpError(403, `${principal} needs the ${permission} permission on the topic ${topic}.`)
  }

  #expireCache(): void {
    const nowMs = this.#clock.monotonicMs()
    if (nowMs < this.#cachedUntilMs && this.#usersByAuthHeader.size < MAX_CACHED_LOGINS) return
    this.#usersByAuthHeader.clear()
    this.#authorizer = null
    this.#cachedUntilMs = nowMs + CACHE_TTL_MS
  }

  async #authenticate({ headers: { authorization }, socket }: HttpRequest): Promise<string> {
    if (authorization === undefined)
      return (
        this.#security.userOfCertificate(socket) ??
        throwUnauthorized('This service requires a password, a token or a trusted client certificate.')
      )
    const userPromise = this.#usersByAuthHeader.get(authorization) ?? this.#logIn(authorization)
    this.#usersByAuthHeader.set(authorization, userPromise)
    return (await userPromise) ?? throwUnauthorized('The cluster does not accept this password or token.')
  }

  async #logIn(authorization: string): Promise<string | null> {
    const caller = parseAuthorization(authorization)
    if (caller === null) return null
    if ('token' in caller) return this.#security.userOfToken(caller.token)
    return (await this.#security.isValidPassword(caller.username, caller.password)) ? caller.username : null
  }
}

function throwUnauthorized(message: string): never {
  throw new HttpError(401, message, { 'www-authenticate': 'Basic realm="Loupe"' })
}
