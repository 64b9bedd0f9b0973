/** Warns of consumers that commit without being members, as Flink's do. Kafka accepts a reset, and they overwrite it. */
import { BoundedCache, type Clock, MINUTE_MS } from '#broker/base'
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { OffsetSnapshot } from '#contract/kafka/offsets'
import { formatOffsets, type GroupState } from '../../engines/cluster/index.ts'

const MAX_WATCHED_GROUPS = 100
/** Two plans that are further apart say nothing about the present, and a warning lasts this long. */
const RECENT_MS = MINUTE_MS

interface Reading {
  /** Null if the group had members. */
  readonly offsetsText: string | null
  readonly snapshotId: string | undefined
  readonly readAtMs: number
  readonly movedAtMs: number
}

export class SilentCommits {
  readonly #clock: Clock
  readonly #readings = new BoundedCache<string, Reading>(MAX_WATCHED_GROUPS)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Compares a group with its last plan. Loupe saves a snapshot before each change, so a new one explains a move. Without
   * `snapshots`, no move counts.
   */
  check(
    { connectionId, groupId }: { readonly connectionId: string; readonly groupId: string },
    { members, positions, hasHadMembers }: GroupState,
    snapshots: readonly OffsetSnapshot[] | null,
  ): Caveat[] {
    const nowMs = this.#clock.monotonicMs()
    const offsets = positions.flatMap((row) =>
      row.committedOffset === null ? [] : { ...row, offset: row.committedOffset },
    )
    const offsetsText = members.length > 0 || offsets.length === 0 ? null : formatOffsets(offsets)
    const [snapshot] = snapshots ?? []
    const key = `${connectionId} ${groupId}`
    const last = this.#readings.get(key)
    const hasMoved =
      snapshots !== null &&
      last !== undefined &&
      last.offsetsText !== null &&
      last.offsetsText !== offsetsText &&
      last.snapshotId === snapshot?.id &&
      nowMs - last.readAtMs < RECENT_MS
    const movedAtMs = offsetsText === null ? -Infinity : hasMoved ? nowMs : (last?.movedAtMs ?? -Infinity)
    this.#readings.set(key, { offsetsText, snapshotId: snapshot?.id, readAtMs: nowMs, movedAtMs })
    if (nowMs - movedAtMs < RECENT_MS)
      return [
        approximate(
          'risk',
          'The group has no members, but its offsets have moved in the last minute. A consumer that assigns partitions itself is running. Stop that consumer first, or it will overwrite the reset.',
        ),
      ]
    return offsetsText === null || hasHadMembers !== false
      ? []
      : [
          advice(
            'The group is empty, and has never had a member. If a consumer without membership uses it, such as Flink, stop that consumer first.',
            'risk',
          ),
        ]
  }
}
