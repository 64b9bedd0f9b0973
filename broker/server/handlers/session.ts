/**
 * The session of a client connection. Handlers use it to identify the client and to check its permissions.
 * Without an authorizer, everything is allowed.
 */

import { toPlainIpv4 } from '../../base/index.ts'
import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import {
  type AccessControl,
  CLUSTER_RESOURCE_NAME,
  type Operation,
  type PrincipalMapping,
  type Requester,
  type ResourceType,
  SaslAuthentication,
  type SaslSettings,
} from '../../security/index.ts'
import type { CommittingClient } from '../group/restore-refusal.ts'
import type { ServerConnection } from '../net/server-connection.ts'

/** An authenticated user of the cluster, for example `User:alice`. */
export interface Principal {
  readonly type: string
  readonly name: string
}

/** The principal of connections without authentication. */
export const ANONYMOUS: Principal = { type: 'User', name: 'ANONYMOUS' }

/** Name and version of the client software (KIP-511). */
export interface ClientSoftware {
  readonly name: string
  readonly version: string
}

/** How the clients of a listener authenticate, and what they are authorized to do. */
export interface SessionSecurity {
  /** Null if the listener does not use SASL. */
  readonly sasl: SaslSettings | null
  /** Null if no authorizer is configured. */
  readonly access: AccessControl | null
  /** Maps the name in a client certificate to a user name. */
  readonly mapPrincipal: PrincipalMapping
}

/** The settings of an unsecured listener: every client is ANONYMOUS and has full access. */
export const NO_SECURITY: SessionSecurity = { sasl: null, access: null, mapPrincipal: (name) => name }

/** The authorization error for each resource type. */
const AUTHORIZATION_ERRORS: Readonly<Record<ResourceType, ErrorName>> = {
  TOPIC: 'TOPIC_AUTHORIZATION_FAILED',
  GROUP: 'GROUP_AUTHORIZATION_FAILED',
  CLUSTER: 'CLUSTER_AUTHORIZATION_FAILED',
  TRANSACTIONAL_ID: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  DELEGATION_TOKEN: 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
  USER: 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
}

/** The state of one client connection. A session lives as long as its connection. */
export class Session {
  /** Name of the listener that accepted the connection, for example `PLAINTEXT`. */
  readonly listener: string
  /** The SASL state; null if the listener does not use SASL. */
  readonly authentication: SaslAuthentication | null
  /** The client sends its name and version in ApiVersions. */
  software: ClientSoftware = { name: 'unknown', version: 'unknown' }
  /** The correlation ids of the first and the latest request. -1 before the first request. */
  firstCorrelationId = -1
  lastCorrelationId = -1
  /** True after the first OffsetFetch request. */
  hasFetchedOffsets = false
  /** Receives each logged decision, also without an authorizer. `access` is for example `TOPIC READ`. */
  onAccess: ((access: string, name: string, isAllowed: boolean) => void) | null = null
  readonly #connection: ServerConnection
  readonly #access: AccessControl | null
  /** The principal of connections without SASL. */
  readonly #nonSaslPrincipal: Principal

  constructor(listener: string, connection: ServerConnection, security: SessionSecurity = NO_SECURITY) {
    this.listener = listener
    this.#connection = connection
    this.#access = security.access
    this.authentication =
      security.sasl === null ? null : new SaslAuthentication(security.sasl, connection.remoteHost)
    const name = connection.peerName === null ? null : security.mapPrincipal(connection.peerName)
    this.#nonSaslPrincipal = name === null ? ANONYMOUS : { type: 'User', name }
  }

  /** What this connection shows about a client that commits offsets. */
  describeCommitter(clientId: string): CommittingClient {
    const { software, firstCorrelationId, hasFetchedOffsets } = this
    return { clientId, softwareName: software.name, firstCorrelationId, hasFetchedOffsets }
  }

  /** The authenticated user. */
  get principal(): Principal {
    const identity = this.authentication?.identity ?? null
    return identity === null ? this.#nonSaslPrincipal : { type: 'User', name: identity.username }
  }

  /** True if the client has authenticated with a delegation token. */
  get usesDelegationToken(): boolean {
    return this.authentication?.identity?.isDelegationToken === true
  }

  /** False if the broker has no authorizer. */
  get isSuperUser(): boolean {
    return this.#access?.isSuperUser(this.#requester) ?? false
  }

  /** False if the broker has no authorizer. */
  get hasAuthorizer(): boolean {
    return this.#access !== null
  }

  /** Returns true if the client is authorized to perform the operation on the resource. */
  authorize(operation: Operation, type: ResourceType, name: string): boolean {
    return this.#access === null || this.#access.allows(this.#requester, operation, { type, name })
  }

  /**
   * Like `authorize`, but also logs the decision. Use this method for resources that the request names explicitly. Use
   * `authorize` to filter lists.
   */
  authorizeAndLog(operation: Operation, type: ResourceType, name: string): boolean {
    const isAllowed =
      this.#access === null || this.#access.authorize(this.#requester, operation, { type, name })
    this.onAccess?.(`${type} ${operation}`, name, isAllowed)
    return isAllowed
  }

  /** Like `authorizeAndLog`, but accepts a permission on either the topic or the cluster. */
  authorizeTopicOrClusterAndLog(operation: 'CREATE' | 'DELETE', topic: string): boolean {
    const isAuthorizedOnlyByCluster =
      !this.authorize(operation, 'TOPIC', topic) &&
      this.authorize(operation, 'CLUSTER', CLUSTER_RESOURCE_NAME)
    return isAuthorizedOnlyByCluster
      ? this.authorizeAndLog(operation, 'CLUSTER', CLUSTER_RESOURCE_NAME)
      : this.authorizeAndLog(operation, 'TOPIC', topic)
  }

  /** Returns true if the client is authorized to perform the operation on at least one resource of this type. */
  authorizeAny(operation: Operation, type: ResourceType): boolean {
    return this.#access === null || this.#access.allowsAny(this.#requester, operation, type)
  }

  /**
   * Throws unless the client is authorized to perform the operation on the resource.
   * @throws KafkaError, for example TOPIC_AUTHORIZATION_FAILED.
   */
  require(operation: Operation, type: ResourceType, name: string): void {
    if (!this.authorizeAndLog(operation, type, name)) throw new KafkaError(AUTHORIZATION_ERRORS[type])
  }

  /**
   * Throws unless the client is authorized to perform the operation on the cluster.
   * @throws KafkaError CLUSTER_AUTHORIZATION_FAILED.
   */
  requireCluster(operation: Operation): void {
    this.require(operation, 'CLUSTER', CLUSTER_RESOURCE_NAME)
  }

  /** IP address of the client. */
  get clientAddress(): string {
    return this.#connection.remoteHost
  }

  get clientPort(): number {
    return this.#connection.remotePort
  }

  /** The client address in the format that Kafka uses in DescribeGroups, for example `/10.0.0.1`. */
  get clientHost(): string {
    return `/${this.clientAddress}`
  }

  /** A signal that aborts when the connection closes. Handlers use it to cancel long polls. */
  get closed(): AbortSignal {
    return this.#connection.closeSignal
  }

  /**
   * Removes the stricter request size limit that applies before authentication. Call this after the client has
   * authenticated.
   */
  allowLargeRequests(): void {
    this.#connection.allowLargeRequests()
  }

  /** Stops reading requests for `durationMs`. */
  throttle(durationMs: number): void {
    this.#connection.mute(durationMs)
  }

  /** Starts no further request of this connection. */
  ignoreFurtherRequests(): void {
    this.#connection.ignoreFurtherRequests()
  }

  /** Closes the connection immediately. Pending requests get no response. */
  close(): void {
    this.#connection.destroy()
  }

  /** Sends the responses that are ready, and then closes the connection. No further requests are processed. */
  end(): void {
    this.#connection.end()
  }

  get #requester(): Requester {
    const { type, name } = this.principal
    return { principal: `${type}:${name}`, host: toPlainIpv4(this.clientAddress) }
  }
}
