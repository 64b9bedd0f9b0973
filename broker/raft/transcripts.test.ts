/**
 * Runs the transcripts in `testdata/*.txt`, which test voter 1. A line with `> ` is an event. The lines below
 * it are the expected effects. `#` starts a comment. The timeouts are fixed: 1,000 ms for elections and 2,000
 * ms for fetches.
 */
import path from 'node:path'
import { assert } from '../base/assert.ts'
import type { Random } from '../base/random.ts'
import { describeTranscripts } from '../testing/transcripts.ts'
import {
  checkFetchPosition,
  type FetchPositionCheck,
  type LogState,
  truncationOffset,
} from './fetch-position.ts'
import { type LogEnd, Raft, type RaftEffect, type VoteRequest } from './raft.ts'

const DIRECTORY = path.join(import.meta.dirname, 'testdata')
const NODE_ID = 1
const MINIMAL_RANDOM: Random = { below: () => 0, next: () => 0, bytes: (count) => new Uint8Array(count) }

/** Parses `12@3`: an offset and an epoch. */
function parseOffsetAndEpoch(text: string | undefined): LogEnd {
  const match = /^(\d+)@(-?\d+)$/.exec(text ?? '')
  assert(match !== null, 'an offset and an epoch are written 12@3', { text })
  return { endOffset: Number(match[1]), lastEpoch: Number(match[2]) }
}

function formatEffect(effect: RaftEffect): string {
  switch (effect.type) {
    case 'persist': {
      const { epoch, votedFor, leaderId } = effect.vote
      return `persist epoch ${epoch} voted ${votedFor ?? '-'} leader ${leaderId ?? '-'}`
    }
    case 'requestVote': {
      const { isPreVote, epoch, log } = effect.request
      return `request ${isPreVote ? 'pre-vote' : 'vote'} from ${effect.voterId} epoch ${epoch} log ${log.endOffset}@${log.lastEpoch}`
    }
    case 'notifyLeader':
      return `notify ${effect.voterId} epoch ${effect.epoch}`
    case 'startEpoch':
      return `start epoch ${effect.epoch}`
    case 'stepDown':
      return `step down epoch ${effect.epoch}`
    case 'committed':
      return `committed ${effect.highWatermark}`
  }
}

function showCheck(check: FetchPositionCheck): string {
  return 'epoch' in check ? `${check.type} ${check.endOffset}@${check.epoch}` : check.type
}

/** Runs the events of one transcript. */
class Transcript {
  #raft: Raft | null = null
  #log: LogEnd = { endOffset: 0, lastEpoch: 0 }
  #nowMs = 0
  #leaderLog: LogState | null = null
  readonly #requests = new Map<number, VoteRequest>()

  run(line: string): string[] {
    const words = line.split(/\s+/)
    const verb = words[0] ?? ''
    const wordAfter = (name: string) => words[words.indexOf(name) + 1]
    const numberAfter = (name: string, fallback?: number) => {
      const value = words.includes(name) ? Number(wordAfter(name)) : fallback
      assert(value !== undefined && !Number.isNaN(value), 'a number follows the word', { line, name })
      return value
    }
    const idAfter = (name: string) =>
      words.includes(name) && wordAfter(name) !== '-' ? Number(wordAfter(name)) : null
    switch (verb) {
      case 'start':
        this.#log = parseOffsetAndEpoch(wordAfter('log'))
        this.#raft = new Raft({
          nodeId: NODE_ID,
          voters: (wordAfter('voters') ?? '').split(',').map(Number),
          random: MINIMAL_RANDOM,
          electionTimeoutMs: 1_000,
          fetchTimeoutMs: 2_000,
          log: () => this.#log,
          syncedEnd: () => this.#log.endOffset,
          vote: { epoch: numberAfter('epoch', 0), votedFor: idAfter('voted'), leaderId: idAfter('leader') },
          highWatermark: numberAfter('high', 0),
          nowMs: this.#nowMs,
        })
        return []
      case 'at':
        this.#nowMs = numberAfter('at')
        return this.#format(this.raft.tick(this.#nowMs))
      case 'time':
        this.#nowMs = numberAfter('time')
        return []
      case 'log':
        this.#log = parseOffsetAndEpoch(wordAfter('log'))
        return []
      case 'appended':
        this.#log = parseOffsetAndEpoch(wordAfter('appended'))
        return this.#format(this.raft.onAppended())
      case 'vote-request': {
        const request = {
          epoch: numberAfter('epoch'),
          candidateId: numberAfter('from'),
          log: parseOffsetAndEpoch(wordAfter('log')),
          isPreVote: words.includes('pre-vote'),
        }
        const { response, effects } = this.raft.onVoteRequest(request, this.#nowMs)
        const vote = response.isGranted ? 'granted' : 'rejected'
        return [
          `${vote} epoch ${response.epoch} leader ${response.leaderId ?? '-'}`,
          ...this.#format(effects),
        ]
      }
      case 'vote-response': {
        const voterId = numberAfter('from')
        const request = this.#requests.get(voterId)
        assert(request !== undefined, 'the voter received a request', { line })
        const response = {
          epoch: numberAfter('epoch'),
          leaderId: idAfter('leader'),
          isGranted: words.includes('granted'),
        }
        return this.#format(this.raft.onVoteResponse(voterId, request, response, this.#nowMs))
      }
      case 'begin-epoch': {
        const leader = { epoch: numberAfter('epoch'), leaderId: numberAfter('from') }
        const { isAccepted, effects } = this.raft.onBeginQuorumEpoch(leader, this.#nowMs)
        return [isAccepted ? 'accepted' : 'rejected', ...this.#format(effects)]
      }
      case 'leader-hint':
        return this.#format(
          this.raft.onLeaderHint({ epoch: numberAfter('epoch'), leaderId: idAfter('leader') }, this.#nowMs),
        )
      case 'end-epoch':
        return this.#format(this.raft.onEndQuorumEpoch(numberAfter('epoch'), this.#nowMs))
      case 'resign':
        return this.#format(this.raft.resign(this.#nowMs))
      case 'fetch-response':
        return this.#format(
          this.raft.onFetchResponse(
            { epoch: numberAfter('epoch'), highWatermark: numberAfter('high') },
            this.#nowMs,
          ),
        )
      case 'fetch':
        return this.#format(this.raft.onFetch(numberAfter('from'), numberAfter('offset'), this.#nowMs))
      case 'snapshot-fetch':
        this.raft.onSnapshotFetch(numberAfter('from'), this.#nowMs)
        return []
      case 'snapshot-loaded':
        this.#log = parseOffsetAndEpoch(wordAfter('snapshot-loaded'))
        return this.#format(this.raft.onSnapshotLoaded(this.#log.endOffset, this.#nowMs))
      case 'state': {
        const { role, epoch, leaderId, highWatermark } = this.raft
        return [`${role} epoch ${epoch} leader ${leaderId ?? '-'} high ${highWatermark}`]
      }
      case 'leader-log':
        this.#leaderLog = logStateFrom(words)
        return []
      case 'replica': {
        assert(this.#leaderLog !== null, 'the leader has a log')
        const { endOffset, lastEpoch } = parseOffsetAndEpoch(wordAfter('at'))
        return [
          showCheck(
            checkFetchPosition(this.#leaderLog, { fetchOffset: endOffset, lastFetchedEpoch: lastEpoch }),
          ),
        ]
      }
      case 'diverging': {
        const { endOffset, lastEpoch } = parseOffsetAndEpoch(wordAfter('diverging'))
        return [`truncate to ${truncationOffset(logStateFrom(words), { epoch: lastEpoch, endOffset })}`]
      }
      default:
        throw new TypeError(`unknown event "${verb}"`)
    }
  }

  get raft(): Raft {
    assert(this.#raft !== null, 'a transcript starts with a start event')
    return this.#raft
  }

  #format(effects: readonly RaftEffect[]): string[] {
    for (const effect of effects) {
      if (effect.type === 'requestVote') this.#requests.set(effect.voterId, effect.request)
    }
    return effects.map(formatEffect)
  }
}

/**
 * Parses `from 0 to 10 epochs 0@1,6@3 snapshots 4@1`: the offset range of a log, the start offset of each epoch, and
 * the snapshots.
 */
function logStateFrom(words: readonly string[]): LogState {
  const wordAfter = (name: string) => words[words.indexOf(name) + 1]
  const pointsAfter = (name: string) =>
    words.includes(name) ? (wordAfter(name) ?? '').split(',').map(parseOffsetAndEpoch) : []
  const starts = pointsAfter('epochs')
  const endOffset = Number(wordAfter('to'))
  const snapshots = pointsAfter('snapshots').map((point) => ({
    endOffset: point.endOffset,
    epoch: point.lastEpoch,
  }))
  return {
    startOffset: words.includes('from') ? Number(wordAfter('from')) : 0,
    endOffset,
    // An epoch below all known epochs ends where the first known epoch starts, as in the real log.
    endOf: (epoch) => {
      const index = starts.findLastIndex(({ lastEpoch }) => lastEpoch <= epoch)
      const next = starts[index + 1]
      if (next === undefined) {
        return starts[index]?.lastEpoch === epoch ? { epoch, endOffset } : { epoch: -1, endOffset: -1 }
      }
      return { epoch: starts[index]?.lastEpoch ?? epoch, endOffset: next.endOffset }
    },
    earliestSnapshot: snapshots[0] ?? null,
    latestSnapshot: snapshots.at(-1) ?? null,
  }
}

describeTranscripts(DIRECTORY, () => {
  const transcript = new Transcript()
  return (line) => transcript.run(line)
})
