/**
 * The connection from a broker to the active controller. Opens one connection per controller, on demand.
 * Retries a request for up to 5 seconds in two cases: the request was not sent, or the controller rejected it
 * because it is not active.
 */
import { delay } from '../base/clock.ts'
import { NetworkError } from '../base/network.ts'
import type { Runtime } from '../base/runtime.ts'
import { SECOND_MS } from '../base/units.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import { ClientConnection } from '../net/client-connection.ts'
import type { ApiCodec } from '../wire/codec.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import type { QuorumLeader } from './quorum-leader.ts'

/** Default timeout for a request. */
const REQUEST_TIMEOUT_MS = 30 * SECOND_MS

/** Time limit for finding the active controller. */
const FIND_CONTROLLER_TIMEOUT_MS = 5 * SECOND_MS

const CONNECT_TIMEOUT_MS = 2 * SECOND_MS
const RETRY_DELAY_MS = 50

/** Error codes from a standby controller. The request was not processed, so a retry is safe. */
const NOT_ACTIVE_CODES: ReadonlySet<number> = new Set([
  errorCode('NOT_CONTROLLER'),
  errorCode('NOT_LEADER_OR_FOLLOWER'),
])

/** Connection errors. The controller has not responded. */
const CONNECTION_ERRORS: ReadonlySet<ErrorName> = new Set(['REQUEST_TIMED_OUT', 'NETWORK_EXCEPTION'])

/** Sends requests over TCP. */
export class TcpControllerChannel implements ControllerChannel {
  readonly #runtime: Pick<Runtime, 'clock' | 'network'>
  readonly #leader: QuorumLeader
  readonly #clientId: string
  readonly #connections = new Map<number, Promise<ClientConnection>>()
  #isClosed = false

  constructor(runtime: Pick<Runtime, 'clock' | 'network'>, leader: QuorumLeader, clientId: string) {
    this.#runtime = runtime
    this.#leader = leader
    this.#clientId = clientId
  }

  async send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    { timeoutMs = REQUEST_TIMEOUT_MS }: { readonly timeoutMs?: number } = {},
  ): Promise<Res> {
    const deadlineMs = this.#runtime.clock.monotonicMs() + FIND_CONTROLLER_TIMEOUT_MS
    for (;;) {
      const { nodeId, connection } = await this.#connection(deadlineMs)
      const response = await connection
        .send(api, request, { version: api.maxVersion, timeoutMs })
        .catch((error: unknown) => {
          // The controller might be blocked or stopped, so try the next one.
          if (error instanceof KafkaError && CONNECTION_ERRORS.has(error.errorName)) {
            connection.close()
            this.#leader.selectNext(nodeId)
          }
          throw error
        })
      if (!isNotActive(response) || this.#runtime.clock.monotonicMs() >= deadlineMs) return response
      this.#leader.selectNext(nodeId)
      await delay(this.#runtime.clock, RETRY_DELAY_MS)
    }
  }

  /** Closes the connections. Pending requests fail. */
  close(): void {
    this.#isClosed = true
    for (const connecting of this.#connections.values()) {
      connecting.then((connection) => connection.close()).catch(() => {}) // a failed attempt has no connection to close
    }
    this.#connections.clear()
  }

  async #connection(
    deadlineMs: number,
  ): Promise<{ readonly nodeId: number; readonly connection: ClientConnection }> {
    for (;;) {
      if (this.#isClosed) throw new KafkaError('BROKER_NOT_AVAILABLE', 'The broker is stopping')
      const { nodeId } = this.#leader.current
      try {
        return { nodeId, connection: await (this.#connections.get(nodeId) ?? this.#connect()) }
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error
        this.#leader.selectNext(nodeId)
        if (this.#runtime.clock.monotonicMs() >= deadlineMs) {
          throw new KafkaError('REQUEST_TIMED_OUT', 'The controller cannot be reached', { cause: error })
        }
        await delay(this.#runtime.clock, RETRY_DELAY_MS)
      }
    }
  }

  #connect(): Promise<ClientConnection> {
    const { nodeId, host, port } = this.#leader.current
    const connecting = ClientConnection.open(this.#runtime, {
      host,
      port,
      clientId: this.#clientId,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
    })
    this.#connections.set(nodeId, connecting)
    const removeConnection = () => {
      if (this.#connections.get(nodeId) === connecting) this.#connections.delete(nodeId)
    }
    connecting.then((connection) => connection.onClose(removeConnection), removeConnection)
    return connecting
  }
}

/**
 * Returns true if the controller rejected the request because it is not active. The error code is either in the
 * response or in each of its items.
 */
function isNotActive(response: unknown): boolean {
  if (typeof response !== 'object' || response === null) return false
  const fields = response as Readonly<Record<string, unknown>> // any object can be indexed
  const code = fields['errorCode']
  if (typeof code === 'number' && code !== 0) return NOT_ACTIVE_CODES.has(code)
  for (const name of ['topics', 'results', 'responses']) {
    const items = fields[name]
    if (!Array.isArray(items) || items.length === 0) continue
    const [first] = items as readonly unknown[]
    if (typeof first !== 'object' || first === null) continue
    const itemCode = (first as Readonly<Record<string, unknown>>)['errorCode'] // any object can be indexed
    if (itemCode === errorCode('NOT_CONTROLLER')) return true
  }
  return false
}
