/** The metrics that Loupe samples. The ids are stored in the database, so they must not change. */

/** The unit of a metric. `count` means a plain number without a unit. */
export type MetricUnit = 'count' | 'records' | 'records/s' | '/s' | 'bytes' | 'bytes/s' | 'ms' | 's' | '%'

/** An attribute of one MBean, or of all MBeans that match a pattern. */
export interface MBeanSource {
  readonly mbean: string
  /** The attribute name. Use a dot to select a field of a composite attribute, for example `HeapMemoryUsage.used`. */
  readonly attribute: string
  /** A key property of the MBean name, for example `topic`. A node has one series for each value of this property. */
  readonly itemKey?: string
  readonly ignoredItem?: string
  /** True if the attribute is a cumulative counter. Loupe stores its rate per second. */
  readonly isCounter?: boolean
  readonly scale?: number
}

/** What a metric measures, and where it comes from. */
export interface MetricDefinition {
  readonly title: string
  readonly unit: MetricUnit
  /** How to aggregate several series. */
  readonly combine: 'sum' | 'max' | 'min'
  /**
   * What an alert rule compares with its threshold, in the app and in Prometheus: the value of each node, or the values of all
   * nodes of a cluster aggregated with `combine`. In both cases, each item (such as a topic) is compared separately.
   */
  readonly scope: 'node' | 'cluster'
  /** The MBean attribute to read. Undefined if the metric comes from the admin API. */
  readonly source?: MBeanSource
  /**
   * Set only for metrics that come from the admin API. `name` is the closest equivalent metric in jmx_exporter or
   * kafka_exporter, and `itemKey` is the Prometheus label that distinguishes its series.
   */
  readonly prometheus?: { readonly name: string; readonly itemKey?: string; readonly isCounter?: boolean }
}

const TOPIC_METRICS = 'kafka.server:type=BrokerTopicMetrics,name='
const REPLICA_MANAGER = 'kafka.server:type=ReplicaManager,name='
const REQUEST_METRICS = 'kafka.network:type=RequestMetrics,request=*,name='
const CONTROLLER_METRICS = 'kafka.controller:type=KafkaController,name='
const RAFT_METRICS = 'kafka.server:type=raft-metrics'
const SOCKET_METRICS = 'kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*'
const COORDINATOR_METRICS = 'kafka.server:type=group-coordinator-metrics'
const VERIFICATION_METRICS = 'kafka.server:type=AddPartitionsToTxnManager,name=Verification'
const GARBAGE_COLLECTORS = 'java.lang:type=GarbageCollector,name=*'

type MetricOrigin = Pick<MetricDefinition, 'source' | 'prometheus'>
const createMetricBuilder =
  (combine: MetricDefinition['combine']) =>
  (title: string, unit: MetricUnit, origin: MetricOrigin = {}): MetricDefinition => ({
    title,
    unit,
    combine,
    scope: origin.source === undefined ? 'cluster' : 'node',
    ...origin,
  })
const sum = createMetricBuilder('sum')
const max = createMetricBuilder('max')
const min = createMetricBuilder('min')
const perNode = (definition: MetricDefinition): MetricDefinition => ({ ...definition, scope: 'node' })
const perCluster = (definition: MetricDefinition): MetricDefinition => ({ ...definition, scope: 'cluster' })
const gauge = (mbean: string, options: Partial<MBeanSource> = {}): MetricOrigin => ({
  source: { mbean, attribute: 'Value', ...options },
})
const counter = (mbean: string, options: Partial<MBeanSource> = {}) =>
  gauge(mbean, { attribute: 'Count', isCounter: true, ...options })
const p99 = (mbean: string) => gauge(mbean, { attribute: '99thPercentile' })
const requestTime = (name: string, percentile = 99) =>
  gauge(`${REQUEST_METRICS}${name}TimeMs`, { attribute: `${percentile}thPercentile`, itemKey: 'request' })
const fromAdminApi = (
  name: string,
  options: { itemKey?: string; isCounter?: boolean } = {},
): MetricOrigin => ({
  prometheus: { name, ...options },
})

/** All built-in metrics by id. */
export const METRICS = {
  under_replicated_partitions: sum(
    'Under-replicated partitions',
    'count',
    fromAdminApi('kafka_server_replicamanager_underreplicatedpartitions'),
  ),
  offline_partitions: max(
    'Offline partitions',
    'count',
    fromAdminApi('kafka_controller_kafkacontroller_offlinepartitionscount'),
  ),
  misplaced_leaders: max(
    'Partitions without their preferred leader',
    'count',
    fromAdminApi('kafka_controller_kafkacontroller_preferredreplicaimbalancecount'),
  ),
  brokers: max('Brokers online', 'count', fromAdminApi('kafka_controller_kafkacontroller_activebrokercount')),
  partitions: max(
    'Partitions',
    'count',
    fromAdminApi('kafka_controller_kafkacontroller_globalpartitioncount'),
  ),
  leaders: perNode(sum('Leaders', 'count', fromAdminApi('kafka_server_replicamanager_leadercount'))),
  replicas: perNode(sum('Replicas', 'count', fromAdminApi('kafka_server_replicamanager_partitioncount'))),
  leader_skew: max('Leader skew', '%'),
  broker_size: perNode(sum('Size of the logs', 'bytes', fromAdminApi('kafka_log_log_size'))),
  disk_used: perNode(max('Disk used', '%')),
  /** One series for each problem of `health.services`. Sampled only for an alert rule. */
  service_problems: max('Problems of services (1: notice, 2: broken)', 'count'),
  /** Only for alert rules of a remote cluster. */
  cluster_unreachable: max('Cluster does not answer (1: yes)', 'count'),
  topic_size: sum('Topic size', 'bytes', fromAdminApi('kafka_log_log_size', { itemKey: 'topic' })),
  topic_records_in: sum(
    'Records produced',
    'records/s',
    fromAdminApi('kafka_server_brokertopicmetrics_messagesin_total', { itemKey: 'topic', isCounter: true }),
  ),
  group_lag: sum(
    'Consumer lag',
    'records',
    fromAdminApi('kafka_consumergroup_lag', { itemKey: 'consumergroup' }),
  ),
  /** These two come from the verdict of a group, and are sampled only for an alert rule. */
  group_delay: max('Consumer delay', 's'),
  group_stuck: max('Group is stuck', 'count'),
  group_records_out: sum(
    'Records consumed',
    'records/s',
    fromAdminApi('kafka_consumergroup_current_offset', { itemKey: 'consumergroup', isCounter: true }),
  ),
  group_members: sum(
    'Group members',
    'count',
    fromAdminApi('kafka_consumergroup_members', { itemKey: 'consumergroup' }),
  ),
  group_states: sum('Groups by state', 'count'),
  // The counter measures idle time in nanoseconds. The scale converts nanoseconds per second to a percentage.
  handler_idle: min(
    'Request handler idle',
    '%',
    counter('kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent', { scale: 1e-7 }),
  ),
  network_idle: min(
    'Network threads idle',
    '%',
    gauge('kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent', { scale: 100 }),
  ),
  bytes_in: sum('Bytes in', 'bytes/s', counter(`${TOPIC_METRICS}BytesInPerSec`)),
  bytes_out: sum('Bytes out', 'bytes/s', counter(`${TOPIC_METRICS}BytesOutPerSec`)),
  topic_bytes_in: sum(
    'Bytes in by topic',
    'bytes/s',
    counter(`${TOPIC_METRICS}BytesInPerSec,topic=*`, { itemKey: 'topic' }),
  ),
  topic_bytes_out: sum(
    'Bytes out by topic',
    'bytes/s',
    counter(`${TOPIC_METRICS}BytesOutPerSec,topic=*`, { itemKey: 'topic' }),
  ),
  replication_bytes_in: sum(
    'Replication traffic',
    'bytes/s',
    counter(`${TOPIC_METRICS}ReplicationBytesInPerSec`),
  ),
  connections: sum('Connections', 'count', gauge(SOCKET_METRICS, { attribute: 'connection-count' })),
  failed_logins: sum(
    'Failed logins',
    '/s',
    counter(SOCKET_METRICS, { attribute: 'failed-authentication-total' }),
  ),
  requests: sum(
    'Requests',
    '/s',
    counter(`${REQUEST_METRICS}RequestsPerSec,version=*`, { itemKey: 'request' }),
  ),
  request_errors: sum(
    'Errors in responses',
    '/s',
    counter(`${REQUEST_METRICS}ErrorsPerSec,error=*`, { itemKey: 'error', ignoredItem: 'NONE' }),
  ),
  request_time_p50: max('Request time, p50', 'ms', requestTime('Total', 50)),
  request_time_p95: max('Request time, p95', 'ms', requestTime('Total', 95)),
  request_time_p99: max('Request time, p99', 'ms', requestTime('Total')),
  request_time_p999: max('Request time, p99.9', 'ms', requestTime('Total', 999)),
  request_queue_time: max('Request queue time, p99', 'ms', requestTime('RequestQueue')),
  request_local_time: max('Request local time, p99', 'ms', requestTime('Local')),
  request_remote_time: max('Request remote time, p99', 'ms', requestTime('Remote')),
  response_send_time: max('Response send time, p99', 'ms', requestTime('ResponseSend')),
  request_queue: sum(
    'Request queue',
    'count',
    gauge('kafka.network:type=RequestChannel,name=RequestQueueSize'),
  ),
  purgatory: sum(
    'Requests in purgatory',
    'count',
    gauge('kafka.server:type=DelayedOperationPurgatory,name=NumDelayedOperations,delayedOperation=*', {
      itemKey: 'delayedOperation',
    }),
  ),
  under_min_isr: sum(
    'Partitions below min ISR',
    'count',
    gauge(`${REPLICA_MANAGER}UnderMinIsrPartitionCount`),
  ),
  isr_shrinks: sum('ISR shrinks', '/s', counter(`${REPLICA_MANAGER}IsrShrinksPerSec`)),
  isr_expands: sum('ISR expansions', '/s', counter(`${REPLICA_MANAGER}IsrExpandsPerSec`)),
  replica_lag: max(
    'Largest replica lag',
    'records',
    gauge('kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica'),
  ),
  offset_commits: sum(
    'Offset commits',
    '/s',
    counter(COORDINATOR_METRICS, { attribute: 'offset-commit-count' }),
  ),
  // The standby controllers of a healthy quorum report 0.
  active_controllers: perCluster(
    sum('Active controllers', 'count', gauge(`${CONTROLLER_METRICS}ActiveControllerCount`)),
  ),
  fenced_brokers: perCluster(max('Fenced brokers', 'count', gauge(`${CONTROLLER_METRICS}FencedBrokerCount`))),
  controller_queue_time: max(
    'Controller queue time, p99',
    'ms',
    p99('kafka.controller:type=ControllerEventManager,name=EventQueueTimeMs'),
  ),
  quorum_epoch: max('Quorum epoch', 'count', gauge(RAFT_METRICS, { attribute: 'current-epoch' })),
  quorum_commit_time: max(
    'Metadata commit time',
    'ms',
    gauge(RAFT_METRICS, { attribute: 'commit-latency-avg' }),
  ),
  metadata_lag: max(
    'Metadata lag',
    'ms',
    gauge('kafka.server:type=broker-metadata-metrics', { attribute: 'last-applied-record-lag-ms' }),
  ),
  late_transactions: sum(
    'Partitions with late transactions',
    'count',
    gauge(`${REPLICA_MANAGER}PartitionsWithLateTransactionsCount`),
  ),
  producer_ids: sum('Producer ids', 'count', gauge(`${REPLICA_MANAGER}ProducerIdCount`)),
  verification_time: max('Verification time, p99', 'ms', p99(`${VERIFICATION_METRICS}TimeMs`)),
  verification_failures: sum('Failed verifications', '/s', counter(`${VERIFICATION_METRICS}FailureRate`)),
  remote_size: sum(
    'Size in the remote tier',
    'bytes',
    gauge(`${TOPIC_METRICS}RemoteLogSizeBytes,topic=*`, { itemKey: 'topic' }),
  ),
  remote_copy_lag: sum(
    'Segments waiting for the remote tier',
    'count',
    gauge(`${TOPIC_METRICS}RemoteCopyLagSegments,topic=*`, { itemKey: 'topic' }),
  ),
  remote_failing_replicas: sum(
    'Replicas with a failing remote tier',
    'count',
    gauge('loupe:type=RemoteLogManager,name=FailingReplicas,topic=*', { itemKey: 'topic' }),
  ),
  heap_used: max('Heap used', 'bytes', gauge('java.lang:type=Memory', { attribute: 'HeapMemoryUsage.used' })),
  non_heap_used: max(
    'Non-heap memory',
    'bytes',
    gauge('java.lang:type=Memory', { attribute: 'NonHeapMemoryUsage.used' }),
  ),
  gc_time: max(
    'Time in garbage collection',
    '%',
    counter(GARBAGE_COLLECTORS, { attribute: 'CollectionTime', scale: 0.1 }),
  ),
  event_loop_delay: max('Event loop delay, p99', 'ms', p99('loupe:type=EventLoop,name=DelayMs')),
  flush_time: max(
    'Log flush time, p99',
    'ms',
    p99('kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs'),
  ),
} as const

/** The id of a built-in metric. */
export type MetricId = keyof typeof METRICS

const METRICS_BY_ID: ReadonlyMap<string, MetricDefinition> = new Map(Object.entries(METRICS))

/** Returns the metric id for an MBean attribute. The attribute does not have to be in `METRICS`. */
export function getAttributeMetricId({ mbean, attribute }: MBeanSource): string {
  return `${mbean}#${attribute}`
}

/**
 * Returns the definition of a built-in metric, or creates a definition for an id from `getAttributeMetricId`. Returns
 * null for an unknown id.
 */
export function resolveMetricDefinition(id: string): MetricDefinition | null {
  const [, mbean, attribute] = /^([^:]+:.+)#([^#]+)$/.exec(id) ?? []
  if (mbean === undefined || attribute === undefined) return METRICS_BY_ID.get(id) ?? null
  const [, name = mbean] = /[:,]name=([^,]+)/.exec(mbean) ?? /[:,]type=([^,]+)/.exec(mbean) ?? []
  return max(`${name} ${attribute}`, 'count', gauge(mbean, { attribute }))
}

/** Combines the values of several series. `values` must not be empty. */
export function combineValues(
  { combine }: Pick<MetricDefinition, 'combine'>,
  values: readonly number[],
): number {
  return values.reduce((left, right) => (combine === 'sum' ? left + right : Math[combine](left, right)))
}
