/**
 * Stores snapshots of group offsets in the embedded database. Recent snapshots are also kept in memory, so that a
 * change can be undone when the database is not available.
 */

import { randomUUID } from 'node:crypto'
import { type Clock, describeError, type Logger } from '#broker/base'
import { int64FromJson, int64ToJson } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { OffsetSnapshot } from '#contract/kafka/offsets'
import type { ConnectionId } from '#contract/values'
import { Identity } from '#contract/values'
import type { SavedOffset } from '../../engines/cluster/index.ts'
import type { Database, SqlRow } from '../../store/database.ts'

/** Maximum number of snapshots of a group. The oldest snapshots are deleted first. */
export const MAX_SNAPSHOTS_PER_GROUP = 100

/** Maximum number of snapshots in memory. */
const MAX_SNAPSHOTS_IN_MEMORY = 200

export interface GroupKey {
  readonly connectionId: ConnectionId
  readonly groupId: string
}

interface SnapshotContent {
  readonly offsets: readonly SavedOffset[]
  /** The cluster and the topics that the offsets belong to. Earlier releases did not store them. */
  readonly boundTo?: Identity | undefined
}

interface SnapshotEntry extends GroupKey, OffsetSnapshot, SnapshotContent {}

export class SnapshotStore {
  readonly #database: Database
  readonly #clock: Clock
  readonly #logger: Logger
  #recentSnapshots: readonly SnapshotEntry[] = []
  /** The snapshots that wait for the database to open. */
  #unsavedSnapshots: SnapshotEntry[] = []

  constructor(options: { readonly database: Database; readonly clock: Clock; readonly logger: Logger }) {
    this.#database = options.database
    this.#clock = options.clock
    this.#logger = options.logger
    options.database.onOpenAttempt(() => {
      if (options.database.problem === null)
        for (const entry of this.#unsavedSnapshots.splice(0)) void this.#store(entry)
    })
  }

  /** Saves offsets. A snapshot that cannot be written to the disk is kept in memory until it can. */
  async save(
    group: GroupKey,
    { reason, offsets, boundTo }: SnapshotContent & { readonly reason: string },
  ): Promise<OffsetSnapshot> {
    const savedAtMs = this.#clock.nowMs()
    const entry: SnapshotEntry = {
      ...group,
      id: randomUUID(),
      savedAtMs,
      reason,
      partitionCount: offsets.length,
      offsets,
      boundTo,
    }
    this.#recentSnapshots = [entry, ...this.#recentSnapshots].slice(0, MAX_SNAPSHOTS_IN_MEMORY)
    await this.#store(entry)
    return toSummary(entry)
  }

  /**
   * Returns the snapshots of a group, newest first. If the database is unavailable, returns only the snapshots that are
   * in memory, and the problem.
   */
  async list({
    connectionId,
    groupId,
  }: GroupKey): Promise<{ snapshots: OffsetSnapshot[]; problem: string | null }> {
    let problem: string | null = null
    const recentSnapshots = this.#recentSnapshots.filter(
      (snapshot) => snapshot.connectionId === connectionId && snapshot.groupId === groupId,
    )
    const storedRows = await this.#database
      .run(
        `SELECT id, epoch_ms(time)::DOUBLE AS savedAtMs, reason, partitions FROM offset_snapshots
         WHERE connection = $1 AND consumer_group = $2 ORDER BY time DESC LIMIT ${MAX_SNAPSHOTS_PER_GROUP}`,
        [connectionId, groupId],
      )
      .catch((error: unknown) => {
        problem = `Offsets that were saved earlier are missing from this list. ${describeError(error)}`
        return []
      })
    const recentIds = new Set(recentSnapshots.map(({ id }) => id))
    const snapshots = [
      ...recentSnapshots.map(toSummary),
      ...storedRows.map(rowToSummary).filter(({ id }) => !recentIds.has(id)),
    ].toSorted((a, b) => b.savedAtMs - a.savedAtMs)
    return { snapshots, problem }
  }

  /** @throws AppError with code `not-found` if the group has no snapshot with this id. */
  async load({ connectionId, groupId }: GroupKey, id: string): Promise<SnapshotContent> {
    const recentSnapshot = this.#recentSnapshots.find((snapshot) => snapshot.id === id)
    if (recentSnapshot?.connectionId === connectionId && recentSnapshot.groupId === groupId)
      return recentSnapshot
    const [row] = await this.#database.run(
      'SELECT offsets, bound_to FROM offset_snapshots WHERE id = $1 AND connection = $2 AND consumer_group = $3',
      [id, connectionId, groupId],
    )
    if (row === undefined) throw new AppError('not-found', 'This snapshot no longer exists.')
    const boundTo =
      typeof row['bound_to'] === 'string' ? Identity.parse(JSON.parse(row['bound_to'])) : undefined
    return { offsets: parseOffsets(String(row['offsets'])), boundTo }
  }

  async #store(entry: SnapshotEntry): Promise<void> {
    await this.#write(entry).catch((error: unknown) => {
      this.#unsavedSnapshots = [...this.#unsavedSnapshots, entry].slice(-MAX_SNAPSHOTS_IN_MEMORY)
      this.#logger.warn('failed to store an offset snapshot; it is kept only in memory', {
        error: describeError(error),
      })
    })
  }

  async #write({
    id,
    savedAtMs,
    connectionId,
    groupId,
    reason,
    offsets,
    boundTo = {},
  }: SnapshotEntry): Promise<void> {
    const text = JSON.stringify(
      offsets.map(({ topic, partition, offset, metadata }) => [
        topic,
        partition,
        offset === null ? null : int64ToJson(offset),
        metadata,
      ]),
    )
    await this.#database.run(
      'INSERT OR IGNORE INTO offset_snapshots VALUES ($1, make_timestamp($2::BIGINT * 1000), $3, $4, $5, $6, $7, $8)',
      [id, savedAtMs, connectionId, groupId, reason, offsets.length, text, JSON.stringify(boundTo)],
    )
    await this.#database.run(
      `DELETE FROM offset_snapshots WHERE connection = $1 AND consumer_group = $2 AND id NOT IN (
         SELECT id FROM offset_snapshots WHERE connection = $1 AND consumer_group = $2
         ORDER BY time DESC LIMIT ${MAX_SNAPSHOTS_PER_GROUP})`,
      [connectionId, groupId],
    )
  }
}

function toSummary({ id, savedAtMs, reason, partitionCount }: SnapshotEntry): OffsetSnapshot {
  return { id, savedAtMs, reason, partitionCount }
}

function rowToSummary(row: SqlRow): OffsetSnapshot {
  return {
    id: String(row['id']),
    savedAtMs: Number(row['savedAtMs']),
    reason: String(row['reason']),
    partitionCount: Number(row['partitions']),
  }
}

function parseOffsets(text: string): readonly SavedOffset[] {
  // The cast is safe, because only `SnapshotStore` writes this text.
  const rows = JSON.parse(text) as readonly [string, number, number | string | null, string][]
  return rows.map(([topic, partition, offset, metadata]) => ({
    topic,
    partition,
    offset: offset === null ? null : int64FromJson(offset),
    metadata,
  }))
}
