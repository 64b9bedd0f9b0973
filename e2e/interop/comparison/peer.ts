/** One of the two compared clusters, and the connections of one sequence to it. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { parseAddress } from '#broker/client/connection/parse-address'
import { createSecuredNetwork } from '#broker/client/connection/secured-network'
import { KafkaError } from '#broker/protocol'
import type { AnyApiCodec } from '#broker/protocol/codec'
import { systemRuntime } from '#broker/system'
import { CheckFailure } from '../checks.ts'

/** `root` and `anonymous` are super users. `guest` has only the rights that a sequence grants. */
export type User = 'root' | 'guest' | 'anonymous'

export const PASSWORD = 'comparison'

/** The addresses of the brokers, in the order of their ids. */
export interface Listeners {
  readonly plaintext: readonly string[]
  readonly sasl: readonly string[]
}

export interface Route {
  readonly user: User
  readonly brokerId: number
  /** Requests that block need a connection of their own. */
  readonly channel: string
}

const TIMEOUT_MS = 30_000
const MAX_POLL_INTERVAL_MS = 100

/**
 * Kafka verifies concurrent writes in one request to the transaction coordinator, and chooses all their error codes by
 * the version of the first. These requests are therefore sent to each cluster one after another.
 */
const VERIFIED_APIS = /^(Produce|TxnOffsetCommit)$/
const lastWrites = new WeakMap<Listeners, Promise<unknown>>()

export class Peer {
  readonly #listeners: Listeners
  readonly #connections = new Map<string, ClientConnection>()

  constructor(listeners: Listeners) {
    this.#listeners = listeners
  }

  get brokerIds(): number[] {
    return this.#listeners.sasl.map((_, index) => index + 1)
  }

  /** Returns the response, or the reason why there is none. */
  send(api: AnyApiCodec, request: unknown, options: Route & { readonly version: number }): Promise<unknown> {
    const sendNow = () => this.#sendNow(api, request, options)
    if (!VERIFIED_APIS.test(api.name)) return sendNow()
    const response = (lastWrites.get(this.#listeners) ?? Promise.resolve()).then(sendNow, sendNow)
    lastWrites.set(this.#listeners, response)
    return response
  }

  async #sendNow(api: AnyApiCodec, request: unknown, options: Route & { readonly version: number }) {
    const connection = await this.#connect(options)
    try {
      return await connection.send(api, request, { version: options.version, timeoutMs: TIMEOUT_MS })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      if (connection.isClosed) return { failure: 'closed' }
      if (error.errorName !== 'REQUEST_TIMED_OUT') throw error
      connection.close()
      return { failure: 'no response' }
    }
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close()
  }

  async #connect({ user, brokerId, channel }: Route): Promise<ClientConnection> {
    const key = `${user} ${brokerId} ${channel}`
    const existing = this.#connections.get(key)
    if (existing?.isClosed === false) return existing
    const address = this.#listeners[user === 'anonymous' ? 'plaintext' : 'sasl'][brokerId - 1] ?? ''
    const sasl =
      user === 'anonymous'
        ? null
        : ({ mechanism: 'SCRAM-SHA-256', username: user, password: PASSWORD } as const)
    const network = createSecuredNetwork(systemRuntime, { sasl, tls: null })
    const connection = await ClientConnection.open(
      { ...systemRuntime, network },
      {
        ...parseAddress(address),
        clientId: 'comparison',
        connectTimeoutMs: TIMEOUT_MS,
      },
    )
    this.#connections.set(key, connection)
    return connection
  }
}

/** Repeats `check` until it returns true. @throws CheckFailure after `TIMEOUT_MS`. */
export async function waitUntil(description: string, check: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + TIMEOUT_MS
  for (let attempt = 1; !(await check()); attempt += 1) {
    if (performance.now() > deadlineMs) throw new CheckFailure(`waited in vain until ${description}`)
    await sleep(Math.min(3 * attempt, MAX_POLL_INTERVAL_MS))
  }
}
