/** Defines the built-in metric dashboards and their charts. */

import type { MetricQuery, PinnedChart } from '#contract/kafka/metrics'
import {
  METRICS,
  type MetricDefinition,
  type MetricId,
  resolveMetricDefinition,
} from '#contract/types/metric-catalog'

export interface Chart {
  /** Identifies the chart in the saved list of pinned charts. */
  readonly id: string
  readonly title: string
  /** Describes what the chart shows and which values are healthy. */
  readonly text: string
  /** The definition of the first query's metric. All queries of a chart have the same unit. */
  readonly definition: MetricDefinition
  readonly queries: readonly (MetricQuery & { readonly label?: string })[]
  /** True if every value above zero is a problem. */
  readonly isProblem?: boolean
  /** True if the headline shows the query with the highest current value, instead of the first query. */
  readonly headlinesHighest?: boolean
  /** The selected topic, group or API. An empty string selects all of them. */
  readonly item: string
}

export interface Dashboard {
  readonly id: string
  readonly label: string
  readonly charts: readonly Chart[]
  /**
   * A drop-down that limits the charts to one topic, group or API. Its options are the topics, groups or APIs for which
   * `metric` has samples.
   */
  readonly filter?: {
    readonly label: string
    readonly metric: MetricId
    readonly allOptionLabel?: string
    readonly initialItem?: string
  }
  readonly hasNodeFilter?: boolean
}

function chart(metric: MetricId, by: MetricQuery['by'], text: string): Chart {
  return {
    id: `${metric}.${by}`,
    title: METRICS[metric].title,
    text,
    definition: METRICS[metric],
    queries: [{ metric, by }],
    item: '',
  }
}

function problemChart(metric: MetricId, text: string): Chart {
  return { ...chart(metric, 'none', text), isProblem: true }
}

type LabeledMetric = readonly [MetricId, string]

function multiMetricChart(
  title: string,
  metrics: readonly [LabeledMetric, ...LabeledMetric[]],
  text: string,
): Chart {
  return {
    ...chart(metrics[0][0], 'none', text),
    id: metrics.map(([metric]) => metric).join('+'),
    title,
    queries: metrics.map(([metric, label]) => ({ metric, label, by: 'none' })),
  }
}

/**
 * Returns `Topic`, `Group` or `API` for a metric that has one series per topic, group or API. Otherwise returns
 * undefined.
 */
export function getItemTypeLabel({ source, prometheus }: MetricDefinition): string | undefined {
  const labels: Readonly<Record<string, string>> = { topic: 'Topic', consumergroup: 'Group', request: 'API' }
  return labels[source?.itemKey ?? prometheus?.itemKey ?? '']
}

/** Limits a chart to one topic, group or API. Returns the chart unchanged if its metric has no such breakdown. */
export function withItem(base: Chart, item: string): Chart {
  if (item === '' || getItemTypeLabel(base.definition) === undefined) return base
  return { ...base, item, queries: base.queries.map((query) => ({ ...query, item })) }
}

export function formatChartTitle({ title, item }: Chart): string {
  return item === '' ? title : `${title}: ${item}`
}

const underReplicated = problemChart(
  'under_replicated_partitions',
  'Partitions with a replica that is missing or behind. Healthy at 0.',
)
const handlerIdle = chart(
  'handler_idle',
  'node',
  'Idle time of the request handler threads. Healthy above 30 %.',
)
const requestTime = multiMetricChart(
  'Request time',
  [
    ['request_time_p99', 'p99'],
    ['request_time_p50', 'p50'],
  ],
  'Total request time on the slowest broker. Healthy while steady.',
)
const replicaLag = chart('replica_lag', 'node', 'How far a follower is behind its leader. Healthy near 0.')
const flushTime = chart(
  'flush_time',
  'node',
  'Time to sync a log to disk; 0 until the first sync. Healthy below 100 ms.',
)
const groupLag = chart(
  'group_lag',
  'item',
  'Records that groups have not consumed. Healthy if the lag does not grow.',
)

export const DASHBOARDS: readonly Dashboard[] = [
  {
    id: 'health',
    label: 'Health',
    charts: [
      underReplicated,
      handlerIdle,
      withItem(requestTime, 'Produce'),
      multiMetricChart(
        'Bytes in and out',
        [
          ['bytes_in', 'in'],
          ['bytes_out', 'out'],
        ],
        'Traffic of producers and consumers. Healthy without sudden drops.',
      ),
      replicaLag,
      groupLag,
    ],
  },
  {
    id: 'brokers',
    label: 'Brokers',
    hasNodeFilter: true,
    charts: [
      chart('bytes_in', 'node', 'Traffic from producers. Healthy if it is similar on all brokers.'),
      chart('bytes_out', 'node', 'Traffic to consumers. Healthy if it is similar on all brokers.'),
      chart('leaders', 'node', 'Partitions that each broker leads. Healthy if the numbers are similar.'),
      chart('replicas', 'node', 'Partitions that each broker stores. Healthy if the numbers are similar.'),
      chart('broker_size', 'node', 'Size of all replicas per broker. Healthy if retention limits growth.'),
      chart('disk_used', 'node', 'Disk usage of the fullest log directory. Healthy below 85 %.'),
      flushTime,
      chart('connections', 'node', 'Open connections of clients and other nodes. Healthy while steady.'),
      problemChart('failed_logins', 'Clients with wrong credentials. Healthy at 0.'),
    ],
  },
  {
    id: 'topics',
    label: 'Topics',
    filter: { label: 'Topic', metric: 'topic_records_in', allOptionLabel: 'All topics' },
    charts: [
      chart('topic_records_in', 'item', 'Growth rate of the end offsets. Healthy without sudden drops.'),
      chart(
        'topic_bytes_in',
        'item',
        'Compressed bytes from producers. Healthy if proportional to the record rate.',
      ),
      chart(
        'topic_bytes_out',
        'item',
        'Bytes sent to consumers. Healthy near “Bytes in” × the number of groups.',
      ),
      chart('topic_size', 'item', 'Size of all replicas on disk. Healthy if retention limits growth.'),
      chart('partitions', 'none', 'Partitions of all topics. Healthy without unexpected growth.'),
    ],
  },
  {
    id: 'groups',
    label: 'Groups',
    filter: { label: 'Group', metric: 'group_lag', allOptionLabel: 'All groups' },
    charts: [
      groupLag,
      chart(
        'group_records_out',
        'item',
        'Growth of the committed offsets. Healthy if it matches the produce rate.',
      ),
      chart('group_members', 'item', 'Each membership change causes a rebalance. Healthy while steady.'),
      chart(
        'group_states',
        'item',
        'All groups of the cluster. Healthy if no group is stuck in a rebalance.',
      ),
      chart('offset_commits', 'node', 'Offsets that all groups commit. Healthy far below the record rate.'),
    ],
  },
  {
    id: 'requests',
    label: 'Requests',
    hasNodeFilter: true,
    filter: { label: 'API', metric: 'requests', initialItem: 'Produce' },
    charts: [
      chart('requests', 'node', 'Request rate of each node. Healthy if it changes with the traffic.'),
      {
        ...multiMetricChart(
          'Request time',
          [
            ['request_time_p99', 'p99'],
            ['request_time_p50', 'p50'],
            ['request_time_p95', 'p95'],
          ],
          requestTime.text,
        ),
        id: 'request_time_p99+request_time_p50+request_time_p95+request_time_p999', // pinned charts are stored by id
      },
      {
        ...multiMetricChart(
          'Time by step, p99',
          [
            ['request_queue_time', 'queue'],
            ['request_local_time', 'local'],
            ['request_remote_time', 'remote'],
            ['response_send_time', 'send'],
          ],
          '“Remote” is the time spent waiting for replicas or records. Healthy with a short queue.',
        ),
        headlinesHighest: true,
      },
      chart(
        'request_local_time',
        'node',
        'Processing time on the leader. A slow disk increases it on that broker.',
      ),
      chart(
        'request_remote_time',
        'node',
        'Time spent waiting for replicas or records. A slow follower increases it on the leaders.',
      ),
      chart('request_time_p999', 'node', 'The slowest 0.1 % of requests. Healthy if peaks are rare.'),
      chart(
        'request_errors',
        'item',
        'Error codes of all APIs. Healthy at 0, except while leaders move. Without an authorizer, Loupe’s permission check returns SECURITY_DISABLED.',
      ),
      chart('request_queue', 'node', 'Requests of all APIs that wait for a handler. Healthy near 0.'),
      chart('purgatory', 'item', 'Requests that wait for replicas or records. Healthy while steady.'),
    ],
  },
  {
    id: 'replication',
    label: 'Replication',
    charts: [
      underReplicated,
      problemChart('under_min_isr', 'Partitions that reject producers with acks=all. Healthy at 0.'),
      problemChart(
        'offline_partitions',
        'Partitions that clients cannot use: they have no leader. Healthy at 0.',
      ),
      multiMetricChart(
        'ISR changes',
        [
          ['isr_shrinks', 'shrinks'],
          ['isr_expands', 'expansions'],
        ],
        'Replicas that leave or join the ISR. Healthy at 0, except during a restart.',
      ),
      replicaLag,
      chart(
        'replication_bytes_in',
        'node',
        'Bytes that followers fetch. Healthy if proportional to “Bytes in”.',
      ),
      chart('leader_skew', 'none', 'Excess leaders on the broker that has the most. Healthy below 10 %.'),
      chart(
        'misplaced_leaders',
        'none',
        'Partitions with a non-preferred leader. Healthy at 0; rises after a restart.',
      ),
    ],
  },
  {
    id: 'quorum',
    label: 'Quorum',
    charts: [
      chart(
        'active_controllers',
        'none',
        'Healthy at exactly 1. An election older than 7 days can show as 2.',
      ),
      multiMetricChart(
        'Brokers',
        [
          ['brokers', 'online'],
          ['fenced_brokers', 'fenced'],
        ],
        'A broker without heartbeats is fenced. Healthy if none is fenced.',
      ),
      chart('quorum_epoch', 'node', 'Increases with each controller election. Healthy while constant.'),
      chart('quorum_commit_time', 'node', 'Mean time to commit a metadata change. Healthy below 50 ms.'),
      chart(
        'controller_queue_time',
        'node',
        'How long a change waits for the controller. Healthy below 100 ms.',
      ),
      chart('metadata_lag', 'node', 'Time until a broker applies a metadata change. Healthy below 1 s.'),
    ],
  },
  {
    id: 'transactions',
    label: 'Transactions',
    charts: [
      withItem(
        chart('requests', 'none', 'Rate of commits and aborts. Healthy if it changes with the traffic.'),
        'EndTxn',
      ),
      withItem(requestTime, 'EndTxn'),
      problemChart(
        'late_transactions',
        'A hanging transaction blocks read_committed consumers. Healthy at 0.',
      ),
      chart(
        'verification_time',
        'node',
        'Time to verify a transaction with its coordinator. Healthy while steady.',
      ),
      problemChart('verification_failures', 'Batches that failed transaction verification. Healthy at 0.'),
      chart(
        'producer_ids',
        'node',
        'Producer IDs that the partitions track. Healthy if the count does not grow.',
      ),
    ],
  },
  {
    id: 'runtime',
    label: 'Runtime',
    hasNodeFilter: true,
    charts: [
      chart('heap_used', 'node', 'Heap memory in use. Healthy if it falls after each garbage collection.'),
      chart('gc_time', 'node', 'Time spent in garbage collection. Healthy below 5 %.'),
      chart('non_heap_used', 'node', 'JVM code and metadata, or Loupe’s buffers. Healthy while steady.'),
      chart('network_idle', 'node', 'Idle time of the network threads. Healthy above 30 %.'),
      flushTime,
      chart(
        'event_loop_delay',
        'node',
        'How late timers run; only for Loupe’s brokers. Healthy below 50 ms.',
      ),
    ],
  },
]

/** Returns the definition of a pinned chart, or null if the chart id does not exist in this version of Loupe. */
export function resolvePinnedChart({ chart: id, item }: PinnedChart): Chart | null {
  const builtInChart = DASHBOARDS.flatMap(({ charts }) => charts).find((candidate) => candidate.id === id)
  if (builtInChart !== undefined) return withItem(builtInChart, item)
  const definition = resolveMetricDefinition(id)
  return (
    definition && {
      id,
      title: definition.title,
      text: definition.source?.mbean ?? '',
      definition,
      queries: [{ metric: id, by: 'node' }],
      item: '',
    }
  )
}
