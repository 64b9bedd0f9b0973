/**
 * Implements Kafka's pull-based Raft without I/O. Each method handles an event (a request, a response or a
 * timer) and returns effects: actions that the caller must run in order. The caller also provides the clock and the
 * end of the log.
 *
 * Invariants: a voter votes once per epoch, and `persist` comes before any effect that reveals the vote. The
 * high watermark never decreases. A leader increases it only when a majority has a record of the current
 * epoch. Epochs only increase.
 *
 * This file is long, because role, epoch and vote must change in one place. Source: KIP-595, KIP-996
 * (pre-vote).
 */
import { assert } from '../base/assert.ts'
import type { Random } from '../base/random.ts'

/** The role of a voter. A `prospective` voter has sent pre-vote requests. */
export type RaftRole = 'unattached' | 'follower' | 'prospective' | 'candidate' | 'leader'

/** The persistent state of a voter. */
export interface RaftVote {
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
  readonly log: LogEnd
  readonly isPreVote: boolean
}

/** The response to a vote request: the vote, and the epoch and leader that the voter knows. */
export interface VoteResponse {
  readonly epoch: number
  readonly leaderId: number | null
  readonly isGranted: boolean
}

/** The actions that the caller must run in order after an event. */
export type RaftEffect =
  /** Write the vote to disk before the next effects. */
  | { readonly type: 'persist'; readonly vote: RaftVote }
  | { readonly type: 'requestVote'; readonly voterId: number; readonly request: VoteRequest }
  /** Send BeginQuorumEpoch to a voter that has not fetched in this epoch. */
  | { readonly type: 'notifyLeader'; readonly voterId: number; readonly epoch: number }
  /**
   * This node has become the leader. Append a record immediately, so that the records of earlier epochs can be
   * committed.
   */
  | { readonly type: 'startEpoch'; readonly epoch: number }
  /** This node is no longer the leader. */
  | { readonly type: 'stepDown'; readonly epoch: number }
  | { readonly type: 'committed'; readonly highWatermark: number }

/** The voters, the timeouts and the persisted state. */
export interface RaftOptions {
  readonly nodeId: number
  readonly voters: readonly number[]
  readonly random: Random
  /** controller.quorum.election.timeout.ms */
  readonly electionTimeoutMs: number
  /** controller.quorum.fetch.timeout.ms */
  readonly fetchTimeoutMs: number
  /** Returns the end of this node's log. */
  readonly log: () => LogEnd
  /**
   * Returns the offset up to which this node's log is synced to disk. The leader's own copy of a record counts towards
   * the majority only below this offset.
   */
  readonly syncedEnd: () => number
  readonly vote: RaftVote
  /** Initial high watermark: the end of the snapshot that this node starts with. */
  readonly highWatermark: number
  readonly nowMs: number
}

/** The progress of a replica. Only the leader has this state. */
export interface ReplicaProgress {
  endOffset: number
  /** Time of the last fetch in this epoch; -Infinity if there was no fetch. */
  fetchedMs: number
  lastCaughtUpMs: number
}

/** The leader removes observers that have not fetched for this time, as in Kafka. */
const OBSERVER_SESSION_MS = 300_000

/** Maximum number of known observers. Above it, the leader evicts the least recently seen observer. */
const MAX_OBSERVERS = 1_000

/** Interval between BeginQuorumEpoch requests to a voter that does not fetch. */
const ANNOUNCE_INTERVAL_MS = 500

/** The Raft state of one voter. */
export class Raft {
  readonly #options: RaftOptions
  #role: RaftRole = 'unattached'
  #vote: RaftVote
  /** Time of the next election attempt. */
  #deadlineMs: number
  #grantedVotes = new Set<number>()
  #progress = new Map<number, ReplicaProgress>()
  #observers = new Map<number, ReplicaProgress>()
  #lastAnnouncedMs = Number.NEGATIVE_INFINITY
  #leadingSinceMs = 0
  #epochStartOffset = 0
  #highWatermark = 0

  constructor(options: RaftOptions) {
    assert(options.voters.includes(options.nodeId), 'the list of voters contains this node')
    this.#options = options
    const { vote, nodeId } = options
    this.#vote = vote.leaderId === nodeId ? { ...vote, leaderId: null } : vote
    this.#deadlineMs = options.nowMs + this.#nextElectionTimeoutMs()
    if (this.#vote.leaderId !== null) {
      this.#role = 'follower'
      this.#deadlineMs = options.nowMs + options.fetchTimeoutMs
    }
    // A sole voter elects itself at the first tick.
    if (options.voters.length === 1) this.#deadlineMs = options.nowMs
    this.#highWatermark = options.highWatermark
  }

  get role(): RaftRole {
    return this.#role
  }

  get epoch(): number {
    return this.#vote.epoch
  }

  /** The current leader, or null if the leader has not responded recently. */
  get leaderId(): number | null {
    return this.#role === 'follower' || this.#role === 'leader' ? this.#vote.leaderId : null
  }

  get highWatermark(): number {
    return this.#highWatermark
  }

  /** The time at which `tick` must be called. */
  get nextDeadlineMs(): number {
    return this.#role === 'leader' ? this.#lastAnnouncedMs + ANNOUNCE_INTERVAL_MS : this.#deadlineMs
  }

  /** The progress of a voter, if this node is the leader. */
  progressOf(voterId: number): Readonly<ReplicaProgress> | undefined {
    return this.#progress.get(voterId)
  }

  /** The progress of the observers. */
  observers(nowMs: number): ReadonlyMap<number, Readonly<ReplicaProgress>> {
    for (const [observerId, { fetchedMs }] of this.#observers) {
      if (nowMs - fetchedMs >= OBSERVER_SESSION_MS) this.#observers.delete(observerId)
    }
    return this.#observers
  }

  /** Handles timeouts. Call this at `nextDeadlineMs`. */
  tick(nowMs: number): RaftEffect[] {
    if (this.#role === 'leader') return this.#tickLeader(nowMs)
    if (nowMs < this.#deadlineMs) return []
    return this.#startPreVote(nowMs)
  }

  /** Handles a vote request. */
  onVoteRequest(
    request: VoteRequest,
    nowMs: number,
  ): { readonly response: VoteResponse; readonly effects: RaftEffect[] } {
    const effects: RaftEffect[] = []
    if (!request.isPreVote && request.epoch > this.#vote.epoch) {
      effects.push(...this.#enterEpoch(request.epoch, null, nowMs))
    }
    const isGranted = this.#canGrant(request)
    if (isGranted && !request.isPreVote) {
      this.#vote = { ...this.#vote, votedFor: request.candidateId }
      this.#deadlineMs = nowMs + this.#nextElectionTimeoutMs()
      effects.push({ type: 'persist', vote: this.#vote })
    }
    return { response: { epoch: this.#vote.epoch, leaderId: this.leaderId, isGranted }, effects }
  }

  /** Handles the response to a vote request. */
  onVoteResponse(voterId: number, request: VoteRequest, response: VoteResponse, nowMs: number): RaftEffect[] {
    const effects = this.#applyEpoch(response, nowMs)
    const isWaitingForVotes = request.isPreVote ? this.#role === 'prospective' : this.#role === 'candidate'
    if (!isWaitingForVotes || request.epoch !== this.#vote.epoch || !response.isGranted) return effects
    this.#grantedVotes.add(voterId)
    if (!this.#hasMajority) return effects
    return [...effects, ...(request.isPreVote ? this.#becomeCandidate(nowMs) : this.#becomeLeader(nowMs))]
  }

  /** Handles a leader and an epoch that another node has reported, for example in an error response. */
  onLeaderHint(
    report: { readonly epoch: number; readonly leaderId: number | null },
    nowMs: number,
  ): RaftEffect[] {
    return this.#applyEpoch(report, nowMs)
  }

  /** Handles BeginQuorumEpoch. Rejects it if the sender is not the current leader. */
  onBeginQuorumEpoch(
    leader: { readonly epoch: number; readonly leaderId: number },
    nowMs: number,
  ): { readonly isAccepted: boolean; readonly effects: RaftEffect[] } {
    const isReturning = this.#role === 'prospective' && leader.epoch === this.#vote.epoch
    const effects = isReturning ? this.#follow(leader.leaderId, nowMs) : this.#applyEpoch(leader, nowMs)
    const isAccepted = this.#vote.epoch === leader.epoch && this.leaderId === leader.leaderId
    return { isAccepted, effects }
  }

  /**
   * Handles the leader's response to a fetch. Restarts the fetch timeout and increases the high watermark.
   */
  onFetchResponse(
    response: { readonly epoch: number; readonly highWatermark: number },
    nowMs: number,
  ): RaftEffect[] {
    if (response.epoch !== this.#vote.epoch || this.#role !== 'follower') return []
    this.#deadlineMs = nowMs + this.#options.fetchTimeoutMs
    return this.#commit(Math.min(response.highWatermark, this.#options.log().endOffset))
  }

  /**
   * Handles a fetch of a replica. The replica has all records below `fetchOffset`. Only voters count towards the
   * majority.
   */
  onFetch(replicaId: number, fetchOffset: number, nowMs: number): RaftEffect[] {
    if (this.#role !== 'leader' || replicaId < 0) return []
    const voter = this.#progress.get(replicaId)
    const progress = voter ?? this.#observers.get(replicaId) ?? newProgress()
    progress.endOffset = fetchOffset
    progress.fetchedMs = nowMs
    if (fetchOffset >= this.#options.log().endOffset) progress.lastCaughtUpMs = nowMs
    if (voter !== undefined) return this.#advanceHighWatermark()
    // Re-insert the observer, so that the map remains sorted by the time of the last fetch.
    this.#observers.delete(replicaId)
    this.#observers.set(replicaId, progress)
    const [oldestObserver] = this.#observers.keys()
    if (this.#observers.size > MAX_OBSERVERS && oldestObserver !== undefined) {
      this.#observers.delete(oldestObserver)
    }
    return []
  }

  /** Handles a snapshot request of a voter. Like a fetch, it shows that the voter is alive. */
  onSnapshotFetch(voterId: number, nowMs: number): void {
    const progress = this.#progress.get(voterId)
    if (this.#role === 'leader' && progress !== undefined) progress.fetchedMs = nowMs
  }

  /**
   * Handles a loaded snapshot. The log now starts at the end of the snapshot. All records below `endOffset`
   * are committed.
   */
  onSnapshotLoaded(endOffset: number, nowMs: number): RaftEffect[] {
    assert(this.#role !== 'leader', 'a leader loads no snapshot')
    assert(endOffset <= this.#options.log().endOffset, 'the log starts at the end of the snapshot')
    this.#deadlineMs = nowMs + this.#options.fetchTimeoutMs
    return this.#commit(endOffset)
  }

  /** Call this after the leader has appended records to the log. */
  onAppended(): RaftEffect[] {
    return this.#role === 'leader' ? this.#advanceHighWatermark() : []
  }

  /** Resigns as the leader, for example before shutdown. */
  resign(nowMs: number): RaftEffect[] {
    if (this.#role !== 'leader') return []
    this.#role = 'unattached'
    this.#vote = { ...this.#vote, leaderId: null }
    this.#deadlineMs = nowMs + this.#nextElectionTimeoutMs()
    return [
      { type: 'stepDown', epoch: this.#vote.epoch },
      { type: 'persist', vote: this.#vote },
    ]
  }

  /** Handles EndQuorumEpoch. An election can start immediately, without waiting for the fetch timeout. */
  onEndQuorumEpoch(epoch: number, nowMs: number): RaftEffect[] {
    if (epoch !== this.#vote.epoch || this.#role !== 'follower') return []
    this.#vote = { ...this.#vote, leaderId: null }
    this.#role = 'unattached'
    this.#deadlineMs = nowMs + this.#options.random.below(Math.max(1, this.#options.electionTimeoutMs / 10))
    return [{ type: 'persist', vote: this.#vote }]
  }

  get #otherVoters(): readonly number[] {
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
   * Rejects candidates whose log is behind this node's log. Rejects all candidates while the leader is
   * alive.
   */
  #canGrant(request: VoteRequest): boolean {
    if (request.epoch < this.#vote.epoch) return false
    const ownLog = this.#options.log()
    const isUpToDate =
      request.log.lastEpoch > ownLog.lastEpoch ||
      (request.log.lastEpoch === ownLog.lastEpoch && request.log.endOffset >= ownLog.endOffset)
    if (!isUpToDate) return false
    if (request.isPreVote) {
      // No election is necessary while the leader responds.
      return this.leaderId === null
    }
    if (this.#vote.leaderId !== null) return false
    return this.#vote.votedFor === null || this.#vote.votedFor === request.candidateId
  }

  #startPreVote(nowMs: number): RaftEffect[] {
    this.#role = 'prospective'
    this.#grantedVotes = new Set([this.#options.nodeId])
    this.#deadlineMs = nowMs + this.#nextElectionTimeoutMs()
    if (this.#hasMajority) return this.#becomeCandidate(nowMs)
    return this.#requestVotes(true)
  }

  #becomeCandidate(nowMs: number): RaftEffect[] {
    this.#role = 'candidate'
    this.#vote = { epoch: this.#vote.epoch + 1, votedFor: this.#options.nodeId, leaderId: null }
    this.#grantedVotes = new Set([this.#options.nodeId])
    this.#deadlineMs = nowMs + this.#nextElectionTimeoutMs()
    const persist: RaftEffect = { type: 'persist', vote: this.#vote }
    if (this.#hasMajority) return [persist, ...this.#becomeLeader(nowMs)]
    return [persist, ...this.#requestVotes(false)]
  }

  #requestVotes(isPreVote: boolean): RaftEffect[] {
    const request: VoteRequest = {
      epoch: this.#vote.epoch,
      candidateId: this.#options.nodeId,
      log: this.#options.log(),
      isPreVote,
    }
    return this.#otherVoters.map((voterId) => ({ type: 'requestVote', voterId, request }))
  }

  #becomeLeader(nowMs: number): RaftEffect[] {
    assert(this.#vote.votedFor === this.#options.nodeId, 'the leader has voted for itself')
    this.#role = 'leader'
    this.#vote = { ...this.#vote, leaderId: this.#options.nodeId }
    this.#epochStartOffset = this.#options.log().endOffset
    this.#leadingSinceMs = nowMs
    this.#lastAnnouncedMs = nowMs
    this.#progress = new Map(this.#otherVoters.map((voterId) => [voterId, newProgress()]))
    this.#observers.clear()
    return [
      { type: 'persist', vote: this.#vote },
      { type: 'startEpoch', epoch: this.#vote.epoch },
      ...this.#otherVoters.map(
        (voterId): RaftEffect => ({ type: 'notifyLeader', voterId, epoch: this.#vote.epoch }),
      ),
    ]
  }

  /**
   * Check quorum: the leader resigns if a majority has stopped fetching from it, because they might have elected
   * another leader.
   */
  #tickLeader(nowMs: number): RaftEffect[] {
    const hasFetchedRecently = ({ fetchedMs }: ReplicaProgress) =>
      nowMs - Math.max(fetchedMs, this.#leadingSinceMs) < this.#options.fetchTimeoutMs * 1.5
    const activeVoterCount = [...this.#progress.values()].filter(hasFetchedRecently).length + 1
    if (activeVoterCount * 2 <= this.#options.voters.length) return this.resign(nowMs)
    if (nowMs < this.#lastAnnouncedMs + ANNOUNCE_INTERVAL_MS) return []
    this.#lastAnnouncedMs = nowMs
    return [...this.#progress]
      .filter(([, { fetchedMs }]) => nowMs - fetchedMs >= this.#options.fetchTimeoutMs)
      .map(([voterId]) => ({ type: 'notifyLeader', voterId, epoch: this.#vote.epoch }))
  }

  #applyEpoch(
    report: { readonly epoch: number; readonly leaderId: number | null },
    nowMs: number,
  ): RaftEffect[] {
    if (report.epoch > this.#vote.epoch) return this.#enterEpoch(report.epoch, report.leaderId, nowMs)
    if (report.epoch < this.#vote.epoch || report.leaderId === null) return []
    // The other node may not know yet that this node has resigned or restarted.
    if (report.leaderId === this.#options.nodeId || this.#role === 'follower') return []
    // This voter has received no response from the leader within the fetch timeout. A second-hand report from another
    // node does not prove that the leader is alive.
    if (this.#role === 'prospective' && report.leaderId === this.#vote.leaderId) return []
    assert(
      this.#vote.leaderId === null || this.#vote.leaderId === report.leaderId,
      'an epoch has one leader',
      { epoch: report.epoch },
    )
    return this.#follow(report.leaderId, nowMs)
  }

  #enterEpoch(epoch: number, leaderId: number | null, nowMs: number): RaftEffect[] {
    assert(epoch > this.#vote.epoch, 'epochs increase')
    const effects: RaftEffect[] =
      this.#role === 'leader' ? [{ type: 'stepDown', epoch: this.#vote.epoch }] : []
    this.#vote = { epoch, votedFor: null, leaderId: null }
    if (leaderId !== null && leaderId !== this.#options.nodeId) {
      return [...effects, ...this.#follow(leaderId, nowMs)]
    }
    this.#role = 'unattached'
    this.#deadlineMs = nowMs + this.#nextElectionTimeoutMs()
    return [...effects, { type: 'persist', vote: this.#vote }]
  }

  #follow(leaderId: number, nowMs: number): RaftEffect[] {
    this.#role = 'follower'
    this.#vote = { ...this.#vote, leaderId }
    this.#deadlineMs = nowMs + this.#options.fetchTimeoutMs
    return [{ type: 'persist', vote: this.#vote }]
  }

  /** Commits up to the offset that a majority has replicated, once that includes a record of this epoch. */
  #advanceHighWatermark(): RaftEffect[] {
    const ends = [...this.#progress.values()].map(({ endOffset }) => endOffset)
    ends.push(this.#options.syncedEnd())
    ends.sort((a, b) => b - a)
    const majorityOffset = ends[Math.floor(ends.length / 2)]
    assert(majorityOffset !== undefined, 'a quorum has a voter')
    return majorityOffset > this.#epochStartOffset ? this.#commit(majorityOffset) : []
  }

  #commit(offset: number): RaftEffect[] {
    if (offset <= this.#highWatermark) return []
    this.#highWatermark = offset
    return [{ type: 'committed', highWatermark: offset }]
  }
}

function newProgress(): ReplicaProgress {
  return { endOffset: 0, fetchedMs: Number.NEGATIVE_INFINITY, lastCaughtUpMs: Number.NEGATIVE_INFINITY }
}
