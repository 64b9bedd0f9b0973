/**
 * Writes the decisions of the authorizer to a topic, as JSON. Identical decisions within one second are merged into one
 * record with a `count` field. Requests never wait for the audit log. If decisions cannot be written, the broker logs a
 * warning.
 */
import { describeError, type Logger, SECOND_MS } from '../../../base/index.ts'
import type { Runtime } from '../../../base/runtime/index.ts'
import { KafkaClient } from '../../../client/index.ts'
import type { AuditEvent, AuditListener } from '../../../security/index.ts'

const AUDIT_TOPIC = '_audit_log'
const FLUSH_DELAY_MS = SECOND_MS

/**
 * Maximum total size of the buffered decisions. The limit counts characters, not decisions, because clients control the
 * length of resource names.
 */
const MAX_PENDING_CHARACTERS = 4_000_000

interface PendingDecision {
  readonly event: AuditEvent
  readonly timestampMs: number
  count: number
}

interface AuditLogOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly bootstrapServers: () => readonly string[]
}

/**
 * The audit log of one broker. It connects to the cluster and creates the audit topic only after the first
 * authorization decision.
 */
export class AuditLog {
  readonly #options: AuditLogOptions
  readonly #pendingDecisions = new Map<string, PendingDecision>()
  #pendingCharacters = 0
  #droppedCount = 0
  #client: KafkaClient | null = null
  /** Non-null while a flush is scheduled or in progress. */
  #cancelFlush: (() => void) | null = null
  #isStopped = false

  constructor(options: AuditLogOptions) {
    this.#options = options
  }

  readonly add: AuditListener = (event) => {
    const key = JSON.stringify(event)
    const decision = this.#pendingDecisions.get(key)
    if (decision !== undefined) decision.count += 1
    else if (this.#pendingCharacters > MAX_PENDING_CHARACTERS) this.#droppedCount += 1
    else {
      this.#pendingDecisions.set(key, { event, timestampMs: this.#options.runtime.clock.nowMs(), count: 1 })
      this.#pendingCharacters += key.length
    }
    this.#scheduleFlush()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#cancelFlush?.()
    this.#logLostDecisions(this.#pendingDecisions.size, 'the broker is stopping')
    await this.#client?.close()
  }

  #scheduleFlush(): void {
    if (this.#isStopped || this.#pendingDecisions.size === 0) return
    this.#cancelFlush ??= this.#options.runtime.clock.after(FLUSH_DELAY_MS, () => void this.#flush())
  }

  async #flush(): Promise<void> {
    const decisions = [...this.#pendingDecisions.values()]
    this.#logLostDecisions(this.#droppedCount, 'the buffer is full')
    this.#pendingDecisions.clear()
    this.#pendingCharacters = 0
    this.#droppedCount = 0
    await this.#write(decisions).catch((error: unknown) =>
      this.#logLostDecisions(decisions.length, describeError(error)),
    )
    this.#cancelFlush = null
    this.#scheduleFlush()
  }

  async #write(decisions: readonly PendingDecision[]): Promise<void> {
    const { runtime, logger, bootstrapServers } = this.#options
    this.#client ??= new KafkaClient({
      bootstrapServers: bootstrapServers(),
      clientId: 'audit-log',
      runtime,
      logger,
    })
    const { topics } = await this.#client.metadata({ topics: [AUDIT_TOPIC], fresh: true })
    // The result of CreateTopics is ignored, because another broker may create the topic at the same time. If the topic
    // is still missing afterwards, the send fails.
    if (topics.get(AUDIT_TOPIC)?.error !== null)
      await this.#client.admin.createTopics([
        { name: AUDIT_TOPIC, partitionCount: 1, replicationFactor: -1, configs: new Map() },
      ])
    const producer = this.#client.producer({ isIdempotent: false })
    const sendPromises = decisions.map(({ event, timestampMs, count }) =>
      producer.send({
        topic: AUDIT_TOPIC,
        timestampMs,
        key: Buffer.from(event.principal),
        value: Buffer.from(JSON.stringify({ ...event, count })),
      }),
    )
    await Promise.all(sendPromises).finally(() => producer.close())
  }

  #logLostDecisions(count: number, reason: string): void {
    if (count > 0)
      this.#options.logger.warn('authorization decisions were not written to the audit log', {
        count,
        reason,
      })
  }
}
