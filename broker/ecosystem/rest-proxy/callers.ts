/** One Kafka client for each login, so that the brokers check the caller's own ACLs. */
import { type Clock, MINUTE_MS, SECOND_MS } from '../../base/index.ts'
import {
  KafkaClient,
  type KafkaClientOptions,
  type Producer,
  type RegistryClient,
} from '../../client/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { HttpError } from '../../system/index.ts'
import { SchemaStore } from './schema-store.ts'

const MAX_CALLERS = 256
/** The connections of a login without requests and consumers are closed after this time. */
const IDLE_MS = 5 * MINUTE_MS
/** How long a record may wait for its acknowledgement. */
export const DELIVERY_TIMEOUT_MS = 30 * SECOND_MS

/** One way to reach the cluster with the credentials of a caller. */
export interface Login extends Pick<KafkaClientOptions, 'bootstrapServers' | 'runtime'> {
  readonly schemaRegistry: RegistryClient | null
}

/** Returns the logins to try for an `Authorization` header, one for each SASL mechanism. @throws HttpError 401 */
export type FindLogins = (authorization: string | undefined) => Promise<readonly Login[]>

/** The clients of one login. */
export interface Caller {
  readonly client: KafkaClient
  readonly producer: Producer
  readonly schemas: SchemaStore
  /** Keeps the clients open until the returned function is called. */
  hold(): () => void
}

interface Entry {
  readonly caller: Promise<Caller>
  holdCount: number
  cancelClose: () => void
}

/** Opens and closes the clients. */
export class Callers {
  readonly #findLogins: FindLogins
  readonly #clock: Clock
  readonly #entries = new Map<string, Entry>()

  constructor(findLogins: FindLogins, clock: Clock) {
    this.#findLogins = findLogins
    this.#clock = clock
  }

  /** Runs `task` with the clients of a login. @throws HttpError, KafkaError */
  async use<Result>(
    authorization: string | undefined,
    task: (caller: Caller) => Promise<Result>,
  ): Promise<Result> {
    const key = authorization ?? ''
    const entry = this.#entries.get(key) ?? this.#add(key)
    const release = this.#hold(key)
    try {
      return await task(await entry.caller)
    } finally {
      release()
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#entries.keys()].map((key) => this.#close(key)))
  }

  #add(key: string): Entry {
    if (this.#entries.size >= MAX_CALLERS) {
      const [idleKey] = [...this.#entries].find(([, { holdCount }]) => holdCount === 0) ?? []
      if (idleKey === undefined)
        throw new HttpError(429, `The proxy serves at most ${MAX_CALLERS} logins at once.`)
      void this.#close(idleKey)
    }
    const entry = { caller: this.#logIn(key), holdCount: 0, cancelClose: () => {} }
    this.#entries.set(key, entry)
    // The requests that wait for the login report its error.
    entry.caller.catch(() => (this.#entries.get(key) === entry ? this.#close(key) : undefined))
    return entry
  }

  #hold(key: string): () => void {
    const entry = this.#entries.get(key)
    if (entry === undefined) return () => {}
    entry.cancelClose()
    entry.holdCount += 1
    return () => {
      entry.holdCount -= 1
      if (entry.holdCount === 0 && this.#entries.get(key) === entry)
        entry.cancelClose = this.#clock.after(IDLE_MS, () => void this.#close(key))
    }
  }

  async #logIn(key: string): Promise<Caller> {
    let failure: unknown
    for (const { schemaRegistry, ...access } of await this.#findLogins(key || undefined)) {
      const client = new KafkaClient({ ...access, clientId: 'rest-proxy' })
      try {
        await client.metadata({ topics: [], fresh: true })
        return {
          client,
          producer: client.producer({ lingerMs: 1, deliveryTimeoutMs: DELIVERY_TIMEOUT_MS }),
          schemas: new SchemaStore(schemaRegistry, this.#clock),
          hold: () => this.#hold(key),
        }
      } catch (error) {
        await client.close()
        if (!(error instanceof KafkaError && error.errorName.includes('SASL'))) throw error
        failure ??= error
      }
    }
    throw failure
  }

  async #close(key: string): Promise<void> {
    const entry = this.#entries.get(key)
    this.#entries.delete(key)
    entry?.cancelClose()
    // A failed login has no client.
    await (await entry?.caller.catch(() => null))?.client.close()
  }
}
