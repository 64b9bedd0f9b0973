import { describe, expect, it } from 'vitest'
import { assert } from '../base/assert.ts'
import { SeededRandom } from '../base/random.ts'
import { testSeeds } from '../testing/run-counts.ts'
import { checkFetchPosition, type EpochEnd, type LogState, truncationOffset } from './fetch-position.ts'
import { Raft, type RaftEffect, type RaftVote } from './raft.ts'

const ELECTION_MS = 100
const FETCH_MS = 200
const STEP_MS = 10

interface LogEntry {
  readonly epoch: number
  readonly value: number
}

/** Number of snapshots that a voter keeps. Its log starts at the end of the oldest snapshot. */
const KEPT_SNAPSHOTS = 2

/**
 * One voter with a Raft state machine, an in-memory log and a persisted vote. Entries below `start` count as deleted
 * and are served only as a snapshot. They stay in the array, so that tests can compare whole logs.
 */
class Voter {
  log: LogEntry[] = []
  start = 0
  snapshots: EpochEnd[] = []
  persistedVote: RaftVote = { epoch: 0, votedFor: null, leaderId: null }
  raft: Raft
  committedOffset = 0
  isUp = true
  readonly nodeId: number
  readonly #voters: readonly number[]
  readonly #random: SeededRandom

  constructor(nodeId: number, voters: readonly number[], random: SeededRandom) {
    this.nodeId = nodeId
    this.#voters = voters
    this.#random = random
    this.raft = this.#createRaft(0)
  }

  get end() {
    return { endOffset: this.log.length, lastEpoch: this.log.at(-1)?.epoch ?? 0 }
  }

  /** Returns the log in the form that `fetch-position.ts` requires. */
  get logState(): LogState {
    return {
      startOffset: this.start,
      endOffset: this.log.length,
      endOf: (epoch) => this.endOf(epoch),
      earliestSnapshot: this.snapshots[0] ?? null,
      latestSnapshot: this.snapshots.at(-1) ?? null,
    }
  }

  endOf(epoch: number): EpochEnd {
    const starts: { epoch: number; offset: number }[] = []
    for (let offset = this.start; offset < this.log.length; offset += 1) {
      const entry = this.log[offset]
      if (entry !== undefined && entry.epoch !== starts.at(-1)?.epoch)
        starts.push({ epoch: entry.epoch, offset })
    }
    const latest = this.snapshots.at(-1)
    if (starts.length === 0 && latest !== undefined) starts.push({ epoch: latest.epoch, offset: this.start })
    if (starts.at(-1)?.epoch === epoch) return { epoch, endOffset: this.log.length }
    const next = starts.findIndex((entry) => entry.epoch > epoch)
    const nextStart = starts[next]
    if (nextStart === undefined) return { epoch: -1, endOffset: -1 }
    return { epoch: starts[next - 1]?.epoch ?? epoch, endOffset: nextStart.offset }
  }

  /** Writes a snapshot and truncates the log up to the end of the previous snapshot. */
  takeSnapshot(): void {
    const endOffset = this.committedOffset
    const epoch = this.log[endOffset - 1]?.epoch
    if (epoch === undefined || endOffset <= (this.snapshots.at(-1)?.endOffset ?? 0)) return
    this.snapshots = [...this.snapshots, { endOffset, epoch }].slice(-KEPT_SNAPSHOTS)
    if (this.snapshots.length === KEPT_SNAPSHOTS) this.start = this.snapshots[0]?.endOffset ?? 0
  }

  /** Loads a snapshot from another voter. */
  loadSnapshot(source: Voter, id: EpochEnd): void {
    this.log = source.log.slice(0, id.endOffset)
    this.start = id.endOffset
    this.snapshots = [id]
  }

  restart(nowMs: number): void {
    this.isUp = true
    this.committedOffset = this.snapshots.at(-1)?.endOffset ?? 0
    this.raft = this.#createRaft(nowMs)
  }

  #createRaft(nowMs: number): Raft {
    return new Raft({
      nodeId: this.nodeId,
      voters: this.#voters,
      random: this.#random,
      electionTimeoutMs: ELECTION_MS,
      fetchTimeoutMs: FETCH_MS,
      log: () => this.end,
      syncedEnd: () => this.end.endOffset,
      vote: this.persistedVote,
      highWatermark: this.snapshots.at(-1)?.endOffset ?? 0,
      nowMs,
    })
  }
}

/**
 * Simulates voters, a clock and a network that can lose messages or be partitioned. It has one thread and
 * seeded random numbers.
 */
class Quorum {
  nowMs = 0
  readonly voters: Map<number, Voter>
  readonly leaders = new Map<number, number>()
  readonly #random: SeededRandom
  readonly #disconnectedPairs = new Set<string>()
  lossPercent = 0
  /** Number of snapshots that voters loaded from leaders. */
  loadedCount = 0
  committedLog: LogEntry[] = []

  constructor(count: number, seed: number) {
    this.#random = new SeededRandom(seed)
    const ids = Array.from({ length: count }, (_, index) => index + 1)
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

  cut(a: number, b: number): void {
    this.#disconnectedPairs.add(`${a}-${b}`).add(`${b}-${a}`)
  }

  heal(): void {
    this.#disconnectedPairs.clear()
  }

  get leader(): Voter | undefined {
    return [...this.voters.values()].find((voter) => voter.isUp && voter.raft.role === 'leader')
  }

  /** Decides whether a message is delivered. */
  #canDeliver(sender: Voter, receiver: Voter): boolean {
    if (!sender.isUp || !receiver.isUp || this.#disconnectedPairs.has(`${sender.nodeId}-${receiver.nodeId}`))
      return false
    return this.#random.below(100) >= this.lossPercent
  }

  execute(voter: Voter, effects: readonly RaftEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'persist':
          expect(effect.vote.epoch).toBeGreaterThanOrEqual(voter.persistedVote.epoch)
          voter.persistedVote = effect.vote
          break
        case 'requestVote': {
          const receiver = this.voter(effect.voterId)
          if (!this.#canDeliver(voter, receiver)) break
          const { response, effects: receiverEffects } = receiver.raft.onVoteRequest(
            effect.request,
            this.nowMs,
          )
          this.execute(receiver, receiverEffects)
          if (!this.#canDeliver(receiver, voter)) break
          this.execute(
            voter,
            voter.raft.onVoteResponse(receiver.nodeId, effect.request, response, this.nowMs),
          )
          break
        }
        case 'notifyLeader': {
          const receiver = this.voter(effect.voterId)
          if (!this.#canDeliver(voter, receiver)) break
          const leader = { epoch: effect.epoch, leaderId: voter.nodeId }
          this.execute(receiver, receiver.raft.onBeginQuorumEpoch(leader, this.nowMs).effects)
          break
        }
        case 'startEpoch': {
          const knownLeader = this.leaders.get(effect.epoch)
          expect(knownLeader ?? voter.nodeId).toBe(voter.nodeId) // one leader per epoch
          this.leaders.set(effect.epoch, voter.nodeId)
          voter.log.push({ epoch: effect.epoch, value: -1 })
          this.execute(voter, voter.raft.onAppended())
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

  /** Checks that all voters agree on committed records. */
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
      this.execute(
        voter,
        voter.raft.onLeaderHint({ epoch: leader.raft.epoch, leaderId: leader.raft.leaderId }, this.nowMs),
      )
      return
    }
    const check = checkFetchPosition(leader.logState, {
      fetchOffset: voter.log.length,
      lastFetchedEpoch: voter.log.at(-1)?.epoch ?? -1,
    })
    expect(check.type).not.toBe('outOfRange')
    if (check.type === 'diverging') {
      voter.log.length = truncationOffset(voter.logState, check)
      expect(voter.log.length).toBeGreaterThanOrEqual(voter.committedOffset)
      this.execute(voter, voter.raft.onFetchResponse({ epoch, highWatermark: 0 }, this.nowMs))
      return
    }
    if (check.type === 'snapshot') {
      leader.raft.onSnapshotFetch(voter.nodeId, this.nowMs)
      if (!this.#canDeliver(leader, voter)) return
      expect(check.endOffset).toBeGreaterThan(voter.committedOffset)
      voter.loadSnapshot(leader, check)
      this.loadedCount += 1
      this.execute(voter, voter.raft.onSnapshotLoaded(check.endOffset, this.nowMs))
      return
    }
    this.execute(leader, leader.raft.onFetch(voter.nodeId, voter.log.length, this.nowMs))
    voter.log.push(...leader.log.slice(voter.log.length))
    if (!this.#canDeliver(leader, voter)) return
    const { highWatermark } = leader.raft
    this.execute(voter, voter.raft.onFetchResponse({ epoch, highWatermark }, this.nowMs))
  }

  propose(value: number): boolean {
    const { leader } = this
    if (leader === undefined) return false
    leader.log.push({ epoch: leader.raft.epoch, value })
    this.execute(leader, leader.raft.onAppended())
    return true
  }

  run(durationMs: number): void {
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs; this.nowMs += STEP_MS) {
      for (const voter of this.voters.values()) {
        if (!voter.isUp) continue
        this.execute(voter, voter.raft.tick(this.nowMs))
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

  it('elects one of three voters as the leader, which commits records', () => {
    const quorum = new Quorum(3, 1)
    quorum.run(1_000)
    expect(quorum.propose(7)).toBe(true)
    quorum.run(100)
    expect(quorum.leader?.raft.highWatermark).toBe(quorum.leader?.log.length)
    expect([...quorum.voters.values()].map(({ raft }) => raft.leaderId)).toEqual(
      Array.from({ length: 3 }, () => quorum.leader?.nodeId),
    )
  })

  it('replaces a failed leader within the election timeout', () => {
    const quorum = new Quorum(3, 2)
    quorum.run(1_000)
    const first = quorum.leader
    assert(first !== undefined, 'the quorum has a leader')
    first.isUp = false
    quorum.run(FETCH_MS + ELECTION_MS * 4)
    expect(quorum.leader?.nodeId).not.toBe(first.nodeId)
    expect(quorum.leader?.raft.epoch).toBeGreaterThan(first.raft.epoch)
  })

  it('keeps the leader when an isolated voter returns', () => {
    const quorum = new Quorum(3, 3)
    quorum.run(1_000)
    const { leader } = quorum
    assert(leader !== undefined, 'the quorum has a leader')
    const isolated = [...quorum.voters.values()].find((voter) => voter !== leader)
    assert(isolated !== undefined, 'the quorum has a follower')
    for (const nodeId of quorum.voters.keys())
      if (nodeId !== isolated.nodeId) quorum.cut(isolated.nodeId, nodeId)
    quorum.run(3_000)
    quorum.heal()
    quorum.run(1_000)
    expect(quorum.leader?.nodeId).toBe(leader.nodeId)
    expect(quorum.leader?.raft.epoch).toBe(isolated.raft.epoch)
  })

  it('makes a leader resign when it is isolated', () => {
    const quorum = new Quorum(3, 4)
    quorum.run(1_000)
    const first = quorum.leader
    assert(first !== undefined, 'the quorum has a leader')
    for (const nodeId of quorum.voters.keys()) if (nodeId !== first.nodeId) quorum.cut(first.nodeId, nodeId)
    quorum.run(FETCH_MS * 3)
    expect(first.raft.role).not.toBe('leader')
  })

  it('does not elect a voter whose log does not contain all committed records', () => {
    const quorum = new Quorum(3, 5)
    quorum.run(1_000)
    const follower = [...quorum.voters.values()].find((voter) => voter !== quorum.leader)
    assert(follower !== undefined, 'the quorum has a follower')
    follower.isUp = false
    quorum.propose(1)
    quorum.run(100)
    const first = quorum.leader
    assert(first !== undefined, 'the quorum has a leader')
    first.isUp = false
    follower.restart(quorum.nowMs)
    quorum.run(3_000)
    expect(quorum.leader?.nodeId).not.toBe(follower.nodeId)
    expect(quorum.leader?.log.some(({ value }) => value === 1)).toBe(true)
  })

  it('sends a snapshot to a returning voter that is behind the start of the log', () => {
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
    expect(quorum.leader?.start).toBeGreaterThan(follower.log.length)
    follower.restart(quorum.nowMs)
    quorum.run(500)
    expect(quorum.loadedCount).toBe(1)
    expect(follower.log).toEqual(quorum.leader?.log)
  })

  it.each(testSeeds(60))(
    'commits the same records on all voters when messages are lost (seed %i)',
    (seed) => {
      const quorum = new Quorum(seed % 2 === 0 ? 3 : 5, seed)
      const { random } = quorum
      for (let round = 0; round < 60; round += 1) {
        quorum.lossPercent = random.below(3) === 0 ? random.below(60) : 0
        const ids = [...quorum.voters.keys()]
        const any = () => ids[random.below(ids.length)] ?? 1
        switch (random.below(8)) {
          case 0:
            quorum.voter(any()).isUp = false
            break
          case 1:
            for (const voter of quorum.voters.values()) if (!voter.isUp) voter.restart(quorum.nowMs)
            break
          case 2:
            quorum.cut(any(), any())
            break
          case 3:
            quorum.heal()
            break
          case 4:
            quorum.voter(any()).restart(quorum.nowMs)
            break
          case 5:
            for (const voter of quorum.voters.values()) if (voter.isUp) voter.takeSnapshot()
            break
          case 6:
            quorum.voter(any()).takeSnapshot()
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
