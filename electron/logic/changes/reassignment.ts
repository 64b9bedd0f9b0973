/** The waves and the duration of a plan, and the JSON of `kafka-reassign-partitions`. */
import { z } from 'zod'
import { AppError } from '#contract/errors'
import { ACCURACY_MARKS } from '#contract/figure'
import {
  Assignment,
  type BalanceRequest,
  type BrokerLoad,
  type Move,
  type Pace,
} from '#contract/kafka/balancer'
import { parseJsonFile } from '../files/text-file.ts'

/** A wave also has the moves that copy nothing, up to this many partitions in all. */
const MAX_WAVE_PARTITIONS = 1_000
/** Setting the throttles, the election and the checks of one wave take about this long. */
const WAVE_OVERHEAD_MS = 2_000

/** The pace that the app and the command suggest. */
export const DEFAULT_PACE: Pace = { bytesPerSecond: 50 * 2 ** 20, waveReplicaCount: 30 }

/** Returns the brokers that get a copy of the partition. */
export function addedBy({ from, to }: Pick<Move, 'from' | 'to'>): number[] {
  return to.filter((id) => !from.includes(id))
}

/** Returns the bytes that the moves copy. */
export function bytesToCopy(moves: readonly Move[]): number {
  return moves.reduce((total, move) => total + move.sizeBytes * addedBy(move).length, 0)
}

/** Formats a size of a broker. A partial size is marked as a lower bound, or is unknown if nothing was measured. */
export function formatBrokerSize(
  { isSizePartial }: Pick<BrokerLoad, 'isSizePartial'>,
  sizeBytes: number,
  format: (sizeBytes: number) => string,
): string {
  if (!isSizePartial) return format(sizeBytes)
  return sizeBytes === 0 ? 'unknown' : `${ACCURACY_MARKS.atLeast.sign}${format(sizeBytes)}`
}

/** Returns the moves of the wave that starts at an index. It has at least one. */
export function takeWave(moves: readonly Move[], start: number, { waveReplicaCount }: Pace): Move[] {
  const wave: Move[] = []
  let replicaCount = 0
  for (
    let move = moves[start];
    move !== undefined && wave.length < MAX_WAVE_PARTITIONS;
    move = moves[start + wave.length]
  ) {
    replicaCount += addedBy(move).length
    if (replicaCount > waveReplicaCount && wave.length > 0) break
    wave.push(move)
  }
  return wave
}

/** Divides the moves into waves. */
export function toWaves(moves: readonly Move[], pace: Pace): Move[][] {
  const waves: Move[][] = []
  for (let start = 0; start < moves.length; start += waves.at(-1)?.length ?? 1)
    waves.push(takeWave(moves, start, pace))
  return waves
}

/** A wave takes as long as its busiest broker needs to send or to receive. Records that arrive meanwhile add to it. */
export function estimateMs(moves: readonly Move[], pace: Pace): number {
  let totalMs = 0
  for (const wave of toWaves(moves, pace)) {
    const bytesByLink = new Map<string, number>()
    for (const move of wave)
      for (const link of addedBy(move).flatMap((id) => [`from ${move.from[0]}`, `to ${id}`]))
        bytesByLink.set(link, (bytesByLink.get(link) ?? 0) + move.sizeBytes)
    totalMs += WAVE_OVERHEAD_MS + (1_000 * Math.max(0, ...bytesByLink.values())) / pace.bytesPerSecond
  }
  return totalMs
}

/** Writes the replicas before or after the moves, for `kafka-reassign-partitions --execute`. */
export function writeReassignmentFile(moves: readonly Move[], side: 'from' | 'to'): string {
  const lines = moves.map((move) =>
    JSON.stringify({ topic: move.topic, partition: move.partition, replicas: move[side] }),
  )
  return `{"version":1,"partitions":[\n${lines.join(',\n')}\n]}\n`
}

const ReassignmentFile = z.object({
  version: z.literal(1).optional(),
  partitions: z.array(Assignment.extend({ log_dirs: z.array(z.string()).optional() })).min(1),
})

/** Reads that JSON, or the whole output of `--generate`, of which it takes the proposal. @throws AppError `invalid-input` */
export function readReassignmentFile(text: string): Assignment[] {
  const refuse = (reason: string) =>
    new AppError('invalid-input', `This is not a kafka-reassign-partitions file. ${reason}`)
  const json = parseJsonFile(text.replace(/[^]*^Proposed partition reassignment configuration/my, ''))
  const { data, error } = ReassignmentFile.safeParse(json)
  if (error !== undefined)
    throw refuse(`At ${error.issues[0]?.path.join('.') || 'its start'}: ${error.issues[0]?.message}.`)
  return data.partitions.map(({ log_dirs: folders = [], ...assignment }) => {
    if (folders.some((folder) => folder !== 'any'))
      throw new AppError(
        'invalid-input',
        `${assignment.topic}-${assignment.partition} specifies a log directory. Loupe moves replicas only between brokers.`,
      )
    return assignment
  })
}

/** Returns the change that runs the moves of a request. */
export function toReassignChange(request: BalanceRequest, moves: Move[], pace: Pace) {
  const { task, topics } = request
  const emptiedBrokerIds = task.type === 'drain' && topics.length === 0 ? task.brokerIds : []
  return {
    type: 'reassign',
    title: titleOf(request),
    moves,
    limits: request,
    pace,
    emptiedBrokerIds,
  } as const
}

/** Names a run for the list of jobs and the activity log. */
function titleOf({ task }: BalanceRequest): string {
  if (task.type === 'drain') return `drain broker ${task.brokerIds.join(', ')}`.slice(0, 200)
  if (task.type === 'replicationFactor') return `replication factor ${task.count}`
  return task.type === 'balance' ? 'balance' : 'given replicas'
}
