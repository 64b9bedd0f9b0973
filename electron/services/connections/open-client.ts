/** What the `connections` service needs, and what it knows about a connection that is in use. */

import type { Clock, Logger } from '#broker/base'
import type { Admin, BrokerStates, ClientAccess, KafkaClientOptions } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { HttpEndpoint } from '#broker/system'
import {
  type ConnectionProfile,
  type ConnectionState,
  NO_CONNECTION_SECURITY,
} from '#contract/app/connections'
import type { MaskingRules } from '#contract/app/settings'
import type { ConnectionId } from '#contract/values'
import type {
  ClusterView,
  KeptBatches,
  LocalConnection,
  RecordActivity,
  RecordAhead,
} from '../../engines/cluster/index.ts'
import type { ProfileStore } from '../../store/profile-store.ts'
import type { SecretStore } from '../../store/secret-store.ts'
import type { BrokerAddress } from './diagnose-brokers.ts'
import { deriveKafkaVersion } from './kafka-version.ts'

type Cluster = Awaited<ReturnType<Admin['describeCluster']>>

/** Errors that mean the cluster rejected the credentials. */
const AUTHENTICATION_ERRORS: ReadonlySet<string> = new Set([
  'SASL_AUTHENTICATION_FAILED',
  'UNSUPPORTED_SASL_MECHANISM',
])

export interface ConnectionsOptions {
  readonly profiles: ProfileStore
  readonly secrets: SecretStore
  readonly runtime: KafkaClientOptions['runtime'] & { readonly clock: Clock }
  readonly logger: Logger
  readonly listLocalClusters: () => readonly LocalConnection[]
  /** Returns the masking rules for the user or for an assistant, or undefined while masking is off. */
  readonly masking: (isAssistant: boolean) => MaskingRules | undefined
  readonly assistantsMayChange?: (id: ConnectionId) => boolean
  readonly recordActivity: RecordActivity
  /** Without it, an entry is written only after its change. */
  readonly recordAhead?: RecordAhead
  /** Called with the states of each remote connection, before its first request. */
  readonly watchBrokers?: (states: BrokerStates) => void
  /** A command has none, because it ends after one read. */
  readonly keptBatches?: KeptBatches | undefined
}

export interface OpenClient {
  readonly client: ClusterView
  readonly bootstrapServers: string
  readonly access: ClientAccess | null
  /** The schema registry endpoint. It is cached, because building it reads key store files. */
  registry?: HttpEndpoint
  connect?: readonly HttpEndpoint[]
  /** The brokers that the last successful health check found. */
  brokers: readonly BrokerAddress[]
  lastUsedAtMs: number
  /** A resting client keeps what it knows, and opens its sockets again when it is used. */
  isResting: boolean
  /** The health check in progress. */
  pendingHealthCheck: Promise<void> | null
  /**
   * True after the cluster has rejected the credentials. No further request is sent until the user retries the
   * connection, because more failed logins could lock the account.
   */
  areCredentialsRejected: boolean
}

export function isLoginRejected(error: unknown): boolean {
  return error instanceof KafkaError && AUTHENTICATION_ERRORS.has(error.errorName)
}

export function listBrokerAddresses({ brokers }: Cluster): BrokerAddress[] {
  return brokers.map(({ brokerId, host, port }) => ({ brokerId, address: `${host}:${port}` }))
}

export function createConnectedState(
  id: ConnectionId,
  cluster: Omit<Cluster, 'brokers'> & { readonly brokers: readonly { readonly isFenced: boolean }[] },
  local: LocalConnection | undefined,
): ConnectionState {
  return {
    ...createIdleState(id),
    state: 'connected',
    clusterId: cluster.clusterId,
    brokerCount: cluster.brokers.length,
    upBrokerCount: cluster.brokers.filter(({ isFenced }) => !isFenced).length,
    // A local cluster serves the APIs of its release, but its `metadata.version` can be older.
    kafkaVersion: local?.host.kafkaVersion ?? deriveKafkaVersion(cluster.features),
  }
}

const COLOR_COUNT = 9

export function toLocalProfile({
  id,
  name,
  slot,
  projectFolder,
  isActive,
  host,
}: LocalConnection): ConnectionProfile {
  return {
    id,
    name,
    kind: 'local',
    bootstrapServers: host.bootstrapServers,
    color: slot % COLOR_COUNT,
    environment: 'development',
    guard: 'open',
    schemaRegistry: host.registryEndpoint?.url ?? null,
    securityFolder: host.securityFolder,
    isActive,
    ...(projectFolder !== undefined && { projectFolder }),
    security: NO_CONNECTION_SECURITY,
    savedSecrets: [],
  }
}

export function splitBootstrapServers({
  bootstrapServers,
}: Pick<ConnectionProfile, 'bootstrapServers'>): string[] {
  return bootstrapServers.split(',').map((server) => server.trim())
}

export function createIdleState(id: ConnectionId): ConnectionState {
  return {
    id,
    state: 'idle',
    clusterId: null,
    brokerCount: 0,
    upBrokerCount: 0,
    kafkaVersion: null,
    error: null,
    failingSinceMs: null,
    nextCheckMs: null,
  }
}

export function haveCommonAddress(addresses: string, otherAddresses: string): boolean {
  const otherSet = new Set(otherAddresses.split(','))
  return addresses.split(',').some((address) => address !== '' && otherSet.has(address))
}
