/**
 * The membership in a classic group of any protocol type. Joins the group, sends heartbeats, and leaves the group. Its
 * owner calls `join` whenever `needsRejoin` is true. This class does not know what the group assigns.
 *
 * Heartbeat, JoinGroup and SyncGroup use a dedicated connection. Heartbeats pause
 * while the member joins. Source: KIP-62, KIP-345, KIP-394.
 */
import { assert, type CancelTimer, delay, describeError } from '../../base/index.ts'
import { heartbeat } from '../../protocol/generated/heartbeat.ts'
import { joinGroup } from '../../protocol/generated/join-group.ts'
import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import type { CommittingMember } from '../consumer/commit-offsets.ts'
import { COORDINATOR_ERRORS, isKafkaError, throwIfError } from '../failures.ts'
import { backoffMs } from '../retry.ts'
import type { GroupGeneration, GroupMemberOptions, GroupProtocol } from './group-types.ts'

/** The settings of a group member. */
export interface MembershipOptions extends GroupMemberOptions {
  readonly groupId: string
  /** Called when the member needs to rejoin the group. */
  readonly onChange: () => void
  /** Checked before each heartbeat. If it returns true, the member gives up its assignment. */
  readonly isStalled?: () => boolean
}

const DEFAULT_SESSION_TIMEOUT_MS = 45_000
const DEFAULT_REBALANCE_TIMEOUT_MS = 60_000
const DEFAULT_HEARTBEAT_INTERVAL_MS = 3_000
const NO_GENERATION = -1
const LEAVE_TIMEOUT_MS = 5_000
/** First LeaveGroup version with a list of members. */
const FIRST_VERSION_WITH_MEMBER_LIST = 3

/** The membership of one member. */
export class GroupMembership {
  readonly #core: ClientCore
  readonly #options: Required<Omit<MembershipOptions, 'groupInstanceId'>> & {
    readonly groupInstanceId: string | null
  }
  readonly #connectionName: string
  readonly #stopController = new AbortController()
  #memberId = ''
  #generationId = NO_GENERATION
  #currentMember: CommittingMember | null = null
  #lastMember: CommittingMember | null = null
  #needsRejoin = true
  #isJoining = false
  #isLost = false
  #fatalError: KafkaError | null = null
  #cancelHeartbeat: CancelTimer = () => {}

  constructor(core: ClientCore, options: MembershipOptions) {
    this.#core = core
    this.#options = {
      ...options,
      groupInstanceId: options.groupInstanceId ?? null,
      sessionTimeoutMs: options.sessionTimeoutMs ?? DEFAULT_SESSION_TIMEOUT_MS,
      rebalanceTimeoutMs: options.rebalanceTimeoutMs ?? DEFAULT_REBALANCE_TIMEOUT_MS,
      heartbeatIntervalMs: options.heartbeatIntervalMs ?? DEFAULT_HEARTBEAT_INTERVAL_MS,
      isStalled: options.isStalled ?? (() => false),
    }
    this.#connectionName = core.newConnectionName('group')
  }

  /** The member id and the current generation, or null while the member joins and after a loss. */
  get member(): CommittingMember | null {
    return this.#currentMember
  }

  /** Like `member`, but keeps its last value. The coordinator rejects it if it is outdated. */
  get lastMember(): CommittingMember | null {
    return this.#lastMember
  }

  /** The last generation that the member has joined, even if SyncGroup then failed. -1 after a loss. */
  get generationId(): number {
    return this.#generationId
  }

  get isJoining(): boolean {
    return this.#isJoining
  }

  get needsRejoin(): boolean {
    return this.#needsRejoin && !this.#isJoining
  }

  /** True if other members may have this member's assignment. It stays true until `acknowledgeLoss`. */
  get isLost(): boolean {
    return this.#isLost
  }

  /** Confirms that the owner has given up its assignment, so that the member can join again. */
  acknowledgeLoss(): void {
    this.#isLost = false
  }

  /** Makes the member rejoin the group. */
  requestRejoin(): void {
    this.#needsRejoin = true
    this.#options.onChange()
  }

  /**
   * Handles an OffsetCommit error. Requests a rejoin if the group is rebalancing or no longer recognizes this member.
   * Ignores the error if the member has started another join since it sent the commit.
   */
  handleCommitError(error: KafkaError, member: CommittingMember | null): void {
    if (member !== this.#currentMember) return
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
   * Joins the group and returns this member's assignment. Retries without a time limit. Returns null if the membership
   * was lost, because the owner must handle that first. Rejects after a non-retriable error, or when `stop` is called.
   */
  async join(protocol: GroupProtocol): Promise<GroupGeneration | null> {
    assert(!this.#isLost, 'a loss is acknowledged before the next join')
    this.#cancelHeartbeat()
    this.#isJoining = true
    this.#needsRejoin = false
    this.#currentMember = null
    try {
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await this.#joinOnce(protocol)
        } catch (error) {
          this.#stopController.signal.throwIfAborted()
          const isLost =
            isKafkaError(error, MEMBERSHIP_LOST_ERRORS) && error.errorName !== 'FENCED_INSTANCE_ID'
          if (isLost) this.#onMembershipLost(error)
          await this.#prepareJoinRetry(error, attempt)
          if (isLost) return null
        }
      }
    } catch (error) {
      // No heartbeats follow a failed join, so the coordinator gives the assignment to other members.
      this.#onMembershipLost(null)
      throw error
    } finally {
      this.#isJoining = false
    }
  }

  /** Leaves the group. Sends a LeaveGroup request if the member is not static. */
  async leave(): Promise<void> {
    this.stop()
    this.#currentMember = null
    await this.#sendLeave('the member was closed')
  }

  async #sendLeave(reason: string): Promise<void> {
    const memberId = this.#memberId
    const { groupId, groupInstanceId } = this.#options
    if (memberId === '' || groupInstanceId !== null) return
    this.#memberId = ''
    const scope = this.#core.scope({}, LEAVE_TIMEOUT_MS)
    try {
      await this.#core.coordinators.withCoordinator(groupId, scope, async (broker) => {
        const response = await this.#core.request(
          leaveGroup,
          (version) =>
            version >= FIRST_VERSION_WITH_MEMBER_LIST
              ? { groupId, members: [{ memberId, reason }] }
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
    this.#stopController.abort(new KafkaError('NETWORK_EXCEPTION', 'The member has left its group'))
    this.#core.pool.closeByName(this.#connectionName)
  }

  async #joinOnce(protocol: GroupProtocol): Promise<GroupGeneration> {
    const { groupId, groupInstanceId, sessionTimeoutMs, rebalanceTimeoutMs } = this.#options
    const scope = this.#core.scope(
      { signal: this.#stopController.signal },
      rebalanceTimeoutMs + 2 * this.#core.requestTimeoutMs,
    )
    const broker = (await this.#core.coordinators.find([groupId], scope)).get(groupId)
    if (typeof broker !== 'number') throw broker ?? new KafkaError('COORDINATOR_NOT_AVAILABLE')
    const protocols = await scope.race(Promise.resolve(protocol.protocols()), 'Preparing to join the group')
    const requestOptions = { broker, scope, connectionName: this.#connectionName, waitMs: rebalanceTimeoutMs }
    const { protocolType } = protocol
    const joined = await this.#core.request(
      joinGroup,
      () => ({
        groupId,
        sessionTimeoutMs,
        rebalanceTimeoutMs,
        memberId: this.#memberId,
        groupInstanceId,
        protocolType,
        protocols,
      }),
      requestOptions,
    )
    if (joined.memberId !== '') this.#memberId = joined.memberId
    throwIfError(joined.errorCode)
    this.#generationId = joined.generationId
    const member = { memberId: this.#memberId, generationId: joined.generationId, groupInstanceId }
    const isLeader = joined.leader === member.memberId
    const protocolName = joined.protocolName ?? ''
    const assignmentByMemberId =
      isLeader && !joined.skipAssignment
        ? await scope.race(Promise.resolve(protocol.assign(joined.members, protocolName)), 'The assignment')
        : []
    const assignments = [...assignmentByMemberId].map(([memberId, assignment]) => ({ memberId, assignment }))
    const synced = await this.#core.request(
      syncGroup,
      () => ({ groupId, ...member, protocolType: joined.protocolType, protocolName, assignments }),
      requestOptions,
    )
    throwIfError(synced.errorCode)
    this.#currentMember = member
    this.#lastMember = member
    this.#core.logger.info('joined the group', {
      groupId,
      memberId: member.memberId,
      generationId: member.generationId,
      isLeader,
    })
    this.#scheduleHeartbeat(this.#options.heartbeatIntervalMs)
    return { member, isLeader, protocolName, assignment: synced.assignment }
  }

  /** Prepares the next attempt to join after a temporary error. Rethrows permanent errors. */
  async #prepareJoinRetry(error: unknown, attempt: number): Promise<void> {
    if (!(error instanceof KafkaError)) throw error
    if (error.errorName === 'MEMBER_ID_REQUIRED') return
    if (!error.isRetriable && !REJOIN_ERRORS.has(error.errorName)) throw error
    this.#core.logger.debug('rejoining the group', { groupId: this.#options.groupId, reason: error.message })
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
    if (this.#options.isStalled()) {
      this.#core.logger.warn('leaving the group, because the application has stopped polling', { groupId })
      this.#onMembershipLost(null)
      await this.#sendLeave('the poll interval was exceeded')
      return
    }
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

  /** `error` is the coordinator's rejection, or null if the member itself gives up. */
  #onMembershipLost(error: KafkaError | null): void {
    this.#cancelHeartbeat()
    this.#currentMember = null
    this.#generationId = NO_GENERATION
    this.#isLost = true
    if (error?.errorName === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
    if (error?.errorName === 'FENCED_INSTANCE_ID') this.#fatalError = error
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
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
])
