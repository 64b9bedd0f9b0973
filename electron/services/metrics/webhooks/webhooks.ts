/** Sets the webhook of each connection, and passes alerts on to it. */
import { type Clock, describeError, type Logger } from '#broker/base'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { AlertListing } from '#contract/kafka/metrics'
import type { ConnectionId } from '#contract/values'
import { findRoutingKey, findWebhookKind } from '#logic/health/webhook-kind'
import type { Platform } from '../../../platform/platform.ts'
import type { AlertChange } from '../alert-checker.ts'
import type { MetricsSettings, StoredWebhook } from '../metrics-settings.ts'
import { UNREACHABLE_METRIC } from '../sample.ts'
import { OpenIncidents } from './open-incidents.ts'
import { type OpenWebhook, openWebhook, postOnce } from './post-once.ts'
import { WebhookOutbox } from './webhook-outbox.ts'
import { keepsAlerts, listIncidents, toDedupKey, toPosts } from './webhook-posts.ts'

export interface WebhooksOptions {
  readonly settings: MetricsSettings
  readonly platform: Pick<Platform, 'dataDirectory' | 'secretCipher' | 'notify'>
  readonly clock: Clock
  readonly logger: Logger
  /** Returns null once the connection is removed. */
  readonly connectionNameOf: (id: ConnectionId) => string | null
  /** Returns the firing alerts whose start was announced. */
  readonly listFiring: (id: ConnectionId) => readonly AlertChange[]
  readonly signal: AbortSignal
}

type WebhookInput = Parameters<AppServices['metrics']['setWebhook']>[0]

export class Webhooks {
  readonly #options: WebhooksOptions
  readonly #outboxes = new Map<ConnectionId, WebhookOutbox>()
  readonly #incidents: OpenIncidents
  /** The name with which alerts were last sent. Alertmanager needs it for their end, also after a removal. */
  readonly #sentNames = new Map<ConnectionId, string>()
  /** The refusals that a full disk has kept out of the settings. */
  readonly #refusals = new Map<ConnectionId, string>()

  constructor(options: WebhooksOptions) {
    this.#options = options
    this.#incidents = new OpenIncidents({ ...options, listEnded: (id, keys) => this.#listEnded(id, keys) })
  }

  /** Sends the ends that an earlier run of the app still owes. */
  resume(): Promise<void> {
    return this.#incidents.sendEnds()
  }

  describe(id: ConnectionId): AlertListing['webhook'] {
    const { webhook } = this.#options.settings.get(id)
    const refusal = this.#refusalOf(id)
    return (
      webhook && {
        host: webhook.host,
        kind: webhook.kind,
        problem: refusal ?? this.#outboxes.get(id)?.problem ?? null,
        isStopped: refusal !== undefined,
        postsUnreachable: webhook.postsUnreachable ?? true,
      }
    )
  }

  isIdle(id: ConnectionId): boolean {
    return this.#outboxes.get(id)?.isEmpty !== false
  }

  send(id: ConnectionId, changes: readonly AlertChange[]): void {
    const { settings, platform, clock, signal, connectionNameOf } = this.#options
    const { webhook } = settings.get(id)
    const clusterName = connectionNameOf(id)
    const alerts = selectPosted(webhook, changes)
    if (webhook === null || clusterName === null || alerts.length === 0 || this.#refusalOf(id)) return
    const outbox =
      this.#outboxes.get(id) ??
      new WebhookOutbox({
        clock,
        signal,
        open: () => openWebhook(webhook, platform.secretCipher),
        onPosting: (opened, posts) => this.#incidents.add(id, opened, listIncidents(posts)),
        onPosted: (opened, posts) => this.#incidents.remove(id, opened, listIncidents(posts, 'resolve')),
        onRefused: (refusal) => this.#stop(id, webhook, refusal),
      })
    this.#outboxes.set(id, outbox)
    this.#sentNames.set(id, clusterName)
    outbox.add({ connectionId: id, clusterName, alerts })
  }

  /** Tests and stores a webhook, or removes it. */
  async set({ connectionId: id, url, ...choice }: WebhookInput): Promise<void> {
    const { settings, listFiring } = this.#options
    const next = url === null ? null : await this.#test(id, { url, ...choice })
    const { webhook: previous } = settings.get(id)
    settings.update(id, { webhook: next?.stored ?? null })
    await this.leave(id, { previous, next, alerts: listFiring(id) })
  }

  /**
   * Drops what waits for the previous webhook, and ends `alerts` there unless the next one is the same. For an alert that
   * fires at the next one, this is the only attempt until it has ended: two keys of PagerDuty can belong to one service.
   */
  async leave(
    id: ConnectionId,
    change: {
      readonly previous: StoredWebhook | null
      readonly next: OpenWebhook | null
      readonly alerts: readonly AlertChange[]
    },
  ): Promise<void> {
    const { platform, clock, signal, logger, connectionNameOf } = this.#options
    const { previous, next } = change
    const clusterName = this.#sentNames.get(id) ?? connectionNameOf(id) ?? id
    const wasRefused = (previous?.refusal ?? this.#refusals.get(id)) !== undefined
    this.#outboxes.get(id)?.close()
    for (const map of [this.#outboxes, this.#sentNames, this.#refusals]) map.delete(id)
    const firing = selectPosted(previous, change.alerts)
    try {
      if (previous !== null && keepsAlerts(previous.kind) && firing.length > 0 && !wasRefused) {
        const webhook = await openWebhook(previous, platform.secretCipher)
        const isSame =
          next?.kind === webhook.kind && next.url === webhook.url && next.routingKey === webhook.routingKey
        const continued = new Set(isSame ? selectPosted(next.stored, firing) : [])
        const nowMs = clock.nowMs()
        const alerts = firing
          .filter((alert) => !continued.has(alert))
          .map((alert) => ({ ...alert, endedAtMs: nowMs }))
        const posts =
          alerts.length === 0 ? [] : toPosts(webhook, { connectionId: id, clusterName, alerts }, nowMs)
        // Loupe 0.6.0 has stored no incident.
        this.#incidents.add(id, webhook, listIncidents(posts))
        for (const post of posts) await postOnce(webhook, post, signal)
        this.#incidents.remove(id, webhook, listIncidents(posts))
      }
    } catch (error) {
      logger.warn('failed to end the alerts at the previous webhook', { error: describeError(error) })
    }
    const ended = this.#incidents.sendEnds()
    if (next === null) await ended
  }

  #listEnded(id: ConnectionId, dedupKeys: readonly string[]): readonly string[] {
    const { settings, connectionNameOf, listFiring } = this.#options
    const { webhook } = settings.get(id)
    if (connectionNameOf(id) === null || webhook?.kind !== 'pagerDuty') return dedupKeys
    // An end must not overtake its trigger.
    if (!this.isIdle(id)) return []
    const firingKeys = new Set(selectPosted(webhook, listFiring(id)).map((alert) => toDedupKey(id, alert)))
    return dedupKeys.filter((key) => !firingKeys.has(key))
  }

  #refusalOf(id: ConnectionId): string | undefined {
    return this.#options.settings.get(id).webhook?.refusal ?? this.#refusals.get(id)
  }

  #stop(id: ConnectionId, webhook: StoredWebhook, refusal: string): void {
    const { settings, platform, connectionNameOf } = this.#options
    try {
      settings.update(id, { webhook: { ...webhook, refusal } })
    } catch {
      this.#refusals.set(id, refusal) // the next start tries once more
    }
    const body = `${refusal} Loupe posts no more alerts of ${connectionNameOf(id)} until you save the webhook again.`
    platform.notify?.({ title: 'The webhook has stopped', body, connectionId: id })
  }

  /** Sends the test message. */
  async #test(
    id: ConnectionId,
    input: Omit<WebhookInput, 'connectionId' | 'url'> & { url?: string | undefined },
  ): Promise<OpenWebhook> {
    const { settings, platform, clock, signal, connectionNameOf } = this.#options
    const { secretCipher } = platform
    const [{ webhook: saved }, clusterName] = [settings.get(id), connectionNameOf(id)]
    if (clusterName === null) throw new AppError('not-found', 'The connection does not exist.')
    const known =
      input.url === undefined
        ? saved && (await openWebhook(saved, secretCipher))
        : { url: input.url, kind: findWebhookKind(input.url), routingKey: findRoutingKey(input.url) }
    if (known === null) throw new AppError('invalid-input', 'Enter the address of the webhook.')
    const { url } = known
    const kind = input.kind ?? known.kind
    const routingKey = kind === 'pagerDuty' ? input.routingKey || known.routingKey : null
    if (kind === 'pagerDuty' && routingKey === null)
      throw new AppError('invalid-input', 'Enter the integration key of the PagerDuty service.')
    const stored = {
      kind,
      host: new URL(url).host,
      encryptedUrl: await secretCipher.encrypt(url),
      ...(routingKey !== null && { encryptedRoutingKey: await secretCipher.encrypt(routingKey) }),
      postsUnreachable: input.postsUnreachable ?? this.describe(id)?.postsUnreachable ?? false,
      ...((input.url !== undefined || saved?.usesProxy) && { usesProxy: true }),
    }
    const webhook = { kind, url, routingKey, stored }
    for (const post of toPosts(webhook, { connectionId: id, clusterName, alerts: [] }, clock.nowMs())) {
      await postOnce(webhook, post, signal)
      // After the post, so that a mistyped address is not tried again.
      this.#incidents.add(id, webhook, listIncidents([post], 'trigger'))
      this.#incidents.remove(id, webhook, listIncidents([post], 'resolve'))
    }
    return webhook
  }
}

/** A laptop often leaves its VPN, which must not page anybody unless the user has asked for it. */
function selectPosted(webhook: StoredWebhook | null, alerts: readonly AlertChange[]): readonly AlertChange[] {
  return webhook?.postsUnreachable === false
    ? alerts.filter(({ metric }) => metric !== UNREACHABLE_METRIC)
    : alerts
}
