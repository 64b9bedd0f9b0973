/**
 * Writes the decisions of the authorizer to a topic, as JSON. Identical decisions within a second become one record
 * with their count. Requests never wait for the audit log. If decisions cannot be written, the broker logs a warning.
 */
import { describeError, type Logger } from '../base/logger.ts'
import type { Runtime } from '../base/runtime.ts'
import { SECOND_MS } from '../base/units.ts'
import { KafkaClient } from '../client/kafka-client.ts'
import type { Audit, AuditEvent } from '../security/access-control.ts'

const TOPIC = '_audit_log'
const WRITE_DELAY_MS = SECOND_MS

/** Maximum total size of the buffered decisions. Clients control the length of the resource names. */
const MAX_PENDING_CHARACTERS = 4_000_000

interface Entry {
  readonly event: AuditEvent
  readonly timestampMs: number
  count: number
}

interface AuditLogOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly bootstrapServers: () => readonly string[]
}

/** The audit log of one broker. It connects and creates the topic after the first decision. */
export class AuditLog {
  readonly #options: AuditLogOptions
  readonly #pending = new Map<string, Entry>()
  #pendingCharacters = 0
  #droppedCount = 0
  #client: KafkaClient | null = null
  /** Set while a write is scheduled or in progress. */
  #cancelWrite: (() => void) | null = null
  #isStopped = false

  constructor(options: AuditLogOptions) {
    this.#options = options
  }

  readonly add: Audit = (event) => {
    const key = JSON.stringify(event)
    const entry = this.#pending.get(key)
    if (entry !== undefined) entry.count += 1
    else if (this.#pendingCharacters > MAX_PENDING_CHARACTERS) this.#droppedCount += 1
    else {
      this.#pending.set(key, { event, timestampMs: this.#options.runtime.clock.nowMs(), count: 1 })
      this.#pendingCharacters += key.length
    }
    this.#schedule()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#cancelWrite?.()
    this.#reportLost(this.#pending.size, 'the broker stops')
    await this.#client?.close()
  }

  #schedule(): void {
    if (this.#isStopped || this.#pending.size === 0) return
    this.#cancelWrite ??= this.#options.runtime.clock.after(WRITE_DELAY_MS, () => void this.#flush())
  }

  async #flush(): Promise<void> {
    const entries = [...this.#pending.values()]
    this.#reportLost(this.#droppedCount, 'too many decisions wait')
    this.#pending.clear()
    this.#pendingCharacters = 0
    this.#droppedCount = 0
    await this.#write(entries).catch((error: unknown) =>
      this.#reportLost(entries.length, describeError(error)),
    )
    this.#cancelWrite = null
    this.#schedule()
  }

  async #write(entries: readonly Entry[]): Promise<void> {
    const { runtime, logger, bootstrapServers } = this.#options
    this.#client ??= new KafkaClient({
      bootstrapServers: bootstrapServers(),
      clientId: 'audit-log',
      runtime,
      logger,
    })
    const { topics } = await this.#client.metadata({ topics: [TOPIC], fresh: true })
    // Another broker can create the topic at the same time. If the topic is still missing, the producer fails.
    if (topics.get(TOPIC)?.error !== null)
      await this.#client.admin.createTopics([
        { name: TOPIC, partitionCount: 1, replicationFactor: -1, configs: new Map() },
      ])
    const producer = this.#client.producer({ isIdempotent: false })
    const sent = entries.map(({ event, timestampMs, count }) =>
      producer.send({
        topic: TOPIC,
        timestampMs,
        key: Buffer.from(event.principal),
        value: Buffer.from(JSON.stringify({ ...event, count })),
      }),
    )
    await Promise.all(sent).finally(() => producer.close())
  }

  #reportLost(count: number, reason: string): void {
    if (count > 0) this.#options.logger.warn('decisions are missing in the audit log', { count, reason })
  }
}
