/** Checks alert rules, stores the alert history, and sends notifications. */

import { describeError } from '#broker/base'
import type { AppServices } from '#contract'
import type { AlertRule } from '#contract/kafka/metrics'
import type { ConnectionId } from '#contract/values'
import { type AlertChange, AlertChecker } from './alert-checker.ts'
import { describeAlerts } from './describe-alerts.ts'
import { toPrometheusRuleFile } from './promql.ts'
import type { Sample } from './sample.ts'
import { ALERTMANAGER_REFRESH_MS, keepsAlerts } from './webhooks/webhook-posts.ts'
import { Webhooks, type WebhooksOptions } from './webhooks/webhooks.ts'

export type AlertManagerOptions = Omit<WebhooksOptions, 'listFiring'>

export class AlertManager {
  readonly webhooks: Webhooks
  /** Resolves when the webhooks of the removed connections have had their first attempt. */
  whenRemoved = Promise.resolve()
  readonly #options: AlertManagerOptions
  readonly #checkers = new Map<ConnectionId, AlertChecker>()
  /** When Alertmanager was last told which alerts still fire. */
  readonly #refreshedAtMs = new Map<ConnectionId, number>()

  constructor(options: AlertManagerOptions) {
    this.#options = options
    this.webhooks = new Webhooks({ ...options, listFiring: (id) => this.#listFiring(id) })
  }

  readonly service: Pick<
    AppServices['metrics'],
    'listAlerts' | 'saveRule' | 'deleteRule' | 'setWebhook' | 'exportRules'
  > = {
    listAlerts: async ({ connectionId }) => {
      const { rules } = this.#options.settings.get(connectionId)
      const checker = this.#getOrCreateChecker(connectionId)
      return {
        rules: rules.map((rule) => ({
          ...rule,
          state: checker.stateOf(rule),
          breach: checker.breachOf(rule),
        })),
        history: checker.history,
        webhook: this.webhooks.describe(connectionId),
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
    setWebhook: async (input) => {
      await this.webhooks.set(input)
      // A new receiver would otherwise get only the end of an alert that already fires.
      this.#sendFiring(input.connectionId)
      return {}
    },
    exportRules: async ({ connectionId }) => ({
      yaml: toPrometheusRuleFile(this.#options.settings.get(connectionId).rules),
    }),
  }

  /** Takes all groups of a cluster, or null if they are unknown. The next check ends the alerts of any other. */
  noteGroups(id: ConnectionId, groupIds: ReadonlySet<string> | null): void {
    this.#getOrCreateChecker(id).groupIds = groupIds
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
    for (const alerts of Map.groupBy(changes, keyOf).values())
      this.#announce(
        id,
        alerts,
        isSilenced(
          rules.find((rule) => rule.id === alerts[0]?.ruleId),
          timeMs,
        ),
      )
    const isRefreshDue = Math.abs(timeMs - (this.#refreshedAtMs.get(id) ?? 0)) >= ALERTMANAGER_REFRESH_MS
    if (webhook?.kind === 'alertmanager' && isRefreshDue && this.webhooks.isIdle(id)) this.#sendFiring(id)
    if (checker.history !== history) this.#saveHistory(id)
  }

  /** Sends the alerts that still fire to the webhook. Alertmanager would take a silence for the end of an alert. */
  #sendFiring(id: ConnectionId): void {
    const { rules, webhook } = this.#options.settings.get(id)
    const nowMs = this.#options.clock.nowMs()
    this.#refreshedAtMs.set(id, nowMs)
    for (const rule of rules)
      if (webhook?.kind === 'alertmanager' || !isSilenced(rule, nowMs))
        this.webhooks.send(id, this.#getOrCreateChecker(id).listAnnounced(rule.id))
  }

  /** If the connection was removed, ends its alerts at a webhook that would keep them open. */
  handleChange(id: ConnectionId): void {
    const { settings, connectionNameOf, logger } = this.#options
    const { webhook: previous } = settings.get(id)
    if (previous === null || connectionNameOf(id) !== null) return
    const left = this.webhooks.leave(id, { previous, next: null, alerts: this.#listFiring(id) })
    try {
      settings.update(id, { webhook: null })
    } catch (error) {
      logger.warn('failed to delete the webhook of a removed connection', { error: describeError(error) })
    }
    this.whenRemoved = this.whenRemoved.then(() => left)
  }

  #listFiring(id: ConnectionId): AlertChange[] {
    return this.#options.settings
      .get(id)
      .rules.flatMap((rule) => this.#getOrCreateChecker(id).listAnnounced(rule.id))
  }

  /** Takes alerts of one rule that have changed in the same way, the worst first. */
  #announce(id: ConnectionId, alerts: readonly AlertChange[], isQuiet: boolean): void {
    const { settings, platform, connectionNameOf } = this.#options
    const [alert] = alerts
    if (alert === undefined) return
    if (!isQuiet)
      platform.notify?.({ ...describeAlerts(alert, alerts, connectionNameOf(id) ?? id), connectionId: id })
    // An incident would stay open if the end of its alert fell into a silence.
    if (!isQuiet || keepsAlerts(settings.get(id).webhook?.kind ?? 'json')) this.webhooks.send(id, alerts)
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
