/**
 * PagerDuty keeps an incident open until it is told of its end. So each incident is stored in `incidents.json` before its
 * trigger is sent, with the webhook that gets it, and stays there until PagerDuty has accepted its end. This outlasts the
 * outbox, the webhook, the connection and the app.
 */

import { createHash } from 'node:crypto'
import path from 'node:path'
import pLimit from 'p-limit'
import { z } from 'zod'
import { type CancelTimer, type Clock, DAY_MS, describeError, type Logger, MINUTE_MS } from '#broker/base'
import { findServiceError } from '#broker/system'
import { ConnectionId } from '#contract/values'
import type { Platform } from '../../../platform/platform.ts'
import { JsonStore } from '../../../store/json-store.ts'
import { StoredWebhook } from '../metrics-settings.ts'
import { BODY_REFUSALS, type OpenWebhook, openWebhook, postOnce, WEBHOOK_REFUSALS } from './post-once.ts'
import { toPagerDutyEnd } from './webhook-posts.ts'

const RETRY_INTERVAL_MS = MINUTE_MS
/** A webhook that has failed for this long is given up. */
const MAX_FAILING_MS = 30 * DAY_MS
/** Beyond these limits, the oldest are forgotten. */
const MAX_WEBHOOKS = 200
const MAX_INCIDENTS_PER_WEBHOOK = 10_000

const Entry = z.object({
  /** A hash of the connection, the address and the key, because their encrypted form changes with each save. */
  id: z.string(),
  connectionId: ConnectionId,
  webhook: StoredWebhook,
  dedupKeys: z.array(z.string()),
  failingSinceMs: z.number().nullable(),
})
type Entry = z.infer<typeof Entry>

export interface OpenIncidentsOptions {
  readonly platform: Pick<Platform, 'dataDirectory' | 'secretCipher'>
  readonly clock: Clock
  readonly logger: Logger
  readonly signal: AbortSignal
  /** Returns those of the incidents whose end is due, and is not on its way through an outbox. */
  readonly listEnded: (id: ConnectionId, dedupKeys: readonly string[]) => readonly string[]
}

export class OpenIncidents {
  readonly #options: OpenIncidentsOptions
  readonly #store: JsonStore<Entry[]>
  /** Ahead of the file while the disk is full. */
  #entries: readonly Entry[]
  #cancelTimer: CancelTimer | null = null
  readonly #inTurn = pLimit(1)

  constructor(options: OpenIncidentsOptions) {
    this.#options = options
    this.#store = new JsonStore({
      file: path.join(options.platform.dataDirectory, 'incidents.json'),
      schema: z.array(Entry),
      initialValue: [],
      migrations: [],
      logger: options.logger,
    })
    this.#entries = this.#store.value
    options.signal.addEventListener('abort', () => this.#cancelTimer?.())
  }

  add(connectionId: ConnectionId, webhook: OpenWebhook, dedupKeys: readonly string[]): void {
    const id = toId(connectionId, webhook)
    const known = new Set(this.#entries.find((entry) => entry.id === id)?.dedupKeys)
    if (dedupKeys.every((key) => known.has(key))) return
    const entry = {
      id,
      connectionId,
      webhook: webhook.stored,
      dedupKeys: [...new Set([...known, ...dedupKeys])].slice(-MAX_INCIDENTS_PER_WEBHOOK),
      failingSinceMs: null,
    }
    this.#save([...this.#entries.filter((each) => each.id !== id), entry].slice(-MAX_WEBHOOKS))
    this.#schedule()
  }

  remove(connectionId: ConnectionId, webhook: OpenWebhook, dedupKeys: readonly string[]): void {
    this.#remove(toId(connectionId, webhook), dedupKeys)
  }

  /** Sends the ends that are due, and tries again every minute while an incident is open. Never rejects. */
  sendEnds(): Promise<void> {
    return this.#inTurn(async () => {
      for (const entry of this.#entries) await this.#sendEndsOf(entry)
      this.#schedule()
    })
  }

  async #sendEndsOf({ id, connectionId, webhook: stored, dedupKeys, failingSinceMs }: Entry): Promise<void> {
    const { platform, clock, logger, signal, listEnded } = this.#options
    const doneKeys: string[] = []
    let failedAtMs: number | null = null
    try {
      for (const key of listEnded(connectionId, dedupKeys)) {
        const webhook = await openWebhook(stored, platform.secretCipher)
        await postOnce(webhook, toPagerDutyEnd(webhook, key), signal)
        doneKeys.push(key)
      }
    } catch (error) {
      if (signal.aborted) return
      failedAtMs = failingSinceMs ?? clock.nowMs()
      const isRefused = [...BODY_REFUSALS, ...WEBHOOK_REFUSALS].includes(findServiceError(error)?.status ?? 0)
      const isGivenUp = isRefused || clock.nowMs() - failedAtMs > MAX_FAILING_MS
      if (isGivenUp) doneKeys.push(...listEnded(connectionId, dedupKeys))
      if (isGivenUp || failingSinceMs === null)
        logger.warn('failed to resolve an incident in PagerDuty', { error: describeError(error), isGivenUp })
    }
    if (failedAtMs !== failingSinceMs)
      this.#save(
        this.#entries.map((each) => (each.id === id ? { ...each, failingSinceMs: failedAtMs } : each)),
      )
    this.#remove(id, doneKeys)
  }

  #remove(id: string, dedupKeys: readonly string[]): void {
    if (dedupKeys.length === 0) return
    const ended = new Set(dedupKeys)
    this.#save(
      this.#entries
        .map((each) =>
          each.id === id ? { ...each, dedupKeys: each.dedupKeys.filter((key) => !ended.has(key)) } : each,
        )
        .filter((each) => each.dedupKeys.length > 0),
    )
  }

  #schedule(): void {
    if (this.#entries.length === 0 || this.#options.signal.aborted) return
    this.#cancelTimer ??= this.#options.clock.after(RETRY_INTERVAL_MS, () => {
      this.#cancelTimer = null
      void this.sendEnds()
    })
  }

  #save(entries: Entry[]): void {
    this.#entries = entries
    try {
      this.#store.save(entries)
    } catch (error) {
      this.#options.logger.warn('failed to store the open incidents', { error: describeError(error) })
    }
  }
}

function toId(connectionId: ConnectionId, { url, routingKey }: OpenWebhook): string {
  return createHash('sha256')
    .update(JSON.stringify([connectionId, url, routingKey]))
    .digest('hex')
}
