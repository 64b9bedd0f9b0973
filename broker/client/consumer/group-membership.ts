/**
 * The membership of a consumer in a classic group. Joins the group, assigns partitions if the member is the leader,
 * sends heartbeats, and leaves the group. The member rejoins during a rebalance, and when the coordinator rejects its
 * member id or generation. This class does not handle records or positions.
 *
 * Heartbeat, JoinGroup and SyncGroup use a dedicated connection. Heartbeats pause
 * while the member joins. Source: KIP-62, KIP-345, KIP-394.
 */
import { type CancelTimer, delay } from '../../base/clock.ts'
import { describeError } from '../../base/logger.ts'
import { encodeConsumerSubscription } from '../../wire/consumer-protocol.ts'
import { heartbeat } from '../../wire/generated/heartbeat.ts'
import { type JoinGroupResponse, joinGroup } from '../../wire/generated/join-group.ts'
import { leaveGroup } from '../../wire/generated/leave-group.ts'
import { errorNameOf, KafkaError } from '../../wire/kafka-error.ts'
import type { Assignment } from '../assignors/assignor.ts'
import type { AssignorName } from '../assignors/index.ts'
import type { ClientCore } from '../client-core.ts'
import { COORDINATOR_ERRORS, isKafkaError, throwIfError } from '../failures.ts'
import { backoffMs } from '../retry.ts'
import type { CommittingMember } from './commit-offsets.ts'
import { syncMember } from './group-sync.ts'

/** The settings of a group member. */
export interface MembershipOptions {
  readonly groupId: string
  readonly groupInstanceId: string | null
  readonly sessionTimeoutMs: number
  readonly rebalanceTimeoutMs: number
  readonly heartbeatIntervalMs: number
  readonly assignors: readonly AssignorName[]
  /** Called when the member needs to rejoin the group. */
  readonly onChange: () => void
}

const PROTOCOL_TYPE = 'consumer'
/**
 * Version of ConsumerProtocolSubscription. Every client can read version 0. Later versions add the owned partitions,
 * which this client does not need: it uses the eager protocol, so it owns no partitions when it joins.
 */
const SUBSCRIPTION_VERSION = 0
const LEAVE_TIMEOUT_MS = 5_000
/** First LeaveGroup version with a list of members. */
const FIRST_VERSION_WITH_MEMBER_LIST = 3

/** The membership of one consumer. */
export class GroupMembership {
  readonly #core: ClientCore
  readonly #options: MembershipOptions
  readonly #connectionName: string
  readonly #stopController = new AbortController()
  #topics: readonly string[] = []
  #memberId = ''
  #currentMember: CommittingMember | null = null
  #needsRejoin = true
  #isJoining = false
  #fatalError: KafkaError | null = null
  #cancelHeartbeat: CancelTimer = () => {}
  /**
   * The partition counts that this member used when it computed the assignment as group leader. Null if this member is
   * not the leader.
   */
  #partitionCountsAtAssignment: ReadonlyMap<string, number> | null = null

  constructor(core: ClientCore, options: MembershipOptions) {
    this.#core = core
    this.#options = options
    this.#connectionName = core.newConnectionName('group')
  }

  /** The member id and the current generation, or null if the consumer is not a member of the group. */
  get member(): CommittingMember | null {
    return this.#currentMember
  }

  get needsRejoin(): boolean {
    return this.#needsRejoin && !this.#isJoining
  }

  /** Changes the subscribed topics. The change takes effect at the next join. */
  setTopics(topics: readonly string[]): void {
    this.#topics = [...topics]
    this.#needsRejoin = true
  }

  /** Makes the member rejoin the group at the next `poll`. */
  requestRejoin(): void {
    this.#needsRejoin = true
    this.#options.onChange()
  }

  /**
   * Handles an OffsetCommit error. Requests a rejoin if the group is rebalancing or no longer recognizes this member.
   */
  handleCommitError(error: KafkaError): void {
    if (error.errorName === 'REBALANCE_IN_PROGRESS') this.requestRejoin()
    else if (isKafkaError(error, MEMBERSHIP_LOST_ERRORS)) this.#onMembershipLost(error)
  }

  /** Returns and clears the fatal membership error (FENCED_INSTANCE_ID), if there is one. */
  takeFatalError(): KafkaError | null {
    const failure = this.#fatalError
    this.#fatalError = null
    return failure
  }

  /**
   * Joins the group and returns this member's assignment. Retries without a time limit. Rejects after a non-retriable
   * error, or when `stop` is called.
   */
  async join(): Promise<Assignment> {
    this.#cancelHeartbeat()
    this.#isJoining = true
    this.#needsRejoin = false
    this.#currentMember = null
    try {
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await this.#joinOnce()
        } catch (error) {
          this.#stopController.signal.throwIfAborted()
          await this.#prepareJoinRetry(error, attempt)
        }
      }
    } catch (error) {
      this.#needsRejoin = true
      throw error
    } finally {
      this.#isJoining = false
    }
  }

  /**
   * Requests a rejoin if a topic's partition count has changed since the last assignment. Only the group leader runs
   * this check.
   */
  async checkPartitionCounts(): Promise<void> {
    const partitionCounts = this.#partitionCountsAtAssignment
    if (partitionCounts === null || this.#currentMember === null) return
    const scope = this.#core.scope({ signal: this.#stopController.signal }, this.#core.requestTimeoutMs)
    const { topics } = await this.#core.metadata({ topics: [...partitionCounts.keys()] }, scope)
    const hasChanged = [...partitionCounts].some(([name, count]) => {
      const topic = topics.get(name)
      return topic !== undefined && topic.error === null && topic.partitions.length !== count
    })
    if (hasChanged && partitionCounts === this.#partitionCountsAtAssignment) this.requestRejoin()
  }

  /** Leaves the group. Sends a LeaveGroup request if the member is not static. */
  async leave(): Promise<void> {
    this.stop()
    const memberId = this.#memberId
    this.#currentMember = null
    if (memberId === '' || this.#options.groupInstanceId !== null) return
    const { groupId } = this.#options
    const scope = this.#core.scope({}, LEAVE_TIMEOUT_MS)
    try {
      await this.#core.coordinators.withCoordinator(groupId, scope, async (broker) => {
        const response = await this.#core.request(
          leaveGroup,
          (version) =>
            version >= FIRST_VERSION_WITH_MEMBER_LIST
              ? { groupId, members: [{ memberId, reason: 'the consumer was closed' }] }
              : { groupId, memberId },
          { broker, scope },
        )
        throwIfError(response.errorCode)
      })
    } catch (error) {
      // The failure is harmless: the coordinator removes the member after the session timeout.
      this.#core.logger.debug('could not leave the group', { groupId, reason: describeError(error) })
    }
  }

  /** Stops the heartbeats, aborts a pending join and closes the dedicated connection. Does not send LeaveGroup. */
  stop(): void {
    this.#cancelHeartbeat()
    this.#stopController.abort(new KafkaError('NETWORK_EXCEPTION', 'The consumer was closed'))
    this.#core.pool.closeByName(this.#connectionName)
  }

  async #joinOnce(): Promise<Assignment> {
    const { groupId, groupInstanceId, sessionTimeoutMs, rebalanceTimeoutMs, assignors } = this.#options
    const subscriptionBytes = encodeConsumerSubscription({ topics: this.#topics }, SUBSCRIPTION_VERSION)
    const scope = this.#core.scope(
      { signal: this.#stopController.signal },
      rebalanceTimeoutMs + 2 * this.#core.requestTimeoutMs,
    )
    const broker = (await this.#core.coordinators.find([groupId], scope)).get(groupId)
    if (typeof broker !== 'number') throw broker ?? new KafkaError('COORDINATOR_NOT_AVAILABLE')
    const response = await this.#core.request(
      joinGroup,
      () => ({
        groupId,
        sessionTimeoutMs,
        rebalanceTimeoutMs,
        memberId: this.#memberId,
        groupInstanceId,
        protocolType: PROTOCOL_TYPE,
        protocols: assignors.map((name) => ({ name, metadata: subscriptionBytes })),
      }),
      { broker, scope, connectionName: this.#connectionName, waitMs: rebalanceTimeoutMs },
    )
    if (response.memberId !== '') this.#memberId = response.memberId
    throwIfError(response.errorCode)
    const member = { memberId: this.#memberId, generationId: response.generationId, groupInstanceId }
    const { assignment, partitionCounts } = await syncMember(this.#core, {
      groupId,
      member,
      joinResponse: response,
      broker,
      connectionName: this.#connectionName,
      waitMs: rebalanceTimeoutMs,
      scope,
    })
    this.#onJoinComplete(response, member, partitionCounts)
    return assignment
  }

  #onJoinComplete(
    response: JoinGroupResponse,
    member: CommittingMember,
    partitionCounts: ReadonlyMap<string, number> | null,
  ): void {
    this.#currentMember = member
    this.#partitionCountsAtAssignment = partitionCounts
    this.#core.logger.info('joined the group', {
      groupId: this.#options.groupId,
      memberId: member.memberId,
      generationId: member.generationId,
      isLeader: response.leader === member.memberId,
    })
    this.#scheduleHeartbeat(this.#options.heartbeatIntervalMs)
  }

  /** Prepares the next attempt to join after a temporary error. Rethrows permanent errors. */
  async #prepareJoinRetry(error: unknown, attempt: number): Promise<void> {
    if (!(error instanceof KafkaError)) throw error
    if (error.errorName === 'MEMBER_ID_REQUIRED') return
    if (error.errorName === 'UNKNOWN_MEMBER_ID' || error.errorName === 'ILLEGAL_GENERATION') {
      this.#memberId = ''
    } else if (error.isRetriable || REJOIN_ERRORS.has(error.errorName)) {
      this.#core.logger.debug('rejoining the group', {
        groupId: this.#options.groupId,
        reason: error.message,
      })
    } else throw error
    if (isKafkaError(error, COORDINATOR_ERRORS)) this.#core.coordinators.invalidate(this.#options.groupId)
    const { clock, random } = this.#core.runtime
    await delay(clock, backoffMs(attempt, random), this.#stopController.signal)
  }

  #scheduleHeartbeat(delayMs: number): void {
    this.#cancelHeartbeat()
    if (this.#stopController.signal.aborted) return
    this.#cancelHeartbeat = this.#core.runtime.clock.after(delayMs, () => void this.#sendHeartbeat())
  }

  async #sendHeartbeat(): Promise<void> {
    const member = this.#currentMember
    if (member === null) return
    const { groupId, sessionTimeoutMs, heartbeatIntervalMs } = this.#options
    let nextDelayMs = heartbeatIntervalMs
    try {
      const timeoutMs = Math.min(this.#core.requestTimeoutMs, sessionTimeoutMs)
      const scope = this.#core.scope({ signal: this.#stopController.signal }, timeoutMs)
      const broker = (await this.#core.coordinators.find([groupId], scope)).get(groupId)
      if (typeof broker !== 'number') throw broker ?? new KafkaError('COORDINATOR_NOT_AVAILABLE')
      const response = await this.#core.request(heartbeat, () => ({ groupId, ...member }), {
        broker,
        scope,
        connectionName: this.#connectionName,
      })
      if (this.#currentMember !== member) return
      if (errorNameOf(response.errorCode) === 'REBALANCE_IN_PROGRESS') this.requestRejoin()
      else throwIfError(response.errorCode)
    } catch (error) {
      if (this.#stopController.signal.aborted || this.#currentMember !== member) return
      if (isKafkaError(error, COORDINATOR_ERRORS)) this.#core.coordinators.invalidate(groupId)
      if (isKafkaError(error, MEMBERSHIP_LOST_ERRORS)) {
        this.#onMembershipLost(error)
        return
      }
      this.#core.logger.warn('heartbeat failed', { groupId, reason: describeError(error) })
      nextDelayMs = Math.min(heartbeatIntervalMs, backoffMs(2, this.#core.runtime.random))
    }
    if (this.#currentMember === member && !this.#isJoining) this.#scheduleHeartbeat(nextDelayMs)
  }

  /** Called when the coordinator rejects the member id, the instance id or the generation. */
  #onMembershipLost(error: KafkaError): void {
    this.#cancelHeartbeat()
    this.#currentMember = null
    this.#partitionCountsAtAssignment = null
    if (error.errorName === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
    if (error.errorName === 'FENCED_INSTANCE_ID') this.#fatalError = error
    this.requestRejoin()
  }
}

const MEMBERSHIP_LOST_ERRORS: ReadonlySet<KafkaError['errorName']> = new Set<KafkaError['errorName']>([
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'FENCED_INSTANCE_ID',
])

/** These errors are not retriable, but the member can recover from them by rejoining. */
const REJOIN_ERRORS: ReadonlySet<KafkaError['errorName']> = new Set<KafkaError['errorName']>([
  'REBALANCE_IN_PROGRESS',
  'BROKER_NOT_AVAILABLE',
])
