/**
 * Runs the transcripts in `testdata/*.txt`. Each transcript tests the voter with node id 1. A line whose first
 * character is `>` is an event. The lines after an event are the expected effects. `#` starts a comment. The timeouts
 * are fixed: 1,000 ms for elections and 2,000 ms for fetches.
 */
import path from 'node:path'
import { assert } from '../../base/assert.ts'
import type { Random } from '../../base/random.ts'
import { describeTranscripts } from '../../testing/transcripts.ts'
import {
  checkFetchPosition,
  type FetchPositionCheck,
  type LogState,
  truncationOffset,
} from './fetch-position.ts'
import { type LogEnd, Raft, type RaftEffect, type VoteRequest } from './raft.ts'

const TRANSCRIPT_DIRECTORY = path.join(import.meta.dirname, 'testdata')
const NODE_ID = 1
const ZERO_RANDOM: Random = { below: () => 0, next: () => 0, bytes: (count) => new Uint8Array(count) }

/** Parses `12@3`: an offset and an epoch. */
function parseOffsetAndEpoch(text: string | undefined): LogEnd {
  const match = /^(\d+)@(-?\d+)$/.exec(text ?? '')
  assert(match !== null, 'an offset and an epoch must have the format 12@3', { text })
  return { endOffset: Number(match[1]), lastEpoch: Number(match[2]) }
}

function formatEffect(effect: RaftEffect): string {
  switch (effect.type) {
    case 'persist': {
      const { epoch, votedFor, leaderId } = effect.vote
      return `persist epoch ${epoch} voted ${votedFor ?? '-'} leader ${leaderId ?? '-'}`
    }
    case 'requestVote': {
      const { isPreVote, epoch, logEnd } = effect.request
      return `request ${isPreVote ? 'pre-vote' : 'vote'} from ${effect.voterId} epoch ${epoch} log ${logEnd.endOffset}@${logEnd.lastEpoch}`
    }
    case 'beginQuorumEpoch':
      return `notify ${effect.voterId} epoch ${effect.epoch}`
    case 'startEpoch':
      return `start epoch ${effect.epoch}`
    case 'stepDown':
      return `step down epoch ${effect.epoch}`
    case 'committed':
      return `committed ${effect.highWatermark}`
  }
}

function formatCheck(check: FetchPositionCheck): string {
  return 'epoch' in check ? `${check.type} ${check.endOffset}@${check.epoch}` : check.type
}

/** Runs the events of one transcript. */
class TranscriptRunner {
  #raft: Raft | null = null
  #logEnd: LogEnd = { endOffset: 0, lastEpoch: 0 }
  #nowMs = 0
  #leaderLog: LogState | null = null
  readonly #voteRequestsByVoterId = new Map<number, VoteRequest>()

  run(line: string): string[] {
    const words = line.split(/\s+/)
    const eventName = words[0] ?? ''
    const wordAfter = (keyword: string) => words[words.indexOf(keyword) + 1]
    const numberAfter = (keyword: string, fallback?: number) => {
      const value = words.includes(keyword) ? Number(wordAfter(keyword)) : fallback
      assert(value !== undefined && !Number.isNaN(value), 'a number must follow the keyword', {
        line,
        name: keyword,
      })
      return value
    }
    const idAfter = (keyword: string) =>
      words.includes(keyword) && wordAfter(keyword) !== '-' ? Number(wordAfter(keyword)) : null
    switch (eventName) {
      case 'start':
        this.#logEnd = parseOffsetAndEpoch(wordAfter('log'))
        this.#raft = new Raft({
          nodeId: NODE_ID,
          voters: (wordAfter('voters') ?? '').split(',').map(Number),
          random: ZERO_RANDOM,
          electionTimeoutMs: 1_000,
          fetchTimeoutMs: 2_000,
          logEnd: () => this.#logEnd,
          syncedEndOffset: () => this.#logEnd.endOffset,
          vote: { epoch: numberAfter('epoch', 0), votedFor: idAfter('voted'), leaderId: idAfter('leader') },
          highWatermark: numberAfter('high', 0),
          nowMs: this.#nowMs,
        })
        return []
      case 'at':
        this.#nowMs = numberAfter('at')
        return this.#storeVoteRequestsAndFormatEffects(this.raft.tick(this.#nowMs))
      case 'time':
        this.#nowMs = numberAfter('time')
        return []
      case 'log':
        this.#logEnd = parseOffsetAndEpoch(wordAfter('log'))
        return []
      case 'appended':
        this.#logEnd = parseOffsetAndEpoch(wordAfter('appended'))
        return this.#storeVoteRequestsAndFormatEffects(this.raft.onAppended())
      case 'vote-request': {
        const request = {
          epoch: numberAfter('epoch'),
          candidateId: numberAfter('from'),
          logEnd: parseOffsetAndEpoch(wordAfter('log')),
          isPreVote: words.includes('pre-vote'),
        }
        const { response, effects } = this.raft.onVoteRequest(request, this.#nowMs)
        const vote = response.isGranted ? 'granted' : 'rejected'
        return [
          `${vote} epoch ${response.epoch} leader ${response.leaderId ?? '-'}`,
          ...this.#storeVoteRequestsAndFormatEffects(effects),
        ]
      }
      case 'vote-response': {
        const voterId = numberAfter('from')
        const request = this.#voteRequestsByVoterId.get(voterId)
        assert(request !== undefined, 'a vote request must have been sent to this voter', { line })
        const response = {
          epoch: numberAfter('epoch'),
          leaderId: idAfter('leader'),
          isGranted: words.includes('granted'),
        }
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onVoteResponse(voterId, request, response, this.#nowMs),
        )
      }
      case 'begin-epoch': {
        const leader = { epoch: numberAfter('epoch'), leaderId: numberAfter('from') }
        const { isAccepted, effects } = this.raft.onBeginQuorumEpoch(leader, this.#nowMs)
        return [isAccepted ? 'accepted' : 'rejected', ...this.#storeVoteRequestsAndFormatEffects(effects)]
      }
      case 'leader-hint':
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onLeaderHint({ epoch: numberAfter('epoch'), leaderId: idAfter('leader') }, this.#nowMs),
        )
      case 'end-epoch':
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onEndQuorumEpoch(numberAfter('epoch'), this.#nowMs),
        )
      case 'resign':
        return this.#storeVoteRequestsAndFormatEffects(this.raft.resign(this.#nowMs))
      case 'fetch-response':
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onFetchResponse(
            { epoch: numberAfter('epoch'), highWatermark: numberAfter('high') },
            this.#nowMs,
          ),
        )
      case 'fetch':
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onFetch(numberAfter('from'), numberAfter('offset'), this.#nowMs),
        )
      case 'snapshot-fetch':
        this.raft.onSnapshotFetch(numberAfter('from'), this.#nowMs)
        return []
      case 'snapshot-loaded':
        this.#logEnd = parseOffsetAndEpoch(wordAfter('snapshot-loaded'))
        return this.#storeVoteRequestsAndFormatEffects(
          this.raft.onSnapshotLoaded(this.#logEnd.endOffset, this.#nowMs),
        )
      case 'state': {
        const { role, epoch, leaderId, highWatermark } = this.raft
        return [`${role} epoch ${epoch} leader ${leaderId ?? '-'} high ${highWatermark}`]
      }
      case 'leader-log':
        this.#leaderLog = parseLogState(words)
        return []
      case 'replica': {
        assert(this.#leaderLog !== null, 'a leader-log event must come before a replica event')
        const { endOffset, lastEpoch } = parseOffsetAndEpoch(wordAfter('at'))
        return [
          formatCheck(
            checkFetchPosition(this.#leaderLog, { fetchOffset: endOffset, lastFetchedEpoch: lastEpoch }),
          ),
        ]
      }
      case 'diverging': {
        const { endOffset, lastEpoch } = parseOffsetAndEpoch(wordAfter('diverging'))
        return [`truncate to ${truncationOffset(parseLogState(words), { epoch: lastEpoch, endOffset })}`]
      }
      default:
        throw new TypeError(`unknown event "${eventName}"`)
    }
  }

  get raft(): Raft {
    assert(this.#raft !== null, 'a transcript must begin with a start event')
    return this.#raft
  }

  #storeVoteRequestsAndFormatEffects(effects: readonly RaftEffect[]): string[] {
    for (const effect of effects) {
      if (effect.type === 'requestVote') this.#voteRequestsByVoterId.set(effect.voterId, effect.request)
    }
    return effects.map(formatEffect)
  }
}

/**
 * Parses `from 0 to 10 epochs 0@1,6@3 snapshots 4@1`: the offset range of a log, the start offset of each epoch, and
 * the snapshots.
 */
function parseLogState(words: readonly string[]): LogState {
  const wordAfter = (keyword: string) => words[words.indexOf(keyword) + 1]
  const offsetsAndEpochsAfter = (keyword: string) =>
    words.includes(keyword) ? (wordAfter(keyword) ?? '').split(',').map(parseOffsetAndEpoch) : []
  const epochStarts = offsetsAndEpochsAfter('epochs')
  const endOffset = Number(wordAfter('to'))
  const snapshots = offsetsAndEpochsAfter('snapshots').map((snapshotEnd) => ({
    endOffset: snapshotEnd.endOffset,
    epoch: snapshotEnd.lastEpoch,
  }))
  return {
    startOffset: words.includes('from') ? Number(wordAfter('from')) : 0,
    endOffset,
    // As in the real log, the end offset of an epoch that is older than all known epochs is the start offset of the
    // first known epoch.
    endOfEpoch: (epoch) => {
      const index = epochStarts.findLastIndex(({ lastEpoch }) => lastEpoch <= epoch)
      const nextEpochStart = epochStarts[index + 1]
      if (nextEpochStart === undefined) {
        return epochStarts[index]?.lastEpoch === epoch ? { epoch, endOffset } : { epoch: -1, endOffset: -1 }
      }
      return { epoch: epochStarts[index]?.lastEpoch ?? epoch, endOffset: nextEpochStart.endOffset }
    },
    earliestSnapshot: snapshots[0] ?? null,
    latestSnapshot: snapshots.at(-1) ?? null,
  }
}

describeTranscripts(TRANSCRIPT_DIRECTORY, () => {
  const runner = new TranscriptRunner()
  return (line) => runner.run(line)
})
