/**
 * The connection from a broker to the active controller. Opens one connection per controller, on demand.
 * Retries a request for up to 5 seconds if it could not be sent or if a standby controller rejected it.
 */
import { delay, SECOND_MS } from '../../base/index.ts'
import { NetworkError, type Runtime } from '../../base/runtime/index.ts'
import { ClientConnection } from '../../client/index.ts'
import { type ApiCodec, type ErrorName, errorCode, KafkaError } from '../../protocol/index.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import type { QuorumLeaderTracker } from './quorum-leader-tracker.ts'

/** Default timeout for a request. */
const REQUEST_TIMEOUT_MS = 30 * SECOND_MS

/** Time limit for finding the active controller. */
const FIND_CONTROLLER_TIMEOUT_MS = 5 * SECOND_MS

const CONNECT_TIMEOUT_MS = 2 * SECOND_MS
const RETRY_DELAY_MS = 50

/** Error codes that a standby controller returns. The request was not processed, so a retry is safe. */
const STANDBY_ERROR_CODES: ReadonlySet<number> = new Set([
  errorCode('NOT_CONTROLLER'),
  errorCode('NOT_LEADER_OR_FOLLOWER'),
])

/** Errors that mean that the controller did not respond to a request. */
const CONNECTION_ERRORS: ReadonlySet<ErrorName> = new Set(['REQUEST_TIMED_OUT', 'NETWORK_EXCEPTION'])

/** Sends requests to the active controller over TCP. */
export class TcpControllerChannel implements ControllerChannel {
  readonly #runtime: Pick<Runtime, 'clock' | 'network'>
  readonly #leaderTracker: QuorumLeaderTracker
  readonly #clientId: string
  readonly #connections = new Map<number, Promise<ClientConnection>>()
  #isClosed = false

  constructor(
    runtime: Pick<Runtime, 'clock' | 'network'>,
    leaderTracker: QuorumLeaderTracker,
    clientId: string,
  ) {
    this.#runtime = runtime
    this.#leaderTracker = leaderTracker
    this.#clientId = clientId
  }

  async send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    { timeoutMs = REQUEST_TIMEOUT_MS }: { readonly timeoutMs?: number } = {},
  ): Promise<Res> {
    const deadlineMs = this.#runtime.clock.monotonicMs() + FIND_CONTROLLER_TIMEOUT_MS
    for (;;) {
      const { nodeId, connection } = await this.#getOrConnect(deadlineMs)
      const response = await connection
        .send(api, request, { version: api.maxVersion, timeoutMs })
        .catch((error: unknown) => {
          // The controller might be blocked or stopped, so send later requests to the next controller.
          if (error instanceof KafkaError && CONNECTION_ERRORS.has(error.errorName)) {
            connection.close()
            this.#leaderTracker.selectNext(nodeId)
          }
          throw error
        })
      if (!isFromStandbyController(response) || this.#runtime.clock.monotonicMs() >= deadlineMs)
        return response
      this.#leaderTracker.selectNext(nodeId)
      await delay(this.#runtime.clock, RETRY_DELAY_MS)
    }
  }

  /** Closes the connections. Pending requests fail. */
  close(): void {
    this.#isClosed = true
    for (const connectionPromise of this.#connections.values()) {
      connectionPromise.then((connection) => connection.close()).catch(() => {}) // a failed attempt has no connection to close
    }
    this.#connections.clear()
  }

  async #getOrConnect(
    deadlineMs: number,
  ): Promise<{ readonly nodeId: number; readonly connection: ClientConnection }> {
    for (;;) {
      if (this.#isClosed) throw new KafkaError('BROKER_NOT_AVAILABLE', 'The broker is stopping')
      const { nodeId } = this.#leaderTracker.current
      try {
        return { nodeId, connection: await (this.#connections.get(nodeId) ?? this.#connect()) }
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error
        this.#leaderTracker.selectNext(nodeId)
        if (this.#runtime.clock.monotonicMs() >= deadlineMs) {
          throw new KafkaError('REQUEST_TIMED_OUT', 'The controller cannot be reached', { cause: error })
        }
        await delay(this.#runtime.clock, RETRY_DELAY_MS)
      }
    }
  }

  #connect(): Promise<ClientConnection> {
    const { nodeId, host, port } = this.#leaderTracker.current
    const connectionPromise = ClientConnection.open(this.#runtime, {
      host,
      port,
      clientId: this.#clientId,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
    })
    this.#connections.set(nodeId, connectionPromise)
    const removeConnection = () => {
      if (this.#connections.get(nodeId) === connectionPromise) this.#connections.delete(nodeId)
    }
    connectionPromise.then((connection) => connection.onClose(removeConnection), removeConnection)
    return connectionPromise
  }
}

/**
 * Returns true if the response is a rejection from a standby controller. The error code is either at the top
 * level of the response, or in each of its per-topic or per-resource results.
 */
function isFromStandbyController(response: unknown): boolean {
  if (typeof response !== 'object' || response === null) return false
  const fields = response as Readonly<Record<string, unknown>> // Safe cast: the value is a non-null object.
  const code = fields['errorCode']
  if (typeof code === 'number' && code !== 0) return STANDBY_ERROR_CODES.has(code)
  for (const name of ['topics', 'results', 'responses']) {
    const results = fields[name]
    if (!Array.isArray(results) || results.length === 0) continue
    const [firstResult] = results as readonly unknown[]
    if (typeof firstResult !== 'object' || firstResult === null) continue
    const resultErrorCode = (firstResult as Readonly<Record<string, unknown>>)['errorCode'] // Safe cast: the value is a non-null object.
    if (resultErrorCode === errorCode('NOT_CONTROLLER')) return true
  }
  return false
}
