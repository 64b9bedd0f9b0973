/**
 * Implements Kafka's pull-based Raft without I/O. Each method handles an event (a request, a response or a
 * timer) and returns effects: actions that the caller must run in order. The caller also provides the clock and the
 * end of the log.
 *
 * Invariants: a voter votes once per epoch, and the `persist` effect comes before any effect that reveals the vote to
 * other nodes. The high watermark never decreases. A leader advances the high watermark only after a majority has
 * replicated a record of the current epoch. Epochs only increase.
 *
 * All transitions of role, epoch and vote are in one class, because they must stay consistent. Source: KIP-595, KIP-996
 * (pre-vote).
 */
import { assert, type Random } from '../../base/index.ts'

/** The role of a voter. A `prospective` voter has sent pre-vote requests. */
export type RaftRole = 'unattached' | 'follower' | 'prospective' | 'candidate' | 'leader'

/** The persistent state of a voter. */
export interface ElectionState {
  readonly epoch: number
  /** The voter that this node has voted for in the epoch, or null. */
  readonly votedFor: number | null
  /** The leader of the epoch, or null while it is unknown. */
  readonly leaderId: number | null
}

/** The end of a log. */
export interface LogEnd {
  /** Offset of the next record. */
  readonly endOffset: number
  /** Epoch of the last record; 0 for an empty log. */
  readonly lastEpoch: number
}

/** A vote or pre-vote request of a candidate. */
export interface VoteRequest {
  readonly epoch: number
  readonly candidateId: number
  readonly logEnd: LogEnd
  readonly isPreVote: boolean
}

/** The response to a vote request: whether the vote is granted, and the voter's current epoch and leader. */
export interface VoteResponse {
  readonly epoch: number
  readonly leaderId: number | null
  readonly isGranted: boolean
}

/** The actions that the caller must run in order after an event. */
export type RaftEffect =
  /** Write the election state to disk before running the effects that follow. */
  | { readonly type: 'persist'; readonly vote: ElectionState }
  | { readonly type: 'requestVote'; readonly voterId: number; readonly request: VoteRequest }
  /** Send BeginQuorumEpoch to a voter that has not fetched recently. */
  | { readonly type: 'beginQuorumEpoch'; readonly voterId: number; readonly epoch: number }
  /**
   * This node has become the leader. Append a record immediately, so that the records of earlier epochs can be
   * committed.
   */
  | { readonly type: 'startEpoch'; readonly epoch: number }
  /** This node is no longer the leader. */
  | { readonly type: 'stepDown'; readonly epoch: number }
  | { readonly type: 'committed'; readonly highWatermark: number }

/** The options of `Raft`: the voters, the timeouts and the persisted election state. */
export interface RaftOptions {
  readonly nodeId: number
  readonly voters: readonly number[]
  readonly random: Random
  /** controller.quorum.election.timeout.ms */
  readonly electionTimeoutMs: number
  /** controller.quorum.fetch.timeout.ms */
  readonly fetchTimeoutMs: number
  /** Returns the end of this node's log. */
  readonly logEnd: () => LogEnd
  /**
   * Returns the offset up to which this node's log is synced to disk. The leader counts itself towards the majority
   * only for records below this offset.
   */
  readonly syncedEndOffset: () => number
  readonly vote: ElectionState
  /** Initial high watermark: the end offset of the snapshot that this node starts with. */
  readonly highWatermark: number
  readonly nowMs: number
}

/** The progress of a replica. Only the leader tracks this state. */
export interface ReplicaProgress {
  endOffset: number
  /** Time of the last fetch in this epoch; -Infinity if there was no fetch. */
  lastFetchMs: number
  lastCaughtUpMs: number
}

/** The leader removes observers that have not fetched for this long, as in Kafka. */
const OBSERVER_SESSION_TIMEOUT_MS = 300_000

/** Maximum number of known observers. If this limit is exceeded, the leader evicts the least recently seen observer. */
const MAX_OBSERVERS = 1_000

/** Interval between BeginQuorumEpoch requests to a voter that does not fetch. */
const BEGIN_QUORUM_EPOCH_INTERVAL_MS = 500

/** The Raft state of one voter. */
export class Raft {
  readonly #options: RaftOptions
  #role: RaftRole = 'unattached'
  #electionState: ElectionState
  /** Time of the next election attempt. */
  #electionDeadlineMs: number
  #grantedVotes = new Set<number>()
  #voterProgress = new Map<number, ReplicaProgress>()
  #observers = new Map<number, ReplicaProgress>()
  #lastBeginQuorumEpochMs = Number.NEGATIVE_INFINITY
  #becameLeaderAtMs = 0
  #epochStartOffset = 0
  #highWatermark = 0

  constructor(options: RaftOptions) {
    assert(options.voters.includes(options.nodeId), 'the list of voters must contain this node')
    this.#options = options
    const { vote, nodeId } = options
    this.#electionState = vote.leaderId === nodeId ? { ...vote, leaderId: null } : vote
    this.#electionDeadlineMs = options.nowMs + this.#nextElectionTimeoutMs()
    if (this.#electionState.leaderId !== null) {
      this.#role = 'follower'
      this.#electionDeadlineMs = options.nowMs + options.fetchTimeoutMs
    }
    // A sole voter elects itself at the first tick.
    if (options.voters.length === 1) this.#electionDeadlineMs = options.nowMs
    this.#highWatermark = options.highWatermark
  }

  get role(): RaftRole {
    return this.#role
  }

  get epoch(): number {
    return this.#electionState.epoch
  }

  /** The current leader, or null if it is unknown or has not responded recently. */
  get leaderId(): number | null {
    return this.#role === 'follower' || this.#role === 'leader' ? this.#electionState.leaderId : null
  }

  get highWatermark(): number {
    return this.#highWatermark
  }

  /** The time at which `tick` must be called. */
  get nextDeadlineMs(): number {
    return this.#role === 'leader'
      ? this.#lastBeginQuorumEpochMs + BEGIN_QUORUM_EPOCH_INTERVAL_MS
      : this.#electionDeadlineMs
  }

  /** The progress of a voter, if this node is the leader. */
  progressOf(voterId: number): Readonly<ReplicaProgress> | undefined {
    return this.#voterProgress.get(voterId)
  }

  /** Removes expired observers and returns the progress of the remaining observers. */
  observers(nowMs: number): ReadonlyMap<number, Readonly<ReplicaProgress>> {
    for (const [observerId, { lastFetchMs }] of this.#observers) {
      if (nowMs - lastFetchMs >= OBSERVER_SESSION_TIMEOUT_MS) this.#observers.delete(observerId)
    }
    return this.#observers
  }

  /** Handles timeouts. Call this at `nextDeadlineMs`. */
  tick(nowMs: number): RaftEffect[] {
    if (this.#role === 'leader') return this.#tickLeader(nowMs)
    if (nowMs < this.#electionDeadlineMs) return []
    return this.#startPreVote(nowMs)
  }

  /** Handles a vote request. */
  onVoteRequest(
    request: VoteRequest,
    nowMs: number,
  ): { readonly response: VoteResponse; readonly effects: RaftEffect[] } {
    const effects: RaftEffect[] = []
    if (!request.isPreVote && request.epoch > this.#electionState.epoch) {
      effects.push(...this.#enterEpoch(request.epoch, null, nowMs))
    }
    const isGranted = this.#canGrantVote(request)
    if (isGranted && !request.isPreVote) {
      this.#electionState = { ...this.#electionState, votedFor: request.candidateId }
      this.#electionDeadlineMs = nowMs + this.#nextElectionTimeoutMs()
      effects.push({ type: 'persist', vote: this.#electionState })
    }
    return { response: { epoch: this.#electionState.epoch, leaderId: this.leaderId, isGranted }, effects }
  }

  /** Handles the response to a vote request. */
  onVoteResponse(voterId: number, request: VoteRequest, response: VoteResponse, nowMs: number): RaftEffect[] {
    const effects = this.#applyLeaderHint(response, nowMs)
    const isWaitingForVotes = request.isPreVote ? this.#role === 'prospective' : this.#role === 'candidate'
    if (!isWaitingForVotes || request.epoch !== this.#electionState.epoch || !response.isGranted)
      return effects
    this.#grantedVotes.add(voterId)
    if (!this.#hasMajority) return effects
    return [...effects, ...(request.isPreVote ? this.#becomeCandidate(nowMs) : this.#becomeLeader(nowMs))]
  }

  /** Handles a leader and an epoch that another node has reported, for example in an error response. */
  onLeaderHint(
    leaderHint: { readonly epoch: number; readonly leaderId: number | null },
    nowMs: number,
  ): RaftEffect[] {
    return this.#applyLeaderHint(leaderHint, nowMs)
  }

  /** Handles BeginQuorumEpoch. Accepts the sender as the leader unless its epoch is outdated. */
  onBeginQuorumEpoch(
    leader: { readonly epoch: number; readonly leaderId: number },
    nowMs: number,
  ): { readonly isAccepted: boolean; readonly effects: RaftEffect[] } {
    const isLeaderAliveAgain = this.#role === 'prospective' && leader.epoch === this.#electionState.epoch
    const effects = isLeaderAliveAgain
      ? this.#becomeFollower(leader.leaderId, nowMs)
      : this.#applyLeaderHint(leader, nowMs)
    const isAccepted = this.#electionState.epoch === leader.epoch && this.leaderId === leader.leaderId
    return { isAccepted, effects }
  }

  /**
   * Handles the leader's response to a fetch. Resets the fetch timer and advances the high watermark.
   */
  onFetchResponse(
    response: { readonly epoch: number; readonly highWatermark: number },
    nowMs: number,
  ): RaftEffect[] {
    if (response.epoch !== this.#electionState.epoch || this.#role !== 'follower') return []
    this.#electionDeadlineMs = nowMs + this.#options.fetchTimeoutMs
    return this.#commit(Math.min(response.highWatermark, this.#options.logEnd().endOffset))
  }

  /**
   * Handles a fetch from a replica. The replica has all records below `fetchOffset`. Only voters count towards the
   * majority.
   */
  onFetch(replicaId: number, fetchOffset: number, nowMs: number): RaftEffect[] {
    if (this.#role !== 'leader' || replicaId < 0) return []
    const voterProgress = this.#voterProgress.get(replicaId)
    const progress = voterProgress ?? this.#observers.get(replicaId) ?? newProgress()
    progress.endOffset = fetchOffset
    progress.lastFetchMs = nowMs
    if (fetchOffset >= this.#options.logEnd().endOffset) progress.lastCaughtUpMs = nowMs
    if (voterProgress !== undefined) return this.#advanceHighWatermark()
    // Re-insert the observer, so that the map remains sorted by the time of the last fetch.
    this.#observers.delete(replicaId)
    this.#observers.set(replicaId, progress)
    const [oldestObserverId] = this.#observers.keys()
    if (this.#observers.size > MAX_OBSERVERS && oldestObserverId !== undefined) {
      this.#observers.delete(oldestObserverId)
    }
    return []
  }

  /** Handles a FetchSnapshot request from a voter. Like a fetch, it shows that the voter is alive. */
  onSnapshotFetch(voterId: number, nowMs: number): void {
    const progress = this.#voterProgress.get(voterId)
    if (this.#role === 'leader' && progress !== undefined) progress.lastFetchMs = nowMs
  }

  /**
   * Advances the high watermark to `endOffset`, the end of a loaded snapshot. Call this after resetting the log to
   * start at that offset.
   */
  onSnapshotLoaded(endOffset: number, nowMs: number): RaftEffect[] {
    assert(this.#role !== 'leader', 'a leader must not load a snapshot')
    assert(
      endOffset <= this.#options.logEnd().endOffset,
      'the log end offset must not be below the snapshot end offset',
    )
    this.#electionDeadlineMs = nowMs + this.#options.fetchTimeoutMs
    return this.#commit(endOffset)
  }

  /** Advances the high watermark if possible. Call this after the leader has appended records to the log. */
  onAppended(): RaftEffect[] {
    return this.#role === 'leader' ? this.#advanceHighWatermark() : []
  }

  /** Resigns as the leader, for example before shutdown. */
  resign(nowMs: number): RaftEffect[] {
    if (this.#role !== 'leader') return []
    this.#role = 'unattached'
    this.#electionState = { ...this.#electionState, leaderId: null }
    this.#electionDeadlineMs = nowMs + this.#nextElectionTimeoutMs()
    return [
      { type: 'stepDown', epoch: this.#electionState.epoch },
      { type: 'persist', vote: this.#electionState },
    ]
  }

  /** Handles EndQuorumEpoch. An election can start immediately, without waiting for the fetch timeout. */
  onEndQuorumEpoch(epoch: number, nowMs: number): RaftEffect[] {
    if (epoch !== this.#electionState.epoch || this.#role !== 'follower') return []
    this.#electionState = { ...this.#electionState, leaderId: null }
    this.#role = 'unattached'
    this.#electionDeadlineMs =
      nowMs + this.#options.random.below(Math.max(1, this.#options.electionTimeoutMs / 10))
    return [{ type: 'persist', vote: this.#electionState }]
  }

  get #otherVoterIds(): readonly number[] {
    return this.#options.voters.filter((voterId) => voterId !== this.#options.nodeId)
  }

  get #hasMajority(): boolean {
    return this.#grantedVotes.size * 2 > this.#options.voters.length
  }

  #nextElectionTimeoutMs(): number {
    const { electionTimeoutMs, random } = this.#options
    return electionTimeoutMs + random.below(Math.max(1, electionTimeoutMs))
  }

  /**
   * Decides whether to grant a vote. Rejects a candidate whose epoch or log is behind. Rejects a pre-vote while the
   * leader is alive. Rejects a vote if the epoch already has a leader, or if this node has voted for another candidate.
   */
  #canGrantVote(request: VoteRequest): boolean {
    if (request.epoch < this.#electionState.epoch) return false
    const ownLogEnd = this.#options.logEnd()
    const isUpToDate =
      request.logEnd.lastEpoch > ownLogEnd.lastEpoch ||
      (request.logEnd.lastEpoch === ownLogEnd.lastEpoch && request.logEnd.endOffset >= ownLogEnd.endOffset)
    if (!isUpToDate) return false
    if (request.isPreVote) {
      // No election is necessary while the leader responds.
      return this.leaderId === null
    }
    if (this.#electionState.leaderId !== null) return false
    return this.#electionState.votedFor === null || this.#electionState.votedFor === request.candidateId
  }

  #startPreVote(nowMs: number): RaftEffect[] {
    this.#role = 'prospective'
    this.#grantedVotes = new Set([this.#options.nodeId])
    this.#electionDeadlineMs = nowMs + this.#nextElectionTimeoutMs()
    if (this.#hasMajority) return this.#becomeCandidate(nowMs)
    return this.#requestVotes(true)
  }

  #becomeCandidate(nowMs: number): RaftEffect[] {
    this.#role = 'candidate'
    this.#electionState = {
      epoch: this.#electionState.epoch + 1,
      votedFor: this.#options.nodeId,
      leaderId: null,
    }
    this.#grantedVotes = new Set([this.#options.nodeId])
    this.#electionDeadlineMs = nowMs + this.#nextElectionTimeoutMs()
    const persistEffect: RaftEffect = { type: 'persist', vote: this.#electionState }
    if (this.#hasMajority) return [persistEffect, ...this.#becomeLeader(nowMs)]
    return [persistEffect, ...this.#requestVotes(false)]
  }

  #requestVotes(isPreVote: boolean): RaftEffect[] {
    const request: VoteRequest = {
      epoch: this.#electionState.epoch,
      candidateId: this.#options.nodeId,
      logEnd: this.#options.logEnd(),
      isPreVote,
    }
    return this.#otherVoterIds.map((voterId) => ({ type: 'requestVote', voterId, request }))
  }

  #becomeLeader(nowMs: number): RaftEffect[] {
    assert(this.#electionState.votedFor === this.#options.nodeId, 'the leader must have voted for itself')
    this.#role = 'leader'
    this.#electionState = { ...this.#electionState, leaderId: this.#options.nodeId }
    this.#epochStartOffset = this.#options.logEnd().endOffset
    this.#becameLeaderAtMs = nowMs
    this.#lastBeginQuorumEpochMs = nowMs
    this.#voterProgress = new Map(this.#otherVoterIds.map((voterId) => [voterId, newProgress()]))
    this.#observers.clear()
    return [
      { type: 'persist', vote: this.#electionState },
      { type: 'startEpoch', epoch: this.#electionState.epoch },
      ...this.#otherVoterIds.map(
        (voterId): RaftEffect => ({ type: 'beginQuorumEpoch', voterId, epoch: this.#electionState.epoch }),
      ),
    ]
  }

  /**
   * Implements the Check Quorum rule: the leader resigns if it no longer receives fetches from a majority, because the
   * other voters might have elected another leader.
   */
  #tickLeader(nowMs: number): RaftEffect[] {
    const hasFetchedRecently = ({ lastFetchMs }: ReplicaProgress) =>
      nowMs - Math.max(lastFetchMs, this.#becameLeaderAtMs) < this.#options.fetchTimeoutMs * 1.5
    const activeVoterCount = [...this.#voterProgress.values()].filter(hasFetchedRecently).length + 1
    if (activeVoterCount * 2 <= this.#options.voters.length) return this.resign(nowMs)
    if (nowMs < this.#lastBeginQuorumEpochMs + BEGIN_QUORUM_EPOCH_INTERVAL_MS) return []
    this.#lastBeginQuorumEpochMs = nowMs
    return [...this.#voterProgress]
      .filter(([, { lastFetchMs }]) => nowMs - lastFetchMs >= this.#options.fetchTimeoutMs)
      .map(([voterId]) => ({ type: 'beginQuorumEpoch', voterId, epoch: this.#electionState.epoch }))
  }

  #applyLeaderHint(
    leaderHint: { readonly epoch: number; readonly leaderId: number | null },
    nowMs: number,
  ): RaftEffect[] {
    if (leaderHint.epoch > this.#electionState.epoch)
      return this.#enterEpoch(leaderHint.epoch, leaderHint.leaderId, nowMs)
    if (leaderHint.epoch < this.#electionState.epoch || leaderHint.leaderId === null) return []
    // Ignore a hint that names this node as the leader: the sender might not know yet that this node has resigned or
    // restarted.
    if (leaderHint.leaderId === this.#options.nodeId || this.#role === 'follower') return []
    // A prospective voter has had no response from the leader within the fetch timeout. A hint from another node does
    // not prove that the leader is alive.
    if (this.#role === 'prospective' && leaderHint.leaderId === this.#electionState.leaderId) return []
    assert(
      this.#electionState.leaderId === null || this.#electionState.leaderId === leaderHint.leaderId,
      'an epoch must not have two leaders',
      { epoch: leaderHint.epoch },
    )
    return this.#becomeFollower(leaderHint.leaderId, nowMs)
  }

  #enterEpoch(epoch: number, leaderId: number | null, nowMs: number): RaftEffect[] {
    assert(epoch > this.#electionState.epoch, 'the epoch must increase')
    const effects: RaftEffect[] =
      this.#role === 'leader' ? [{ type: 'stepDown', epoch: this.#electionState.epoch }] : []
    this.#electionState = { epoch, votedFor: null, leaderId: null }
    if (leaderId !== null && leaderId !== this.#options.nodeId) {
      return [...effects, ...this.#becomeFollower(leaderId, nowMs)]
    }
    this.#role = 'unattached'
    this.#electionDeadlineMs = nowMs + this.#nextElectionTimeoutMs()
    return [...effects, { type: 'persist', vote: this.#electionState }]
  }

  #becomeFollower(leaderId: number, nowMs: number): RaftEffect[] {
    this.#role = 'follower'
    this.#electionState = { ...this.#electionState, leaderId }
    this.#electionDeadlineMs = nowMs + this.#options.fetchTimeoutMs
    return [{ type: 'persist', vote: this.#electionState }]
  }

  /**
   * Advances the high watermark to the offset that a majority has replicated, but only if the majority has replicated a
   * record of the current epoch.
   */
  #advanceHighWatermark(): RaftEffect[] {
    const endOffsets = [...this.#voterProgress.values()].map(({ endOffset }) => endOffset)
    endOffsets.push(this.#options.syncedEndOffset())
    endOffsets.sort((a, b) => b - a)
    const majorityOffset = endOffsets[Math.floor(endOffsets.length / 2)]
    assert(majorityOffset !== undefined, 'a quorum must have at least one voter')
    return majorityOffset > this.#epochStartOffset ? this.#commit(majorityOffset) : []
  }

  #commit(offset: number): RaftEffect[] {
    if (offset <= this.#highWatermark) return []
    this.#highWatermark = offset
    return [{ type: 'committed', highWatermark: offset }]
  }
}

function newProgress(): ReplicaProgress {
  return { endOffset: 0, lastFetchMs: Number.NEGATIVE_INFINITY, lastCaughtUpMs: Number.NEGATIVE_INFINITY }
}
