/** Alerts on metrics. Loupe checks the rules after each sample, so alerts work only while Loupe runs. */
import { z } from 'zod'
import { mutation, query } from './define.ts'
import { MetricName, WebAddress } from './metrics.ts'
import { ConnectionId, TimestampMs } from './values.ts'

/** A rule fires if any series of its metric stays beyond the threshold for `forMs`. */
export const AlertRule = z.object({
  id: z.string().min(1).max(100),
  name: z.string().trim().min(1).max(200),
  metric: MetricName,
  /** The topic, group or API. Empty for all. */
  item: z.string().max(1_000),
  comparison: z.enum(['above', 'below']),
  threshold: z.number(),
  forMs: z.number().int().min(0).max(86_400_000),
  severity: z.enum(['warning', 'critical']),
  isEnabled: z.boolean(),
  /** Until this time, the rule sends no notifications. Its alerts still appear in the history. */
  silencedUntilMs: TimestampMs,
})
export type AlertRule = z.infer<typeof AlertRule>

/** A period in which a rule fired. */
export const Alert = AlertRule.pick({ name: true, metric: true, severity: true }).extend({
  ruleId: z.string(),
  /** The node or item with the worst value at the start. Empty for the whole cluster. */
  subject: z.string(),
  value: z.number(),
  startedAtMs: TimestampMs,
  /** Null while the rule fires. */
  endedAtMs: TimestampMs.nullable(),
})
export type Alert = z.infer<typeof Alert>

/** `pending`: the value is beyond the threshold, but not yet for long enough. */
export const RuleState = z.enum(['ok', 'pending', 'firing', 'noData', 'off'])
export type RuleState = z.infer<typeof RuleState>

/** The rules and alerts of a cluster. */
export const AlertListing = z.object({
  rules: z.array(AlertRule.extend({ state: RuleState })),
  /** Newest first. */
  history: z.array(Alert),
  /** Only the host is returned, because the address of a webhook is a secret. */
  webhook: z.object({ host: z.string(), problem: z.string().nullable() }).nullable(),
  hasDesktopNotifications: z.boolean(),
})
export type AlertListing = z.infer<typeof AlertListing>

const Connection = z.object({ connectionId: ConnectionId })

/** Area `alerts`. */
export const alerts = {
  list: query({
    doc: 'The rules with their states, and the latest 200 alerts.',
    input: Connection,
    output: AlertListing,
    errors: [],
  }),
  saveRule: mutation({
    doc: 'Adds a rule, or replaces the rule with the same id.',
    input: Connection.extend({ rule: AlertRule }),
    output: z.object({}),
    errors: ['invalid-input'],
  }),
  deleteRule: mutation({
    doc: 'Deletes a rule, and ends its alert.',
    input: Connection.extend({ id: z.string() }),
    output: z.object({}),
    errors: [],
  }),
  setWebhook: mutation({
    doc: 'Sends a test message to a webhook, and saves the address encrypted. Null removes the webhook.',
    input: Connection.extend({ url: WebAddress.nullable() }),
    output: z.object({}),
    errors: ['broker-error', 'invalid-input'],
  }),
  exportRules: query({
    doc: 'The enabled rules as a rule file of Prometheus.',
    input: Connection,
    output: z.object({ yaml: z.string() }),
    errors: [],
  }),
} as const
