/**
 * Delivers the notifications of one connection to its webhook, one at a time and in order: a repeated "resolved" that
 * overtook a later "firing" would end that alert at the receiver. The queue is only in memory.
 */
import { type Clock, delay, describeError, HOUR_MS, MINUTE_MS, SECOND_MS } from '#broker/base'
import { findServiceError } from '#broker/system'
import { BODY_REFUSALS, type OpenWebhook, postOnce, WEBHOOK_REFUSALS } from './post-once.ts'
import { keepsAlerts, type Notification, type Post, toPosts } from './webhook-posts.ts'

const FIRST_RETRY_DELAYS_MS = [2 * SECOND_MS, 5 * SECOND_MS, 20 * SECOND_MS]
const LATER_RETRY_DELAY_MS = MINUTE_MS
/** A notification is given up at its first failure after this time. */
const MAX_AGE_MS = HOUR_MS
const MAX_WAITING_COUNT = 500

export interface OutboxOptions {
  readonly open: () => Promise<OpenWebhook>
  /** Called before each attempt, and with the posts of a notification once all have arrived. */
  readonly onPosting: (webhook: OpenWebhook, posts: readonly Post[]) => void
  readonly onPosted: (webhook: OpenWebhook, posts: readonly Post[]) => void
  /** Called when the receiver has refused the webhook itself. The outbox is then closed. */
  readonly onRefused: (problem: string) => void
  readonly clock: Clock
  readonly signal: AbortSignal
}

export class WebhookOutbox {
  /** Why the latest attempt has failed, or null. */
  problem: string | null = null
  readonly #options: OutboxOptions
  readonly #closing = new AbortController()
  /** The first one is being delivered. */
  readonly #waiting: { readonly notification: Notification; readonly addedAtMs: number }[] = []

  constructor(options: OutboxOptions) {
    this.#options = { ...options, signal: AbortSignal.any([options.signal, this.#closing.signal]) }
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0
  }

  /** If too many wait, the oldest is dropped: the receiver needs the latest state most. */
  add(notification: Notification): void {
    if (this.#waiting.length === MAX_WAITING_COUNT) this.#waiting.splice(1, 1)
    this.#waiting.push({ notification, addedAtMs: this.#options.clock.nowMs() })
    if (this.#waiting.length === 1) void this.#deliverAll()
  }

  close(): void {
    this.#closing.abort()
    this.#waiting.length = 0
  }

  async #deliverAll(): Promise<void> {
    for (let next = this.#waiting[0]; next && !this.#options.signal.aborted; next = this.#waiting[0]) {
      await this.#deliver(next.notification, next.addedAtMs + MAX_AGE_MS)
      this.#waiting.shift()
    }
  }

  async #deliver(notification: Notification, deadlineMs: number): Promise<void> {
    const { open, onPosting, onPosted, onRefused, clock, signal } = this.#options
    let sentCount = 0
    for (let retryIndex = 0; !signal.aborted; retryIndex += 1) {
      let isChat = false
      try {
        const webhook = await open()
        isChat = webhook.kind !== 'json' && !keepsAlerts(webhook.kind)
        // The posts are made for each attempt, because one for Alertmanager says until when its alerts are valid.
        const posts = toPosts(webhook, notification, clock.nowMs())
        onPosting(webhook, posts)
        for (const post of posts.slice(sentCount)) {
          await postOnce(webhook, post, signal)
          sentCount += 1
        }
        onPosted(webhook, posts)
        this.problem = null
        return
      } catch (error) {
        if (signal.aborted) return
        this.problem = describeError(error)
        const { status = 0, retryAfterMs = 0 } = findServiceError(error) ?? {}
        // Only the chat services document these answers as final. A proxy gives them while a team's own receiver is deployed.
        if (isChat && WEBHOOK_REFUSALS.includes(status)) {
          this.close()
          return onRefused(this.problem)
        }
        if (BODY_REFUSALS.includes(status) || clock.nowMs() >= deadlineMs) return
        const pauseMs = Math.max(FIRST_RETRY_DELAYS_MS[retryIndex] ?? LATER_RETRY_DELAY_MS, retryAfterMs)
        await delay(clock, Math.min(pauseMs, MAX_AGE_MS), signal).catch(() => {}) // the loop ends when it is aborted
      }
    }
  }
}
