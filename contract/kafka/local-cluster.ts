/**
 * The supervisor of the local clusters: starts and stops nodes and simulates failures. This is the only service that
 * controls nodes directly, instead of through the Kafka protocol.
 */
import { z } from 'zod'
import { KAFKA_RELEASES } from '#broker/model'
import { mutation, query, stream } from '../define.ts'
import { RemoteTier, SecretAccessKey } from '../types/remote-tier.ts'
import { BrokerId, ConnectionId, SizeBytes, TimestampMs } from '../values.ts'

/** Maximum number of brokers of the local cluster. */
export const MAX_LOCAL_BROKERS = 9

/** Maximum number of local clusters, including `local`. */
export const MAX_LOCAL_CLUSTERS = 100

/** Maximum number of snapshots of one cluster. */
export const MAX_CLUSTER_SNAPSHOTS = 100

/** Maximum length of the name of a cluster or a snapshot. */
export const MAX_LOCAL_NAME_CHARACTERS = 80

/** The versions of Kafka that a local cluster can stand in for, oldest first. */
export const KafkaVersion = z.enum(KAFKA_RELEASES)
export type KafkaVersion = z.infer<typeof KafkaVersion>

const Name = z.string().trim().min(1, 'Enter a name.').max(MAX_LOCAL_NAME_CHARACTERS)

/** Rack names, which are assigned to the brokers round-robin. */
export const Racks = z
  .array(
    z
      .string()
      .regex(/^[\p{L}\p{N}_.:/-]{1,40}$/u, 'A rack name can contain up to 40 letters, digits or _ . : / -'),
  )
  .max(MAX_LOCAL_BROKERS, `Enter at most ${MAX_LOCAL_BROKERS} racks.`)

/** Maximum simulated delay between racks, in milliseconds per direction. */
export const MAX_RACK_DELAY_MS = 1_000

const Path = z.string().min(1).max(4_096)

/** The files that define the cluster of a project. At each start, they give the brokers, the version, the ports and the security. */
export const Project = z.object({
  /** Identifies the project. A command without flags uses the cluster in this folder and below it. */
  folder: Path,
  kind: z.enum(['compose', 'server-properties']),
  /** The absolute paths of the files, or of a folder with Compose files. */
  paths: z.array(Path).min(1).readonly(),
  /** A broker of the cluster, if the files define several clusters. */
  service: z.string().optional(),
  /** The brokers' services at the last start. They tell the clusters of one folder apart. */
  brokerNames: z.array(z.string()).readonly(),
})
export type Project = z.infer<typeof Project>

/** What a local cluster starts with. */
export const LocalClusterSettings = z.object({
  name: Name,
  brokerCount: z.int().min(1).max(MAX_LOCAL_BROKERS),
  kafkaVersion: KafkaVersion,
  /** The port of broker 1; the other brokers use the next ports. 0 selects free ports, which the cluster keeps. */
  port: z.int().min(0).max(65_535),
  /** True for TLS, SASL and ACLs. */
  isSecured: z.boolean(),
  /** The address on which the cluster listens for containers; null if they have no access. */
  containerBindHost: z.ipv4().nullable(),
  racks: Racks,
  remoteTier: RemoteTier,
  project: Project.exactOptional(),
})
export type LocalClusterSettings = z.infer<typeof LocalClusterSettings>

/** The settings of a new cluster. Without a port, Loupe selects free ports, which the cluster keeps. */
export const NewLocalCluster = LocalClusterSettings.omit({
  containerBindHost: true,
  racks: true,
  remoteTier: true,
  project: true,
}).partial({
  port: true,
})
export type NewLocalCluster = z.infer<typeof NewLocalCluster>

/** Identifies a snapshot of a cluster. */
export const SnapshotId = z.uuid()

/** A copy of the data of a local cluster. */
export const ClusterSnapshot = z.object({
  id: SnapshotId,
  name: z.string(),
  createdAtMs: TimestampMs,
  brokerCount: z.int().min(0).max(MAX_LOCAL_BROKERS),
  sizeBytes: SizeBytes,
  /** Names the remote tier at that time. Snapshots of older versions lack it. */
  remotePlace: z.string().optional(),
  /** Why the snapshot cannot be restored. Its other fields are then unknown. */
  problem: z.string().nullable(),
})
export type ClusterSnapshot = z.infer<typeof ClusterSnapshot>

/** Maximum simulated disk latency per write, in milliseconds. */
export const MAX_DISK_LATENCY_MS = 10_000

/** Maximum time for which the `freeze` method can suspend a node. */
export const MAX_FREEZE_SECONDS = 600

/**
 * The state of a node. In the state `frozen`, the node's thread is suspended: its connections stay open, but it does
 * not respond.
 */
export const NodeState = z.enum(['stopped', 'starting', 'running', 'frozen', 'stopping', 'failed'])
export type NodeState = z.infer<typeof NodeState>

/** A broker or controller of the local cluster. */
export const LocalNode = z.object({
  id: BrokerId,
  role: z.enum(['broker', 'controller', 'combined']),
  rack: z.string().nullable(),
  state: NodeState,
  /** True when the node was killed without a clean shutdown and has not started again. */
  isKilled: z.boolean(),
  /**
   * True when the broker is running, but the controller receives no heartbeats from it and has elected new leaders for
   * its partitions.
   */
  isFenced: z.boolean(),
  host: z.string(),
  /** 0 before the first start. */
  port: z.number().int(),
  dataDirectory: z.string(),
  /** The time at which the node entered its current state. */
  sinceMs: TimestampMs,
  /** Reason for the failure. */
  error: z.string().nullable(),
  /** How long the node's last startup took; null before the first startup. */
  startDurationMs: z.number().nullable(),
  diskBytes: SizeBytes,
  heapBytes: SizeBytes,
  /** Number of partitions that have a replica on this node. */
  partitionCount: z.number().int(),
  leaderCount: z.number().int(),
  connectionCount: z.number().int(),
  /**
   * This field and the next two count the bytes received, the bytes sent and the records received in the last second.
   */
  bytesInPerSec: z.number(),
  bytesOutPerSec: z.number(),
  recordsInPerSec: z.number(),
  /** Event loop utilization over the last second, 0 to 1. */
  busyRatio: z.number(),
  /** Nodes that this node cannot reach because of a simulated network partition. */
  cutFrom: z.array(BrokerId),
  /** Simulated latency that is added to each write and flush, or 0. */
  diskLatencyMs: z.number().int(),
})
export type LocalNode = z.infer<typeof LocalNode>

/** The longest time range that the `traffic` query accepts. Older record counts are discarded. */
export const MAX_TRAFFIC_RANGE_MS = 30 * 60_000

/** State of the demo data generator. */
export const DemoState = z.object({
  isEnabled: z.boolean(),
  isRunning: z.boolean(),
  recordsPerSec: z.number(),
  error: z.string().nullable(),
  /** A sentence about an application of the user that uses a topic of the demo. */
  visitor: z.string().optional(),
})
export type DemoState = z.infer<typeof DemoState>

/** A part of the demo that needs a service: its two connectors, or its streaming query. */
export const DemoService = z.enum(['connect', 'ksql'])
export type DemoService = z.infer<typeof DemoService>

/** What the demo has written since it started. */
export const DemoPreview = z.object({
  /** The newest first. */
  largeOrders: z.array(z.object({ atMs: TimestampMs, customer: z.string(), totalCents: z.int() })),
  paymentCountByMethod: z.record(z.string(), z.int()),
})
export type DemoPreview = z.infer<typeof DemoPreview>

/** The state of a rolling restart. The next broker restarts only when no partition is under-replicated. */
export const RollingRestart = z.object({
  state: z.enum(['running', 'done', 'cancelled', 'failed']),
  /**
   * The broker that is being restarted. The field keeps its last value after the rolling restart ends.
   */
  nodeId: BrokerId,
  step: z.enum(['waiting', 'restarting']),
  doneCount: z.number().int(),
  brokerCount: z.number().int(),
  /** Number of under-replicated partitions at the last check. */
  outOfSyncCount: z.number().int(),
  startedAtMs: TimestampMs,
  endedAtMs: TimestampMs.nullable(),
  /** Reason for the failure. */
  error: z.string().nullable(),
})
export type RollingRestart = z.infer<typeof RollingRestart>

/**
 * The state of a broker removal. The replicas are moved to other brokers, and then the broker is stopped and
 * unregistered.
 */
export const BrokerRemoval = z.object({
  nodeId: BrokerId,
  state: z.enum(['moving', 'stopping', 'done', 'cancelled', 'failed']),
  /**
   * Number of replicas on the broker when the removal started. `movedCount` counts the replicas whose replacement on
   * another broker is in sync.
   */
  replicaCount: z.number().int(),
  movedCount: z.number().int(),
  startedAtMs: TimestampMs,
  endedAtMs: TimestampMs.nullable(),
  /** Reason for the failure. */
  error: z.string().nullable(),
})
export type BrokerRemoval = z.infer<typeof BrokerRemoval>

/** A running cluster of Loupe with some of its ports. The id is null if `loupe cluster` runs it without a project. */
export const PortOwner = z.object({
  connectionId: ConnectionId.nullable(),
  name: z.string(),
  ports: z.array(z.int()),
  /** True while the ports are closed, because the cluster is stopped for a snapshot. */
  isPaused: z.literal(true).optional(),
})
export type PortOwner = z.infer<typeof PortOwner>

/** Why a cluster cannot start beside other clusters of Loupe. */
export const PortClash = z.object({
  message: z.string(),
  owners: z.array(PortOwner),
  /** True if Loupe has selected all these ports, so that the cluster can take others. */
  canMove: z.boolean(),
})
export type PortClash = z.infer<typeof PortClash>

/** What a start does if another local cluster has one of its ports: stop that cluster, or take other ports for good. */
export const PortChoice = z.enum(['take', 'move'])
export type PortChoice = z.infer<typeof PortChoice>

/** State of the local cluster and of each node. */
export const LocalClusterStatus = z.object({
  connectionId: ConnectionId,
  settings: LocalClusterSettings,
  /** The latest job that copies a snapshot or the remote tier; null if there has been none. */
  snapshotJobId: z.string().nullable(),
  /** Grows when the cluster runs again after a restore or a reset. Missing before the first one. */
  dataVersion: z.number().int().optional(),
  state: z.enum(['stopped', 'starting', 'running', 'degraded', 'stopping', 'failed']),
  clusterId: z.string().nullable(),
  bootstrapServers: z.string(),
  /** The URL of the schema registry; null while it is not running. */
  schemaRegistry: z.string().nullable(),
  /** The URL of Kafka Connect's REST API; null while the cluster is not running. */
  connect: z.string().nullable(),
  /** The URL of ksqlDB's REST API; null while the cluster is not running. */
  ksql: z.string().nullable(),
  /** The URL of the REST proxy; null while the cluster is not running. */
  restProxy: z.string().nullable(),
  /** The addresses to use in a container; null if containers have no access. */
  containers: z.object({ bootstrap: z.string(), schemaRegistry: z.string().nullable() }).nullable(),
  /** The folder with `client.properties`, `kcat.conf` and `ca.pem`; null for a cluster without security. */
  securityFolder: z.string().nullable(),
  dataDirectory: z.string(),
  isEphemeral: z.boolean(),
  /** Number of brokers. Before the first start, this is the configured broker count. */
  brokerCount: z.number().int(),
  nodes: z.array(LocalNode),
  /** Leader of the metadata quorum. The value is at most one second old; null while unknown. */
  quorumLeaderId: BrokerId.nullable(),
  /** How long the last startup of the whole cluster took; null before the first startup. */
  readyMs: z.number().nullable(),
  /** Resident memory of the process that runs all nodes. */
  processMemoryBytes: SizeBytes,
  diskFreeBytes: SizeBytes,
  error: z.string().nullable(),
  demo: DemoState,
  /** The current or latest rolling restart; null if there has been none. */
  rollingRestart: RollingRestart.nullable(),
  /** The current or latest broker removal; null if there has been none. */
  removal: BrokerRemoval.nullable(),
  /**
   * The sides of the simulated network partition. A node cannot reach the nodes on another side. Empty if no network
   * partition is being simulated.
   */
  isolatedNodeGroups: z.array(z.array(BrokerId)),
  /** The simulated delay between racks in each direction, or 0. */
  rackDelayMs: z.number(),
  /** When the nodes last began to be short of processor time, or null. */
  shortageAtMs: z.number().nullable(),
  /** True while the cluster runs, and while it is stopped only for an operation such as a snapshot. */
  isActive: z.boolean().optional(),
  /** The process id of `loupe cluster`, if that command runs the cluster. */
  terminalPid: z.int().optional(),
  /** Set after the creation or a refused start, for as long as another cluster has the ports. */
  portClash: PortClash.optional(),
  /** Set if the cluster runs on other ports than before. */
  portNotice: z.string().optional(),
  /** What the last start has made of the Compose file, as sentences. */
  report: z.record(z.enum(['taken', 'leftOut', 'docker']), z.array(z.string()).readonly()).optional(),
})
export type LocalClusterStatus = z.infer<typeof LocalClusterStatus>

/** The number of records that the local cluster received in each interval of a time range. */
export const Traffic = z.object({
  /** Length of one interval. */
  stepMs: z.number().int(),
  /** Number of records in each interval. An entry is null if no node collected counts for that interval. */
  recordCounts: z.array(z.number().nullable()),
  /** Counts of delayed, lost and pending demo records in the requested time range. Null if there is no demo data. */
  demo: z
    .object({
      delayedCount: z.number().int(),
      waitingCount: z.number().int(),
      lostCount: z.number().int(),
    })
    .nullable(),
})
export type Traffic = z.infer<typeof Traffic>

/** One line of a node's log. */
export const LogLine = z.object({
  sequence: z.number().int(),
  timeMs: TimestampMs,
  level: z.enum(['debug', 'info', 'warn', 'error']),
  nodeId: BrokerId,
  source: z.string(),
  message: z.string(),
})
export type LogLine = z.infer<typeof LogLine>

/** An action on one node. */
export const NodeAction = z.enum(['start', 'stop', 'kill', 'restart', 'unfreeze'])
export type NodeAction = z.infer<typeof NodeAction>

/** Without an id, a method applies to the cluster `local`. */
const OfCluster = z.object({ connectionId: ConnectionId.optional() })

/** The `localCluster` service: adds, starts and stops local clusters, simulates failures, streams logs and keeps snapshots. */
export const localCluster = {
  status: query({
    doc: 'The current state of the cluster and of each node.',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  checkPorts: query({
    doc: 'Like `status`, but first finds out whether another local cluster has the ports of a stopped cluster.',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  watch: stream({
    doc: 'Sends the status of all clusters, `local` first: immediately, after every change, and once a second while one runs.',
    input: z.object({}),
    item: z.array(LocalClusterStatus),
  }),
  create: mutation({
    doc: 'Adds a stopped cluster, with a connection of the same name.',
    effect: 'local-setting',
    input: NewLocalCluster,
    output: LocalClusterStatus,
  }),
  openProject: mutation({
    doc: 'Returns the cluster of the project with this Compose file or folder, and adds a stopped one if the project has none. The default name is that of the folder.',
    effect: 'local-setting',
    input: z.object({ path: Path, name: Name.optional() }),
    output: LocalClusterStatus.extend({ isNew: z.boolean() }),
  }),
  configure: mutation({
    doc: 'Changes settings. All but the name apply at the next start. The version can only rise. Of `local`, only the broker count can change.',
    effect: 'cluster-change',
    input: OfCluster.extend({
      name: Name.exactOptional(),
      brokerCount: LocalClusterSettings.shape.brokerCount.exactOptional(),
      kafkaVersion: KafkaVersion.exactOptional(),
      port: LocalClusterSettings.shape.port.exactOptional(),
    }),
    output: LocalClusterStatus,
  }),
  remove: mutation({
    doc: 'Stops an added cluster, and deletes its data, snapshots, passwords and connection. `confirmation` must be its name.',
    effect: 'destroys-data',
    input: z.object({ connectionId: ConnectionId, confirmation: z.string() }),
    output: z.object({}),
  }),
  snapshots: query({
    doc: 'The snapshots of a cluster, newest first.',
    input: OfCluster,
    output: z.array(ClusterSnapshot),
  }),
  saveSnapshot: mutation({
    doc: 'Starts a job that copies the data of the cluster. A running cluster is stopped meanwhile.',
    effect: 'cluster-change',
    input: OfCluster.extend({ name: Name }),
    output: z.object({ jobId: z.string() }),
  }),
  restoreSnapshot: mutation({
    doc: 'Starts a job that replaces the data and the broker count with those of a snapshot. A running cluster is stopped meanwhile.',
    effect: 'destroys-data',
    input: OfCluster.extend({ snapshotId: SnapshotId }),
    output: z.object({ jobId: z.string() }),
  }),
  removeSnapshot: mutation({
    doc: 'Deletes a snapshot.',
    effect: 'destroys-data',
    input: OfCluster.extend({ snapshotId: SnapshotId }),
    output: z.object({}),
  }),
  start: mutation({
    doc: 'Starts all stopped nodes; resolves when every node accepts requests. Without `onPortClash`, it fails if another local cluster has one of the ports.',
    effect: 'cluster-change',
    input: OfCluster.extend({
      brokerCount: z.number().int().min(1).max(MAX_LOCAL_BROKERS).optional(),
      onPortClash: PortChoice.optional(),
    }),
    output: LocalClusterStatus,
  }),
  stop: mutation({
    doc: 'Stops every node cleanly, without data loss. The cluster stays stopped at the next start of the app.',
    effect: 'cluster-change',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  node: mutation({
    doc: 'Starts, stops, kills (without a clean shutdown), restarts or unfreezes one node.',
    effect: 'cluster-change',
    input: OfCluster.extend({ nodeId: BrokerId, action: NodeAction }),
    output: LocalClusterStatus,
  }),
  freeze: mutation({
    doc: 'Suspends the thread of a running node for the given number of seconds. Its connections stay open.',
    effect: 'cluster-change',
    input: OfCluster.extend({ nodeId: BrokerId, seconds: z.number().int().min(1).max(MAX_FREEZE_SECONDS) }),
    output: LocalClusterStatus,
  }),
  rollingRestart: mutation({
    doc: 'Restarts the brokers one by one. Each restart waits until no partition is under-replicated. The cluster status reports the progress.',
    effect: 'cluster-change',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  cancelRollingRestart: mutation({
    doc: 'Cancels the rolling restart after the current broker has restarted.',
    effect: 'cluster-change',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  addBroker: mutation({
    doc: 'Adds a broker with the lowest unused id; resolves when the broker accepts requests.',
    effect: 'cluster-change',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  removeBroker: mutation({
    doc: 'Moves all replicas of a broker to the other brokers, then stops and unregisters the broker. The cluster status reports the progress.',
    effect: 'cluster-change',
    input: OfCluster.extend({ nodeId: BrokerId }),
    output: LocalClusterStatus,
  }),
  cancelBrokerRemoval: mutation({
    doc: 'Cancels the removal of a broker. The broker continues to run. Replicas that have already moved stay on their new brokers.',
    effect: 'cluster-change',
    input: OfCluster,
    output: LocalClusterStatus,
  }),
  cutOff: mutation({
    doc: 'Simulates a network partition between groups of nodes. Replaces the previous simulation; an empty list removes the network partition.',
    effect: 'cluster-change',
    input: OfCluster.extend({ groups: z.array(z.array(BrokerId)) }),
    output: LocalClusterStatus,
  }),
  slowDisk: mutation({
    doc: 'Adds latency to each write and flush of a node; 0 removes the latency.',
    effect: 'cluster-change',
    input: OfCluster.extend({
      nodeId: BrokerId,
      latencyMs: z.number().int().min(0).max(MAX_DISK_LATENCY_MS),
    }),
    output: LocalClusterStatus,
  }),
  setRacks: mutation({
    doc: 'Assigns racks to the brokers, saves this setting and restarts the cluster. No replica moves.',
    effect: 'cluster-change',
    input: OfCluster.extend({ racks: Racks }),
    output: LocalClusterStatus,
  }),
  setRemoteTier: mutation({
    doc: 'Checks a store, and starts a job that makes it the remote tier. A running cluster is stopped meanwhile.',
    effect: 'cluster-change',
    input: OfCluster.extend({
      tier: RemoteTier,
      /** If empty, the saved secret is used, but only for the same endpoint and access key. */
      secretAccessKey: SecretAccessKey,
      /** If true, the job first copies the objects of the cluster from its current remote tier. */
      copiesObjects: z.boolean(),
    }),
    output: z.object({ jobId: z.string() }),
  }),
  delayRacks: mutation({
    doc: 'Delays the traffic between racks in each direction; 0 removes the delay.',
    effect: 'cluster-change',
    input: OfCluster.extend({ delayMs: z.int().min(0).max(MAX_RACK_DELAY_MS) }),
    output: LocalClusterStatus,
  }),
  rack: mutation({
    doc: 'Kills all nodes of a rack at once, or starts them again.',
    effect: 'cluster-change',
    input: OfCluster.extend({ rack: z.string(), action: z.enum(['lose', 'restore']) }),
    output: LocalClusterStatus,
  }),
  reset: mutation({
    doc: 'Stops the cluster, deletes all its data and starts it again. `confirmation` must be its name.',
    effect: 'destroys-data',
    input: OfCluster.extend({ confirmation: z.string() }),
    output: LocalClusterStatus,
  }),
  secure: mutation({
    doc: 'Enables or disables security (TLS, SASL and ACLs), saves this setting and restarts the cluster. The data is kept.',
    effect: 'cluster-change',
    input: OfCluster.extend({ isSecured: z.boolean() }),
    output: LocalClusterStatus,
  }),
  allowContainers: mutation({
    doc: 'Opens a listener for containers on `bindHost`, or closes it if `bindHost` is null. Saves this setting and restarts the cluster. The data is kept.',
    effect: 'cluster-change',
    input: OfCluster.extend({ bindHost: z.ipv4().nullable() }),
    output: LocalClusterStatus,
  }),
  adminPassword: query({
    doc: 'Returns the generated password of the `admin` user, so that the UI can copy it to the clipboard. The UI must not display or store the password.',
    input: OfCluster,
    output: z.object({ password: z.string() }),
  }),
  demo: mutation({
    doc: 'Turns the demo data on or off. Existing topics and records are kept.',
    effect: 'cluster-change',
    input: OfCluster.extend({ isEnabled: z.boolean() }),
    output: LocalClusterStatus,
  }),
  startDemoServices: mutation({
    doc: 'Lets a running demo add its connectors or its query in the background, unless it has added them before.',
    effect: 'cluster-change',
    input: OfCluster.extend({ services: z.array(DemoService) }),
    output: LocalClusterStatus,
  }),
  removeDemo: mutation({
    doc: 'Turns the demo off, and deletes what it created. `kept` names what stays, because the user has built on it.',
    effect: 'destroys-data',
    input: OfCluster,
    output: z.object({ kept: z.array(z.string()) }),
  }),
  demoPreview: query({
    doc: 'Samples for the welcome page. Null while the demo is off or masking is on.',
    input: OfCluster,
    output: DemoPreview.nullable(),
  }),
  traffic: query({
    doc: 'Splits a time range into short intervals and returns the number of records that the cluster received in each interval. The UI uses these counts to show how a failure affects throughput.',
    input: OfCluster.extend({ fromMs: TimestampMs, toMs: TimestampMs }),
    output: Traffic,
  }),
  logs: stream({
    doc: 'Log lines of one node or of all nodes: first the latest 500 lines, then each new line. The stream ends when the cluster starts with a different number of brokers.',
    input: OfCluster.extend({ nodeId: BrokerId.optional() }),
    item: LogLine,
  }),
} as const
