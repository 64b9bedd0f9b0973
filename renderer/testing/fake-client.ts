/**
 * A fake `AppClient` for UI previews and tests. It simulates a cluster in memory and needs no back end. The `testing`
 * folder is not included in the production build.
 */

import type { AppClient } from '#contract'
import {
  type ConnectionProfile,
  type ConnectionState,
  NO_CONNECTION_SECURITY,
  SecretName,
  type TestStep,
} from '#contract/connections'
import { AppError } from '#contract/errors'
import { DEFAULT_SETTINGS, type Settings } from '#contract/settings'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { nowMs } from '../lib/now.ts'
import { fakeAcls } from './fake-acls.ts'
import { fakeActivity, fakeJobs } from './fake-activity.ts'
import { fakeBrokers } from './fake-brokers.ts'
import { fakeChanges } from './fake-changes.ts'
import { createFakeCluster } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { fakeGroups } from './fake-groups.ts'
import { fakeHistory } from './fake-history.ts'
import { fakeLocalCluster } from './fake-local-cluster.ts'
import { fakeMessages } from './fake-messages.ts'
import { fakeMetrics } from './fake-metrics.ts'
import { fakeOffsets } from './fake-offsets.ts'
import { fakeProducing } from './fake-producing.ts'
import { fakeSchemas } from './fake-schemas.ts'
import { fakeSql } from './fake-sql.ts'
import { createChangeNotifier, sleep } from './fake-stream.ts'
import { fakeTopics } from './fake-topics.ts'
import { fakeTransactions } from './fake-transactions.ts'
import { fakeUsers } from './fake-users.ts'

export interface FakeClientOptions {
  /** If set, the cluster has this many generated topics instead of the demo topics. */
  readonly topicCount?: number
  readonly isEmpty?: boolean
  /** True if requests to the cluster never finish. */
  readonly isLoading?: boolean
  /** True if requests to the cluster fail. */
  readonly isFailing?: boolean
  /** The simulated latency of each request. */
  readonly latencyMs?: number
  readonly settings?: Partial<Settings>
}

export function createFakeClient(options: FakeClientOptions = {}): AppClient {
  const cluster = createFakeCluster({
    nowMs: nowMs(),
    ...(options.topicCount === undefined ? {} : { topicCount: options.topicCount }),
    isEmpty: options.isEmpty === true,
  })
  const context: FakeContext = {
    cluster,
    notifier: createChangeNotifier(),
    simulateRequest: async (signal) => {
      if (options.isLoading === true) await new Promise(() => {})
      await sleep(options.latencyMs ?? 40, signal)
      if (options.isFailing === true) throw createUnreachableError()
    },
  }
  return {
    brokers: fakeBrokers(context),
    topics: fakeTopics(context),
    schemas: fakeSchemas(context),
    acls: fakeAcls(context),
    quotas: {
      list: async () => [{ entity: { user: 'billing' }, values: { producer_byte_rate: 1_048_576 } }],
    },
    users: fakeUsers(context),
    sql: fakeSql(),
    changes: fakeChanges(context),
    activity: fakeActivity(),
    jobs: fakeJobs(),
    groups: fakeGroups(context),
    offsets: fakeOffsets(context),
    history: fakeHistory(context),
    metrics: fakeMetrics(),
    transactions: fakeTransactions(context),
    messages: fakeMessages(context),
    producing: fakeProducing(context),
    localCluster: fakeLocalCluster(context),
    connections: fakeConnections(context, options),
    settings: fakeSettings({ ...DEFAULT_SETTINGS, hasSeenWelcome: true, ...options.settings }),
    system: fakeSystem(),
    workspace: fakeWorkspace(),
  }
}

function createUnreachableError(): AppError {
  return new AppError(
    'not-connected',
    'No broker of this connection responds: 127.0.0.1:9092, :9093 and :9094 refused the connection. Start the cluster, or check the addresses.',
    { detail: { attempts: 3, lastError: 'ECONNREFUSED 127.0.0.1:9092' } },
  )
}

/** Connections with different kinds, environments and protection modes (`guard`). */
const PROFILES: readonly (Omit<ConnectionProfile, 'id' | 'security' | 'savedSecrets'> & {
  readonly id: string
})[] = [
  {
    id: LOCAL_CONNECTION_ID,
    name: 'Local cluster',
    kind: 'local',
    bootstrapServers: '127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094',
    color: 0,
    environment: 'development',
    guard: 'open',
    schemaRegistry: 'http://127.0.0.1:8081',
  },
  {
    id: 'staging',
    name: 'Shop staging',
    kind: 'remote',
    bootstrapServers: 'kafka-1.staging.example.org:9092',
    color: 4,
    environment: 'staging',
    guard: 'ask',
    schemaRegistry: 'http://registry.staging.example.org:8081',
  },
  {
    id: 'prod',
    name: 'Shop production',
    kind: 'remote',
    bootstrapServers: 'kafka-1.example.org:9092,kafka-2.example.org:9092',
    color: 6,
    environment: 'production',
    guard: 'typed',
    schemaRegistry: null,
  },
  {
    id: 'audit',
    name: 'Audit mirror',
    kind: 'remote',
    bootstrapServers: 'audit.example.org:9092',
    color: 3,
    environment: 'production',
    guard: 'readOnly',
    schemaRegistry: null,
  },
]

function fakeConnections(context: FakeContext, options: FakeClientOptions): AppClient['connections'] {
  const getConnectionState = (id: string): ConnectionState => {
    const isUp = options.isFailing !== true && id !== 'audit'
    return {
      id: ConnectionId.parse(id),
      state: options.isLoading === true ? 'connecting' : isUp ? 'connected' : 'failed',
      clusterId: isUp ? context.cluster.clusterId : null,
      brokerCount: isUp ? 3 : 0,
      upBrokerCount: isUp ? 3 : 0,
      kafkaVersion: isUp ? '4.1' : null,
      error: isUp ? null : 'audit.example.org:9092 refused the connection.',
      failingSinceMs: isUp ? null : nowMs() - 180_000,
      nextCheckMs: isUp ? null : nowMs() + 4_000,
    }
  }
  const profiles = new Map<string, ConnectionProfile>(
    PROFILES.map((profile) => [
      profile.id,
      {
        ...profile,
        id: ConnectionId.parse(profile.id),
        security: NO_CONNECTION_SECURITY,
        savedSecrets: [],
      },
    ]),
  )
  return {
    list: async () => [...profiles.values()],
    duplicate: rejectUnsupported,
    export: rejectUnsupported,
    import: rejectUnsupported,
    save: async (input) => {
      const id = ConnectionId.parse(input.id ?? `remote-${profiles.size}`)
      const profile: ConnectionProfile = {
        ...input,
        id,
        kind: 'remote',
        schemaRegistry: input.schemaRegistry ?? null,
        security: input.security ?? NO_CONNECTION_SECURITY,
        savedSecrets: SecretName.options.filter((name) => Boolean(input.secrets?.[name])),
      }
      profiles.set(id, profile)
      context.notifier.notify()
      return profile
    },
    remove: async ({ connectionId }) => {
      profiles.delete(connectionId)
      return {}
    },
    test: async function* (input, call) {
      const [server] = input.bootstrapServers.split(',')
      const target = server ?? ''
      const steps: readonly Omit<TestStep, 'suggestedAddress' | 'broker'>[] = [
        { step: 'resolve', target, outcome: 'ok', durationMs: 4, detail: '10.20.0.11' },
        { step: 'connect', target, outcome: 'ok', durationMs: 11, detail: 'Connected to 10.20.0.11:9093' },
        {
          step: 'tls',
          target,
          outcome: 'ok',
          durationMs: 23,
          detail: 'Signed by Shop CA, valid for 76 days',
        },
        { step: 'sasl', target, outcome: 'ok', durationMs: 31, detail: 'SCRAM-SHA-512 as billing' },
        { step: 'apiVersions', target, outcome: 'ok', durationMs: 8, detail: 'Cluster d0pN2c' },
        { step: 'metadata', target, outcome: 'ok', durationMs: 14, detail: '3 brokers, 212 topics' },
        {
          step: 'advertised',
          target: 'kafka-2.internal:9093',
          outcome: 'failed',
          durationMs: 2_004,
          detail:
            'kafka-2.internal:9093 cannot be resolved. The broker advertises an address that does not work from this machine.',
        },
        {
          step: 'permissions',
          target,
          outcome: 'warning',
          durationMs: 9,
          detail: 'No DescribeConfigs on the cluster: broker settings stay hidden',
        },
        { step: 'clock', target, outcome: 'ok', durationMs: 4, detail: 'At most 40 ms apart' },
      ]
      for (const step of steps) {
        await sleep(240, call?.signal)
        const isFailed = step.outcome === 'failed'
        yield {
          ...step,
          suggestedAddress: isFailed ? 'kafka-2.shop.example:9093' : null,
          broker: isFailed ? { id: 2, leaderCount: 41, partitionCount: 123 } : null,
        }
      }
    },
    diagnose: async function* () {
      yield []
    },
    retry: async ({ connectionId }) => getConnectionState(connectionId),
    watch: async function* (_, call) {
      for (const id of profiles.keys()) yield getConnectionState(id)
      await sleep(2_000_000_000, call?.signal)
    },
  }
}

function fakeSettings(initial: Settings): AppClient['settings'] {
  const notifier = createChangeNotifier()
  let settings = initial
  return {
    get: async () => settings,
    update: async (change) => {
      // Skip `undefined` values, so that they do not overwrite existing settings.
      settings = {
        ...settings,
        ...Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined)),
      }
      notifier.notify()
      return settings
    },
    watch: (_, call) => notifier.watch(() => settings, 3_600_000, call?.signal),
  }
}

function fakeSystem(): AppClient['system'] {
  return {
    async *watchStorage() {
      yield { setAsideFiles: [], databaseProblem: null }
    },
    info: async () => ({
      version: '0.1.0',
      host: 'http',
      platform: 'linux x64',
      nodeVersion: '24.21.0',
      electronVersion: null,
      dataDirectory: '/home/ada/.loupe',
      memoryBytes: 212_480_000,
      notice: null,
      hasZstd: true,
    }),
    whatsNew: async () => [
      {
        version: '0.1.0',
        entries: [
          { type: 'Added', text: 'A Kafka cluster of three brokers that starts with the app.' },
          { type: 'Added', text: 'Topics, messages and consumer groups of any cluster.' },
        ],
      },
    ],
    openExternal: async () => ({}),
  }
}

/** A fake workspace service that has no saved UI state and ignores all writes. */
function fakeWorkspace(): AppClient['workspace'] {
  return {
    watch: async function* (_, call) {
      yield {}
      await sleep(2_000_000_000, call?.signal)
    },
    write: async () => ({}),
  }
}

function rejectUnsupported(): Promise<never> {
  return Promise.reject(new AppError('unsupported', 'The fake client does not support this action.'))
}
