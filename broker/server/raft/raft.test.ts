import { describe, expect, it } from 'vitest'
import { assert } from '../../base/assert.ts'
import { SeededRandom } from '../../base/random.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import { checkFetchPosition, type EpochEnd, type LogState, truncationOffset } from './fetch-position.ts'
import { type ElectionState, Raft, type RaftEffect } from './raft.ts'

const ELECTION_TIMEOUT_MS = 100
const FETCH_TIMEOUT_MS = 200
const STEP_MS = 10

interface LogEntry {
  readonly epoch: number
  readonly value: number
}

/** Number of snapshots that a voter keeps. Its log starts at the end of the oldest snapshot. */
const RETAINED_SNAPSHOT_COUNT = 2

/**
 * One voter with a Raft state machine, an in-memory log and a persisted election state. Entries below `logStartOffset`
 * count as deleted and are served only as a snapshot. They stay in the array, so that tests can compare whole logs.
 */
class Voter {
  log: LogEntry[] = []
  logStartOffset = 0
  snapshots: EpochEnd[] = []
  persistedElectionState: ElectionState = { epoch: 0, votedFor: null, leaderId: null }
  raft: Raft
  committedOffset = 0
  isUp = true
  readonly nodeId: number
  readonly #voterIds: readonly number[]
  readonly #random: SeededRandom

  constructor(nodeId: number, voters: readonly number[], random: SeededRandom) {
    this.nodeId = nodeId
    this.#voterIds = voters
    this.#random = random
    this.raft = this.#createRaft(0)
  }

  get logEnd() {
    return { endOffset: this.log.length, lastEpoch: this.log.at(-1)?.epoch ?? 0 }
  }

  /** Returns the log in the form that `fetch-position.ts` requires. */
  get logState(): LogState {
    return {
      startOffset: this.logStartOffset,
      endOffset: this.log.length,
      endOfEpoch: (epoch) => this.endOfEpoch(epoch),
      earliestSnapshot: this.snapshots[0] ?? null,
      latestSnapshot: this.snapshots.at(-1) ?? null,
    }
  }

  endOfEpoch(epoch: number): EpochEnd {
    const epochStarts: { epoch: number; offset: number }[] = []
    for (let offset = this.logStartOffset; offset < this.log.length; offset += 1) {
      const entry = this.log[offset]
      if (entry !== undefined && entry.epoch !== epochStarts.at(-1)?.epoch)
        epochStarts.push({ epoch: entry.epoch, offset })
    }
    const latestSnapshot = this.snapshots.at(-1)
    if (epochStarts.length === 0 && latestSnapshot !== undefined)
      epochStarts.push({ epoch: latestSnapshot.epoch, offset: this.logStartOffset })
    if (epochStarts.at(-1)?.epoch === epoch) return { epoch, endOffset: this.log.length }
    const nextEpochIndex = epochStarts.findIndex((entry) => entry.epoch > epoch)
    const nextEpochStart = epochStarts[nextEpochIndex]
    if (nextEpochStart === undefined) return { epoch: -1, endOffset: -1 }
    return { epoch: epochStarts[nextEpochIndex - 1]?.epoch ?? epoch, endOffset: nextEpochStart.offset }
  }

  /** Writes a snapshot and advances the log start offset to the end of the previous snapshot. */
  takeSnapshot(): void {
    const endOffset = this.committedOffset
    const epoch = this.log[endOffset - 1]?.epoch
    if (epoch === undefined || endOffset <= (this.snapshots.at(-1)?.endOffset ?? 0)) return
    this.snapshots = [...this.snapshots, { endOffset, epoch }].slice(-RETAINED_SNAPSHOT_COUNT)
    if (this.snapshots.length === RETAINED_SNAPSHOT_COUNT)
      this.logStartOffset = this.snapshots[0]?.endOffset ?? 0
  }

  /** Loads a snapshot from another voter. */
  loadSnapshot(source: Voter, snapshotId: EpochEnd): void {
    this.log = source.log.slice(0, snapshotId.endOffset)
    this.logStartOffset = snapshotId.endOffset
    this.snapshots = [snapshotId]
  }

  restart(nowMs: number): void {
    this.isUp = true
    this.committedOffset = this.snapshots.at(-1)?.endOffset ?? 0
    this.raft = this.#createRaft(nowMs)
  }

  #createRaft(nowMs: number): Raft {
    return new Raft({
      nodeId: this.nodeId,
      voters: this.#voterIds,
      random: this.#random,
      electionTimeoutMs: ELECTION_TIMEOUT_MS,
      fetchTimeoutMs: FETCH_TIMEOUT_MS,
      logEnd: () => this.logEnd,
      syncedEndOffset: () => this.logEnd.endOffset,
      vote: this.persistedElectionState,
      highWatermark: this.snapshots.at(-1)?.endOffset ?? 0,
      nowMs,
    })
  }
}

/**
 * Simulates voters, a clock and a network that can lose messages or be partitioned. The simulation is deterministic: it
 * is single-threaded and uses seeded random numbers.
 */
class Quorum {
  nowMs = 0
  readonly voters: Map<number, Voter>
  readonly leaderIdByEpoch = new Map<number, number>()
  readonly #random: SeededRandom
  readonly #disconnectedPairs = new Set<string>()
  lossPercent = 0
  /** Number of snapshots that voters loaded from leaders. */
  loadedSnapshotCount = 0
  committedLog: LogEntry[] = []

  constructor(voterCount: number, seed: number) {
    this.#random = new SeededRandom(seed)
    const ids = Array.from({ length: voterCount }, (_, index) => index + 1)
    this.voters = new Map(ids.map((id) => [id, new Voter(id, ids, this.#random)]))
  }

  get random() {
    return this.#random
  }

  voter(id: number): Voter {
    const voter = this.voters.get(id)
    assert(voter !== undefined, 'the voter exists')
    return voter
  }

  disconnect(a: number, b: number): void {
    this.#disconnectedPairs.add(`${a}-${b}`).add(`${b}-${a}`)
  }

  heal(): void {
    this.#disconnectedPairs.clear()
  }

  get leader(): Voter | undefined {
    return [...this.voters.values()].find((voter) => voter.isUp && voter.raft.role === 'leader')
  }

  /** Returns false if either voter is down, the two voters are disconnected, or the message is randomly lost. */
  #canDeliver(sender: Voter, receiver: Voter): boolean {
    if (!sender.isUp || !receiver.isUp || this.#disconnectedPairs.has(`${sender.nodeId}-${receiver.nodeId}`))
      return false
    return this.#random.below(100) >= this.lossPercent
  }

  executeEffects(voter: Voter, effects: readonly RaftEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'persist':
          expect(effect.vote.epoch).toBeGreaterThanOrEqual(voter.persistedElectionState.epoch)
          voter.persistedElectionState = effect.vote
          break
        case 'requestVote': {
          const receiver = this.voter(effect.voterId)
          if (!this.#canDeliver(voter, receiver)) break
          const { response, effects: receiverEffects } = receiver.raft.onVoteRequest(
            effect.request,
            this.nowMs,
          )
          this.executeEffects(receiver, receiverEffects)
          if (!this.#canDeliver(receiver, voter)) break
          this.executeEffects(
            voter,
            voter.raft.onVoteResponse(receiver.nodeId, effect.request, response, this.nowMs),
          )
          break
        }
        case 'beginQuorumEpoch': {
          const receiver = this.voter(effect.voterId)
          if (!this.#canDeliver(voter, receiver)) break
          const leader = { epoch: effect.epoch, leaderId: voter.nodeId }
          this.executeEffects(receiver, receiver.raft.onBeginQuorumEpoch(leader, this.nowMs).effects)
          break
        }
        case 'startEpoch': {
          const knownLeaderId = this.leaderIdByEpoch.get(effect.epoch)
          expect(knownLeaderId ?? voter.nodeId).toBe(voter.nodeId) // one leader per epoch
          this.leaderIdByEpoch.set(effect.epoch, voter.nodeId)
          voter.log.push({ epoch: effect.epoch, value: -1 })
          this.executeEffects(voter, voter.raft.onAppended())
          break
        }
        case 'committed':
          this.#commit(voter, effect.highWatermark)
          break
        case 'stepDown':
          break
      }
    }
  }

  /** Advances the committed offset of the voter, and checks that all voters agree on the committed records. */
  #commit(voter: Voter, highWatermark: number): void {
    expect(highWatermark).toBeGreaterThanOrEqual(voter.committedOffset)
    expect(highWatermark).toBeLessThanOrEqual(voter.log.length)
    voter.committedOffset = highWatermark
    for (let offset = 0; offset < highWatermark; offset += 1) {
      const entry = voter.log[offset]
      assert(entry !== undefined, 'a committed entry exists')
      const committedEntry = this.committedLog[offset]
      if (committedEntry === undefined) this.committedLog[offset] = entry
      else expect(entry).toEqual(committedEntry)
    }
  }

  /** Runs one fetch of a follower, including the truncation of its log. */
  fetch(voter: Voter): void {
    const { leaderId, epoch } = voter.raft
    if (!voter.isUp || leaderId === null || leaderId === voter.nodeId) return
    const leader = this.voter(leaderId)
    if (!this.#canDeliver(voter, leader)) return
    if (leader.raft.role !== 'leader' || leader.raft.epoch !== epoch) {
      this.executeEffects(
        voter,
        voter.raft.onLeaderHint({ epoch: leader.raft.epoch, leaderId: leader.raft.leaderId }, this.nowMs),
      )
      return
    }
    const positionCheck = checkFetchPosition(leader.logState, {
      fetchOffset: voter.log.length,
      lastFetchedEpoch: voter.log.at(-1)?.epoch ?? -1,
    })
    expect(positionCheck.type).not.toBe('outOfRange')
    if (positionCheck.type === 'diverging') {
      voter.log.length = truncationOffset(voter.logState, positionCheck)
      expect(voter.log.length).toBeGreaterThanOrEqual(voter.committedOffset)
      this.executeEffects(voter, voter.raft.onFetchResponse({ epoch, highWatermark: 0 }, this.nowMs))
      return
    }
    if (positionCheck.type === 'snapshot') {
      leader.raft.onSnapshotFetch(voter.nodeId, this.nowMs)
      if (!this.#canDeliver(leader, voter)) return
      expect(positionCheck.endOffset).toBeGreaterThan(voter.committedOffset)
      voter.loadSnapshot(leader, positionCheck)
      this.loadedSnapshotCount += 1
      this.executeEffects(voter, voter.raft.onSnapshotLoaded(positionCheck.endOffset, this.nowMs))
      return
    }
    this.executeEffects(leader, leader.raft.onFetch(voter.nodeId, voter.log.length, this.nowMs))
    voter.log.push(...leader.log.slice(voter.log.length))
    if (!this.#canDeliver(leader, voter)) return
    const { highWatermark } = leader.raft
    this.executeEffects(voter, voter.raft.onFetchResponse({ epoch, highWatermark }, this.nowMs))
  }

  propose(value: number): boolean {
    const { leader } = this
    if (leader === undefined) return false
    leader.log.push({ epoch: leader.raft.epoch, value })
    this.executeEffects(leader, leader.raft.onAppended())
    return true
  }

  run(durationMs: number): void {
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs; this.nowMs += STEP_MS) {
      for (const voter of this.voters.values()) {
        if (!voter.isUp) continue
        this.executeEffects(voter, voter.raft.tick(this.nowMs))
        this.fetch(voter)
      }
    }
  }
}

describe('a Raft quorum', () => {
  it('elects the only voter immediately', () => {
    const quorum = new Quorum(1, 1)
    quorum.run(STEP_MS)
    expect(quorum.leader?.nodeId).toBe(1)
    expect(quorum.leader?.raft.highWatermark).toBe(1)
  })

  it('elects one of three voters as the leader and commits records', () => {
    const quorum = new Quorum(3, 1)
    quorum.run(1_000)
    expect(quorum.propose(7)).toBe(true)
    quorum.run(100)
    expect(quorum.leader?.raft.highWatermark).toBe(quorum.leader?.log.length)
    expect([...quorum.voters.values()].map(({ raft }) => raft.leaderId)).toEqual(
      Array.from({ length: 3 }, () => quorum.leader?.nodeId),
    )
  })

  it('replaces a failed leader within the fetch timeout and a few election timeouts', () => {
    const quorum = new Quorum(3, 2)
    quorum.run(1_000)
    const firstLeader = quorum.leader
    assert(firstLeader !== undefined, 'the quorum has a leader')
    firstLeader.isUp = false
    quorum.run(FETCH_TIMEOUT_MS + ELECTION_TIMEOUT_MS * 4)
    expect(quorum.leader?.nodeId).not.toBe(firstLeader.nodeId)
    expect(quorum.leader?.raft.epoch).toBeGreaterThan(firstLeader.raft.epoch)
  })

  it('keeps the leader when an isolated voter rejoins', () => {
    const quorum = new Quorum(3, 3)
    quorum.run(1_000)
    const { leader } = quorum
    assert(leader !== undefined, 'the quorum has a leader')
    const isolatedVoter = [...quorum.voters.values()].find((voter) => voter !== leader)
    assert(isolatedVoter !== undefined, 'the quorum has a follower')
    for (const nodeId of quorum.voters.keys())
      if (nodeId !== isolatedVoter.nodeId) quorum.disconnect(isolatedVoter.nodeId, nodeId)
    quorum.run(3_000)
    quorum.heal()
    quorum.run(1_000)
    expect(quorum.leader?.nodeId).toBe(leader.nodeId)
    expect(quorum.leader?.raft.epoch).toBe(isolatedVoter.raft.epoch)
  })

  it('makes a leader resign when it is isolated', () => {
    const quorum = new Quorum(3, 4)
    quorum.run(1_000)
    const firstLeader = quorum.leader
    assert(firstLeader !== undefined, 'the quorum has a leader')
    for (const nodeId of quorum.voters.keys())
      if (nodeId !== firstLeader.nodeId) quorum.disconnect(firstLeader.nodeId, nodeId)
    quorum.run(FETCH_TIMEOUT_MS * 3)
    expect(firstLeader.raft.role).not.toBe('leader')
  })

  it('does not elect a voter whose log does not contain all committed records', () => {
    const quorum = new Quorum(3, 5)
    quorum.run(1_000)
    const follower = [...quorum.voters.values()].find((voter) => voter !== quorum.leader)
    assert(follower !== undefined, 'the quorum has a follower')
    follower.isUp = false
    quorum.propose(1)
    quorum.run(100)
    const firstLeader = quorum.leader
    assert(firstLeader !== undefined, 'the quorum has a leader')
    firstLeader.isUp = false
    follower.restart(quorum.nowMs)
    quorum.run(3_000)
    expect(quorum.leader?.nodeId).not.toBe(follower.nodeId)
    expect(quorum.leader?.log.some(({ value }) => value === 1)).toBe(true)
  })

  it('sends a snapshot to a restarted voter that is behind the log start offset of the leader', () => {
    const quorum = new Quorum(3, 6)
    quorum.run(1_000)
    const follower = [...quorum.voters.values()].find((voter) => voter !== quorum.leader)
    assert(follower !== undefined, 'the quorum has a follower')
    follower.isUp = false
    for (let round = 0; round < 4; round += 1) {
      quorum.propose(round)
      quorum.run(100)
      quorum.leader?.takeSnapshot()
    }
    expect(quorum.leader?.logStartOffset).toBeGreaterThan(follower.log.length)
    follower.restart(quorum.nowMs)
    quorum.run(500)
    expect(quorum.loadedSnapshotCount).toBe(1)
    expect(follower.log).toEqual(quorum.leader?.log)
  })

  it.each(listSeeds(caseCount(60)))(
    'commits the same records on all voters when messages are lost (seed %i)',
    (seed) => {
      const quorum = new Quorum(seed % 2 === 0 ? 3 : 5, seed)
      const { random } = quorum
      for (let round = 0; round < 60; round += 1) {
        quorum.lossPercent = random.below(3) === 0 ? random.below(60) : 0
        const ids = [...quorum.voters.keys()]
        const randomVoterId = () => ids[random.below(ids.length)] ?? 1
        switch (random.below(8)) {
          case 0:
            quorum.voter(randomVoterId()).isUp = false
            break
          case 1:
            for (const voter of quorum.voters.values()) if (!voter.isUp) voter.restart(quorum.nowMs)
            break
          case 2:
            quorum.disconnect(randomVoterId(), randomVoterId())
            break
          case 3:
            quorum.heal()
            break
          case 4:
            quorum.voter(randomVoterId()).restart(quorum.nowMs)
            break
          case 5:
            for (const voter of quorum.voters.values()) if (voter.isUp) voter.takeSnapshot()
            break
          case 6:
            quorum.voter(randomVoterId()).takeSnapshot()
            break
          default:
            quorum.propose(round)
        }
        quorum.run(random.below(300))
      }
      quorum.lossPercent = 0
      quorum.heal()
      for (const voter of quorum.voters.values()) if (!voter.isUp) voter.restart(quorum.nowMs)
      quorum.run(3_000)
      expect(quorum.propose(1_000)).toBe(true)
      quorum.run(500)
      const logs = [...quorum.voters.values()].map(({ log }) => log)
      for (const log of logs) expect(log).toEqual(logs[0])
      expect(quorum.committedLog).toEqual(logs[0])
    },
  )
})
