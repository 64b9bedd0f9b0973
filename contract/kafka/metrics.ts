/** Metric time series and alerts. Metrics come from the admin API and the nodes' Jolokia or Prometheus endpoints. */
import { z } from 'zod'
import { mutation, query } from '../define.ts'
import { resolveMetricDefinition } from '../types/metric-catalog.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

/** Time between two samples. */
export const METRICS_INTERVAL_MS = 10_000

/** Maximum number of MBean names that a search returns. */
export const MAX_MBEAN_NAMES = 20_000

/** The id of a metric in the catalog (`METRICS`) or of an MBean attribute (`getAttributeMetricId`). */
export const MetricIdInput = z
  .string()
  .max(2_000)
  .refine((id) => resolveMetricDefinition(id) !== null, 'Unknown metric')

/** An HTTP or HTTPS address. */
export const WebAddress = z
  .url({ protocol: /^https?$/, error: 'Enter an address that starts with http:// or https://.' })
  .max(2_000)

const NodeName = z.string().min(1).max(200)

/**
 * Selects series of a metric. A node can have several series of one metric, one for each "item". Depending on the
 * metric, an item is a topic, a group, an API or an error code.
 */
export const MetricQuery = z.object({
  metric: MetricIdInput,
  /** How to group the result: one series per node, one series per item, or (`none`) a single combined series. */
  by: z.enum(['none', 'node', 'item']),
  nodes: z.array(NodeName).max(200).optional(),
  /** Selects only the series of this topic, group, API or error. `*` stands for any text. */
  item: z.string().max(1_000).optional(),
})
export type MetricQuery = z.infer<typeof MetricQuery>

/** The result of a query: at most 100 series, most critical first (highest or lowest, depending on the metric). */
export const MetricSeries = z.object({
  /** The series. A value is null if there is no sample for its time. */
  lines: z.array(z.object({ name: z.string(), values: z.array(z.number().nullable()) })),
  /** Total number of series, including those that are omitted from `lines`. */
  lineCount: z.number().int(),
  /** The current value, aggregated over all selected series. Null if there is no recent sample. */
  current: z.number().nullable(),
  /** The lowest and highest current value of a single series, as a rule sees them. Absent without a sample. */
  currentRange: z
    .object({
      min: z.number(),
      max: z.number(),
      isLowerBound: z.boolean().optional(),
      /** Replaces `current` if that would be only a lower bound. */
      combined: z.number().nullable().optional(),
    })
    .optional(),
})
export type MetricSeries = z.infer<typeof MetricSeries>

/** A cluster event or user action that can explain a change in a chart. */
export const MetricEvent = z.object({
  timeMs: TimestampMs,
  tone: z.enum(['bad', 'good', 'neutral']),
  text: z.string(),
})
export type MetricEvent = z.infer<typeof MetricEvent>

/** The endpoint from which Loupe reads the metrics of a node. */
export const MetricsEndpoint = z.object({
  node: NodeName,
  kind: z.enum(['jolokia', 'prometheus']),
  url: WebAddress,
})
export type MetricsEndpoint = z.infer<typeof MetricsEndpoint>

/**
 * A chart that the user has pinned to the dashboard. `chart` is a chart id or an MBean attribute id. `item` restricts
 * the chart to one topic, group or API.
 */
export const PinnedChart = z.object({ chart: z.string().max(2_000), item: z.string().max(1_000) })
export type PinnedChart = z.infer<typeof PinnedChart>

/** The status of metrics collection for a cluster. */
export const MetricsStatus = z.object({
  /** Null before the first sample. */
  sampledAtMs: TimestampMs.nullable(),
  /** The reason why the cluster metadata could not be read for the last sample, or null. */
  clusterProblem: z.string().nullable(),
  /** Why the last sample was not stored, or null. */
  storageProblem: z.string().nullable(),
  endpoints: z.array(MetricsEndpoint.extend({ problem: z.string().nullable() })),
  /** The metrics that none of the working endpoints offers. */
  missingMetrics: z.array(z.string()).optional(),
  pins: z.array(PinnedChart),
})
export type MetricsStatus = z.infer<typeof MetricsStatus>

/**
 * An alert rule. It fires for each series of its metric that stays above or below the threshold (see `comparison`) for `forMs`
 * milliseconds.
 */
export const AlertRule = z.object({
  id: z.string().min(1).max(100),
  name: z.string().trim().min(1).max(200),
  metric: MetricIdInput,
  /** The topic, group or API that the rule applies to. `*` stands for any text, and an empty string selects all. */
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

/** A period in which a rule fired for one series. */
export const Alert = AlertRule.pick({ name: true, metric: true, severity: true }).extend({
  ruleId: z.string(),
  /** The node, topic, group or API. Empty if the alert applies to the whole cluster. */
  subject: z.string(),
  value: z.number(),
  /** Set if `value` includes all records of partitions without a commit. */
  isUpperBound: z.boolean().optional(),
  /** Set if `value` leaves out partitions that could not be read or have no commit. */
  isLowerBound: z.boolean().optional(),
  /** Stands for `value` in a message, such as the record at which a group is stuck. */
  detail: z.string().optional(),
  startedAtMs: TimestampMs,
  /** Null while the rule is still firing. */
  endedAtMs: TimestampMs.nullable(),
})
export type Alert = z.infer<typeof Alert>

/** The state of an alert rule. `pending` means that the value has been beyond the threshold for less than `forMs`. */
export const RuleState = z.enum(['ok', 'pending', 'firing', 'noData', 'off'])
export type RuleState = z.infer<typeof RuleState>

/** Returns the words that precede the value of an alert, including their space. An exact value has none. */
export function describeBound({
  isUpperBound,
  isLowerBound,
}: Pick<Alert, 'isUpperBound' | 'isLowerBound'>): string {
  if (isUpperBound) return 'up to '
  return isLowerBound ? 'at least ' : ''
}

/** The most critical series of a rule that is pending or firing. */
export const RuleBreach = Alert.pick({
  subject: true,
  value: true,
  isUpperBound: true,
  isLowerBound: true,
  detail: true,
}).extend({
  sinceMs: TimestampMs,
  /** The other series that are pending or firing. Absent if there are none. */
  otherCount: z.number().int().optional(),
  /** Set if the series has no sample now. `value` is then the one with which the alert began. */
  isPast: z.boolean().optional(),
})
export type RuleBreach = z.infer<typeof RuleBreach>

/** The product that receives the alerts, which decides the body. `json` is Loupe's own format. */
export const WebhookKind = z.enum([
  'slack',
  'teams',
  'discord',
  'googleChat',
  'pagerDuty',
  'alertmanager',
  'json',
])
export type WebhookKind = z.infer<typeof WebhookKind>

/** The rules and alerts of a cluster. */
export const AlertListing = z.object({
  rules: z.array(AlertRule.extend({ state: RuleState, breach: RuleBreach.nullable() })),
  /** Newest first. */
  history: z.array(Alert),
  /** Null if no webhook is set. Only the host is returned, because the full URL of a webhook is a secret. */
  webhook: z
    .object({
      host: z.string(),
      kind: WebhookKind,
      problem: z.string().nullable(),
      /** True if the receiver has refused the webhook for good. Nothing is posted until it is saved again. */
      isStopped: z.boolean(),
      postsUnreachable: z.boolean(),
    })
    .nullable(),
  hasDesktopNotifications: z.boolean(),
})
export type AlertListing = z.infer<typeof AlertListing>

/** A rule has one alert for each node, topic or group that is beyond its threshold. */
export function countFiringAlerts({ history }: AlertListing): number {
  return history.filter(({ endedAtMs }) => endedAtMs === null).length
}

const ConnectionRequest = z.object({ connectionId: ConnectionId })
const TimeRangeRequest = ConnectionRequest.extend({ fromMs: TimestampMs, toMs: TimestampMs })

/** The `metrics` service. */
export const metrics = {
  status: query({
    doc: 'Returns the status of metrics collection. Collects the first sample if none exists yet.',
    input: ConnectionRequest,
    output: MetricsStatus,
  }),
  series: query({
    doc: 'Returns the series for each query, downsampled to at most about 300 points. For a rate, each point is the mean of its samples. For any other metric, each point is the most critical sample.',
    input: TimeRangeRequest.extend({ queries: z.array(MetricQuery).max(10) }),
    output: z.object({ timesMs: z.array(TimestampMs), results: z.array(MetricSeries) }),
  }),
  samples: query({
    doc: 'Returns all samples in a time range as rows of time, metric, node, item and value. If there are more than 50,000 rows, returns the mean for each `stepMs` interval instead.',
    input: TimeRangeRequest,
    output: z.object({
      stepMs: z.number().nullable(),
      rows: z.array(z.tuple([TimestampMs, z.string(), z.string(), z.string(), z.number()])),
    }),
  }),
  names: query({
    doc: 'The sorted names of the nodes or items (such as topics or groups) that have samples of a metric.',
    input: ConnectionRequest.extend({ metric: MetricIdInput, by: z.enum(['node', 'item']) }),
    output: z.array(z.string()),
  }),
  events: query({
    doc: 'The latest 200 cluster events and user actions in a time range, oldest first.',
    input: TimeRangeRequest,
    output: z.array(MetricEvent),
  }),
  promql: query({
    doc: 'Translates each query to PromQL, ignoring its node filter. A result is null if the metric has no Prometheus equivalent.',
    input: z.object({ queries: z.array(MetricQuery).max(200) }),
    output: z.array(z.string().nullable()),
  }),
  searchMBeans: query({
    doc: 'Searches the MBeans of a node, and returns the names that contain all words of `text`.',
    input: ConnectionRequest.extend({ node: NodeName, text: z.string().max(1_000) }),
    output: z.object({ names: z.array(z.string()), matchCount: z.number().int() }),
  }),
  readMBean: query({
    doc: 'The current attributes of an MBean, as text.',
    input: ConnectionRequest.extend({ node: NodeName, mbean: z.string().max(2_000) }),
    output: z.array(z.object({ attribute: z.string(), text: z.string(), isNumber: z.boolean() })),
  }),
  remoteTier: query({
    doc: 'The size of a topic in the remote tier, and why its tiered storage fails. Both are null without a metrics endpoint.',
    input: ConnectionRequest.extend({ topic: z.string() }),
    output: z.object({ sizeBytes: z.number().nullable(), problem: z.string().nullable() }),
  }),
  addEndpoint: mutation({
    doc: 'Tests an endpoint and saves it. If the node already has an endpoint, the new endpoint replaces it. The credentials are stored encrypted.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({
      endpoint: MetricsEndpoint,
      login: z.object({ user: z.string().max(1_000), password: z.string().max(1_000) }).nullable(),
    }),
    output: z.object({}),
  }),
  removeEndpoint: mutation({
    doc: 'Removes an endpoint. The samples that were collected from it are kept.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({ node: NodeName }),
    output: z.object({}),
  }),
  pin: mutation({
    doc: 'Pins a chart to the dashboard, or unpins it. If the chart shows an MBean attribute, Loupe samples that attribute while the chart is pinned.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({ pin: PinnedChart, isPinned: z.boolean() }),
    output: z.object({}),
  }),
  listAlerts: query({
    doc: 'The alert rules with their states, the firing alerts, and the latest 200 that have ended.',
    input: ConnectionRequest,
    output: AlertListing,
  }),
  saveRule: mutation({
    doc: 'Adds a rule, or replaces the rule with the same id.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({ rule: AlertRule }),
    output: z.object({}),
  }),
  deleteRule: mutation({
    doc: 'Deletes a rule. If the rule is firing, its alerts are resolved.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({ id: z.string() }),
    output: z.object({}),
  }),
  setWebhook: mutation({
    doc: 'Sends a test message to a webhook, and stores its URL in encrypted form. A null `url` removes the webhook.',
    effect: 'local-setting',
    input: ConnectionRequest.extend({
      /** Default: the saved address. */
      url: WebAddress.nullable().optional(),
      /** Default: the kind that the address suggests. */
      kind: WebhookKind.optional(),
      /** PagerDuty's integration key. Default: the one in the address, or the saved one. */
      routingKey: z.string().trim().max(200).optional(),
      /** Whether to post that the cluster does not answer. Default: as saved, and false for a new webhook. */
      postsUnreachable: z.boolean().optional(),
    }),
    output: z.object({}),
  }),
  exportRules: query({
    doc: 'The enabled rules as a Prometheus rule file.',
    input: ConnectionRequest,
    output: z.object({ yaml: z.string() }),
  }),
} as const
