/** Checks alert rules, stores the alert history, and sends notifications. */

import type { Clock } from '#broker/base/clock'
import { groupBy } from '#broker/base/group-by'
import { describeError, type Logger } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { findRoutingKey, findWebhookKind } from '#contract/logic/health/webhook-kind'
import type { AlertRule } from '#contract/metrics'
import type { ConnectionId } from '#contract/values'
import type { Platform } from '../../platform/platform.ts'
import { type AlertChange, AlertChecker } from './alert-checker.ts'
import { describeAlerts } from './describe-alerts.ts'
import type { MetricsSettings } from './metrics-settings.ts'
import { toPrometheusRuleFile } from './promql.ts'
import type { Sample } from './sample.ts'
import { postOnce, WebhookOutbox } from './webhooks/webhook-outbox.ts'
import { ALERTMANAGER_REFRESH_MS, keepsAlerts, type Receiver, toPosts } from './webhooks/webhook-posts.ts'

export interface AlertManagerOptions {
  readonly settings: MetricsSettings
  readonly platform: Pick<Platform, 'secretCipher' | 'notify'>
  readonly clock: Clock
  readonly logger: Logger
  readonly connectionNameOf: (id: ConnectionId) => string
  readonly signal: AbortSignal
}

type WebhookInput = Parameters<AppServices['metrics']['setWebhook']>[0]

export class AlertManager {
  readonly #options: AlertManagerOptions
  readonly #checkers = new Map<ConnectionId, AlertChecker>()
  readonly #outboxes = new Map<ConnectionId, WebhookOutbox>()
  /** When Alertmanager was last told which alerts still fire. */
  readonly #refreshedAtMs = new Map<ConnectionId, number>()

  constructor(options: AlertManagerOptions) {
    this.#options = options
  }

  readonly service: Pick<
    AppServices['metrics'],
    'listAlerts' | 'saveRule' | 'deleteRule' | 'setWebhook' | 'exportRules'
  > = {
    listAlerts: async ({ connectionId }) => {
      const { rules, webhook } = this.#options.settings.get(connectionId)
      const checker = this.#getOrCreateChecker(connectionId)
      return {
        rules: rules.map((rule) => ({
          ...rule,
          state: checker.stateOf(rule),
          breach: checker.breachOf(rule),
        })),
        history: checker.history,
        webhook: webhook && {
          host: webhook.host,
          kind: webhook.kind,
          problem: this.#outboxes.get(connectionId)?.problem ?? null,
        },
        hasDesktopNotifications: this.#options.platform.notify !== null,
      }
    },
    saveRule: async ({ connectionId, rule }) => {
      const { settings } = this.#options
      const { rules } = settings.get(connectionId)
      const existingRule = rules.find(({ id }) => id === rule.id)
      settings.update(connectionId, {
        rules:
          existingRule === undefined
            ? [...rules, rule]
            : rules.map((storedRule) => (storedRule === existingRule ? rule : storedRule)),
      })
      if (existingRule !== undefined && conditionKey(existingRule) !== conditionKey(rule))
        this.#resetRule(connectionId, rule)
      return {}
    },
    deleteRule: async ({ connectionId, id }) => {
      const { settings } = this.#options
      const { rules } = settings.get(connectionId)
      const deletedRule = rules.find((rule) => rule.id === id)
      settings.update(connectionId, { rules: rules.filter((rule) => rule !== deletedRule) })
      if (deletedRule !== undefined) this.#resetRule(connectionId, deletedRule)
      return {}
    },
    setWebhook: async ({ connectionId, url, ...choice }) => {
      const webhook = url === null ? null : await this.#testWebhook(connectionId, { url, ...choice })
      // An address that can no longer be decrypted must not keep the user from replacing it.
      const previous = await this.#readReceiver(connectionId).catch(() => null)
      this.#options.settings.update(connectionId, { webhook })
      this.#outboxes.get(connectionId)?.close()
      this.#outboxes.delete(connectionId)
      if (previous?.kind === 'pagerDuty') await this.#resolveAtPrevious(connectionId, previous)
      // A new receiver would otherwise get only the end of an alert that already fires.
      this.#sendFiring(connectionId)
      return {}
    },
    exportRules: async ({ connectionId }) => ({
      yaml: toPrometheusRuleFile(this.#options.settings.get(connectionId).rules),
    }),
  }

  /**
   * Evaluates the rules of a connection. Notifications are sent before the history is saved, so that alerts work even
   * if the disk is full.
   */
  check(id: ConnectionId, samples: readonly Sample[], timeMs: number): void {
    const checker = this.#getOrCreateChecker(id)
    const { history } = checker
    const { rules, webhook } = this.#options.settings.get(id)
    const changes = checker.check(rules, samples, timeMs)
    const keyOf = (alert: AlertChange) => `${alert.ruleId} ${alert.endedAtMs === null} ${alert.endReason}`
    for (const alerts of groupBy(changes, keyOf).values())
      this.#announce(
        id,
        alerts,
        isSilenced(
          rules.find((rule) => rule.id === alerts[0]?.ruleId),
          timeMs,
        ),
      )
    const isRefreshDue = Math.abs(timeMs - (this.#refreshedAtMs.get(id) ?? 0)) >= ALERTMANAGER_REFRESH_MS
    if (webhook?.kind === 'alertmanager' && isRefreshDue && this.#outboxes.get(id)?.isEmpty !== false)
      this.#sendFiring(id)
    if (checker.history !== history) this.#saveHistory(id)
  }

  /** Sends the alerts that still fire to the webhook. Alertmanager would take a silence for the end of an alert. */
  #sendFiring(id: ConnectionId): void {
    const { rules, webhook } = this.#options.settings.get(id)
    const nowMs = this.#options.clock.nowMs()
    this.#refreshedAtMs.set(id, nowMs)
    for (const rule of rules)
      if (webhook?.kind === 'alertmanager' || !isSilenced(rule, nowMs))
        this.#send(id, this.#getOrCreateChecker(id).listAnnounced(rule.id))
  }

  /**
   * PagerDuty keeps an incident open until it is told of its end, which it would not hear once the webhook has changed. There
   * is only one attempt: the new key may belong to the same service, where a late repetition would end an alert that fires.
   */
  async #resolveAtPrevious(id: ConnectionId, previous: Receiver): Promise<void> {
    const { settings, clock, signal, logger, connectionNameOf } = this.#options
    const { rules, webhook } = settings.get(id)
    const nowMs = clock.nowMs()
    const alerts = rules
      .flatMap((rule) => this.#getOrCreateChecker(id).listAnnounced(rule.id))
      .map((alert) => ({ ...alert, endedAtMs: nowMs }))
    try {
      const current = webhook && (await this.#readReceiver(id))
      if (alerts.length === 0 || current?.routingKey === previous.routingKey) return
      for (const post of toPosts(
        previous,
        { connectionId: id, clusterName: connectionNameOf(id), alerts },
        nowMs,
      ))
        await postOnce(post, signal)
    } catch (error) {
      logger.warn('failed to resolve the alerts at the previous webhook', { error: describeError(error) })
    }
  }

  /** Takes alerts of one rule that have changed in the same way, the worst first. */
  #announce(id: ConnectionId, alerts: readonly AlertChange[], isQuiet: boolean): void {
    const { settings, platform, connectionNameOf } = this.#options
    const [alert] = alerts
    if (alert === undefined) return
    if (!isQuiet)
      platform.notify?.({ ...describeAlerts(alert, alerts, connectionNameOf(id)), connectionId: id })
    // An incident would stay open if the end of its alert fell into a silence.
    if (!isQuiet || keepsAlerts(settings.get(id).webhook?.kind ?? 'json')) this.#send(id, alerts)
  }

  #send(id: ConnectionId, alerts: readonly AlertChange[]): void {
    const { settings, clock, signal, connectionNameOf } = this.#options
    if (alerts.length === 0 || settings.get(id).webhook === null) return
    const outbox =
      this.#outboxes.get(id) ??
      new WebhookOutbox({ clock, signal, readReceiver: () => this.#readReceiver(id) })
    this.#outboxes.set(id, outbox)
    outbox.add({ connectionId: id, clusterName: connectionNameOf(id), alerts })
  }

  async #readReceiver(id: ConnectionId): Promise<Receiver> {
    const { settings, platform } = this.#options
    const { webhook } = settings.get(id)
    if (webhook === null) throw new AppError('invalid-input', 'Enter the address of the webhook.')
    const { kind, encryptedUrl, encryptedRoutingKey } = webhook
    return {
      kind,
      url: await platform.secretCipher.decrypt(encryptedUrl),
      routingKey:
        encryptedRoutingKey === undefined ? null : await platform.secretCipher.decrypt(encryptedRoutingKey),
    }
  }

  /** Sends the test message, and returns what to store. */
  async #testWebhook(
    id: ConnectionId,
    input: Omit<WebhookInput, 'connectionId' | 'url'> & { url?: string | undefined },
  ) {
    const { platform, clock, signal, connectionNameOf } = this.#options
    const { url, ...known } =
      input.url === undefined
        ? await this.#readReceiver(id)
        : { url: input.url, kind: findWebhookKind(input.url), routingKey: findRoutingKey(input.url) }
    const kind = input.kind ?? known.kind
    const routingKey = kind === 'pagerDuty' ? input.routingKey || known.routingKey : null
    if (kind === 'pagerDuty' && routingKey === null)
      throw new AppError('invalid-input', 'Enter the integration key of the PagerDuty service.')
    const test = { connectionId: id, clusterName: connectionNameOf(id), alerts: [] }
    for (const post of toPosts({ kind, url, routingKey }, test, clock.nowMs())) await postOnce(post, signal)
    return {
      kind,
      host: new URL(url).host,
      encryptedUrl: await platform.secretCipher.encrypt(url),
      ...(routingKey !== null && { encryptedRoutingKey: await platform.secretCipher.encrypt(routingKey) }),
    }
  }

  #resetRule(id: ConnectionId, rule: AlertRule): void {
    const nowMs = this.#options.clock.nowMs()
    this.#announce(id, this.#getOrCreateChecker(id).reset(rule.id, nowMs), isSilenced(rule, nowMs))
    this.#saveHistory(id)
  }

  #saveHistory(id: ConnectionId): void {
    try {
      this.#options.settings.update(id, { history: this.#getOrCreateChecker(id).history })
    } catch (error) {
      this.#options.logger.warn('failed to save the alert history', { error: describeError(error) })
    }
  }

  #getOrCreateChecker(id: ConnectionId): AlertChecker {
    const checker = this.#checkers.get(id) ?? new AlertChecker(this.#options.settings.get(id).history)
    this.#checkers.set(id, checker)
    return checker
  }
}

function isSilenced(rule: AlertRule | undefined, nowMs: number): boolean {
  return nowMs < (rule?.silencedUntilMs ?? 0)
}

function conditionKey({ metric, item, comparison, threshold, isEnabled }: AlertRule): string {
  return JSON.stringify([metric, item, comparison, threshold, isEnabled])
}
