/** Stores the metrics endpoints, pinned charts, alert rules and alert history of each connection in `metrics.json`. */

import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { AppError } from '#contract/errors'
import { Alert, AlertRule, MetricsEndpoint, PinnedChart, WebhookKind } from '#contract/kafka/metrics'
import type { MetricId } from '#contract/types/metric-catalog'
import { ConnectionId, isLocalId } from '#contract/values'
import { JsonStore } from '../../store/json-store.ts'

/** A webhook of 0.6.0 or earlier has none of the last three fields. */
export const StoredWebhook = z.object({
  kind: WebhookKind.default('json'),
  host: z.string(),
  encryptedUrl: z.string(),
  encryptedRoutingKey: z.string().optional(),
  /** Whether it gets the alert that the cluster does not answer. Default: true. */
  postsUnreachable: z.boolean().optional(),
  /** Unless it is true, Loupe connects directly if the proxy fails. */
  usesProxy: z.boolean().optional(),
  /** Why Loupe has stopped posting to it. */
  refusal: z.string().optional(),
})
export type StoredWebhook = z.infer<typeof StoredWebhook>

const ClusterSettings = z.object({
  endpoints: z.array(
    MetricsEndpoint.extend({
      encryptedAuthorization: z.string().nullable(),
      /** Absent in endpoints of earlier versions, whose addresses were chosen for a direct connection. */
      usesProxy: z.boolean().optional(),
    }),
  ),
  pins: z.array(PinnedChart),
  rules: z.array(AlertRule),
  history: z.array(Alert),
  webhook: StoredWebhook.nullable(),
})
type ClusterSettings = z.infer<typeof ClusterSettings>

const MAX_RULES = 100
const MAX_LIST_LENGTHS = [
  ['endpoints', 100],
  ['pins', 30],
  ['rules', MAX_RULES],
] as const

function createRule(metric: MetricId, name: string, overrides: Partial<AlertRule> = {}): AlertRule {
  return {
    id: metric,
    name,
    metric,
    item: '',
    comparison: 'above',
    threshold: 0,
    forMs: 60_000,
    severity: 'warning',
    isEnabled: true,
    silencedUntilMs: 0,
    ...overrides,
  }
}

export function defaultRules(id: ConnectionId): AlertRule[] {
  return [
    createRule('offline_partitions', 'Offline partitions', { severity: 'critical', forMs: 20_000 }),
    createRule('under_min_isr', 'Partitions below min ISR', { severity: 'critical', forMs: 20_000 }),
    createRule('under_replicated_partitions', 'Under-replicated partitions'),
    createRule('handler_idle', 'Busy request handlers', {
      comparison: 'below',
      threshold: 30,
      forMs: 300_000,
    }),
    createRule('request_time_p99', 'Slow produce requests', {
      item: 'Produce',
      threshold: 1_000,
      forMs: 300_000,
    }),
    createRule('late_transactions', 'Hanging transactions'),
    // Disabled for the local cluster, because its disk usage mostly reflects the user's other files.
    createRule('disk_used', 'Disk almost full', {
      threshold: 85,
      forMs: 300_000,
      isEnabled: !isLocalId(id),
    }),
    tieringRule(id),
    ...listUnreachableRule(id),
  ]
}

/** A local cluster stops when its user wants it to. */
function listUnreachableRule(id: ConnectionId): AlertRule[] {
  const rule = createRule('cluster_unreachable', 'Cluster does not answer', {
    severity: 'critical',
    forMs: 20_000,
  })
  return isLocalId(id) ? [] : [rule]
}

/** Apache Kafka has no gauge for failures, so its copies count as stuck once they lag for 15 minutes. */
function tieringRule(id: ConnectionId): AlertRule {
  return isLocalId(id)
    ? createRule('remote_failing_replicas', 'Tiered storage fails', { forMs: 20_000 })
    : createRule('remote_copy_lag', 'Tiered storage falls behind', { forMs: 900_000 })
}

function addRules(data: unknown, listRules: (id: ConnectionId) => AlertRule[]): unknown {
  const clusters = z.record(z.string(), z.looseObject({ rules: z.array(z.unknown()) })).parse(data)
  for (const [id, { rules }] of Object.entries(clusters))
    if (rules.length < MAX_RULES) rules.push(...listRules(ConnectionId.parse(id)))
  return clusters
}

export class MetricsSettings {
  readonly #store: JsonStore<Record<string, ClusterSettings>>

  constructor(dataDirectory: string, logger: Logger) {
    this.#store = new JsonStore({
      file: path.join(dataDirectory, 'metrics.json'),
      schema: z.record(z.string(), ClusterSettings),
      initialValue: {},
      migrations: [
        (data) => addRules(data, (id) => [tieringRule(id)]),
        (data) => addRules(data, listUnreachableRule),
        // Version 3 has the kind of a webhook. The schema gives an older one the kind whose body it has always had.
        (data) => data,
      ],
      logger,
    })
  }

  get(id: ConnectionId): ClusterSettings {
    return (
      this.#store.value[id] ?? {
        endpoints: [],
        pins: [],
        rules: defaultRules(id),
        history: [],
        webhook: null,
      }
    )
  }

  /** True if the user has asked for alerts: with a webhook, or with an enabled rule that they have added or changed. */
  wantsAlerts(id: ConnectionId): boolean {
    const settings = this.#store.value[id]
    if (settings === undefined) return false
    const defaults = defaultRules(id)
    const isOwn = (rule: AlertRule) =>
      !defaults.some((each) => isDeepStrictEqual(each, { ...rule, silencedUntilMs: 0 }))
    return settings.rules.some((rule) => rule.isEnabled && (settings.webhook !== null || isOwn(rule)))
  }

  /** @throws AppError with code `invalid-input` if a list has too many entries. File system errors propagate. */
  update(id: ConnectionId, change: Partial<ClusterSettings>): void {
    for (const [name, limit] of MAX_LIST_LENGTHS) {
      if ((change[name]?.length ?? 0) > limit)
        throw new AppError(
          'invalid-input',
          `A connection can have at most ${limit} ${name}. Remove one first.`,
        )
    }
    this.#store.save({ ...this.#store.value, [id]: { ...this.get(id), ...change } })
  }

  /** Removes the settings and secrets of all connections that are not in `ids`. */
  keepOnly(ids: readonly string[]): void {
    const entries = Object.entries(this.#store.value)
    const remainingEntries = entries.filter(([id]) => ids.includes(id))
    if (remainingEntries.length < entries.length) this.#store.save(Object.fromEntries(remainingEntries))
  }
}
