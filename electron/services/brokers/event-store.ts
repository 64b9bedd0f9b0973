/**
 * Stores the events of local clusters on disk. Events are written in the background. Write errors are logged, not
 * thrown. Later events have higher row ids.
 */
import { describeError, type Logger } from '#broker/base'
import { ClusterEvent, MAX_RETAINED_EVENTS } from '#contract/types/cluster-map'
import type { ConnectionId } from '#contract/values'
import type { Database } from '../../store/database.ts'

/** Maximum number of events in the write queue. The oldest events are dropped first. */
const MAX_PENDING_EVENTS = MAX_RETAINED_EVENTS

/** A row without a connection belongs to `local`. */
const OF_CONNECTION = `coalesce(connection, 'local') = $1`

export class EventStore {
  readonly #database: Database
  readonly #logger: Logger
  #pendingEvents: (readonly [ConnectionId, ClusterEvent])[] = []
  #pendingWrite: Promise<void> | null = null

  constructor(options: { readonly database: Database; readonly logger: Logger }) {
    this.#database = options.database
    this.#logger = options.logger
  }

  add(connectionId: ConnectionId, event: ClusterEvent): void {
    this.#pendingEvents.push([connectionId, event])
    if (this.#pendingEvents.length > MAX_PENDING_EVENTS)
      this.#pendingEvents = this.#pendingEvents.slice(-MAX_PENDING_EVENTS)
    this.#pendingWrite ??= this.#writeAll().finally(() => {
      this.#pendingWrite = null
    })
  }

  /**
   * Returns the latest stored events, oldest first. The events are renumbered so that the last one has the sequence
   * number 0. They therefore sort before the events of the current app run. Returns an empty list if the database query
   * fails.
   */
  async load(connectionId: ConnectionId): Promise<readonly ClusterEvent[]> {
    try {
      const rows = await this.#database.run(
        `SELECT event FROM local_events WHERE ${OF_CONNECTION} ORDER BY rowid DESC LIMIT $2`,
        [connectionId, MAX_RETAINED_EVENTS],
      )
      return rows
        .flatMap((row, index) => {
          const { success, data } = ClusterEvent.safeParse(JSON.parse(String(row['event'])))
          return success ? [{ ...data, sequence: 0 - index }] : [] // skips events in an older format
        })
        .toReversed()
    } catch (error) {
      this.#logger.warn('could not load the events of the local cluster', { error: describeError(error) })
      return []
    }
  }

  /** Deletes the events of a cluster. */
  async remove(connectionId: ConnectionId): Promise<void> {
    await this.#pendingWrite
    await this.#database
      .run(`DELETE FROM local_events WHERE ${OF_CONNECTION}`, [connectionId])
      .catch((error: unknown) =>
        this.#logger.warn('could not delete the events of a local cluster', { error: describeError(error) }),
      )
  }

  /** Waits until all queued events are written. */
  async close(): Promise<void> {
    await this.#pendingWrite
  }

  async #writeAll(): Promise<void> {
    // Yields once, so that all events of one poll are written in one batch.
    await Promise.resolve()
    while (this.#pendingEvents.length > 0) {
      const events = this.#pendingEvents
      this.#pendingEvents = []
      try {
        await this.#database.append(
          'local_events',
          events.map(([connectionId, event]) => [JSON.stringify(event), connectionId]),
        )
        for (const connectionId of new Set(events.map(([id]) => id)))
          await this.#database.run(
            `DELETE FROM local_events WHERE rowid IN
              (SELECT rowid FROM local_events WHERE ${OF_CONNECTION} ORDER BY rowid DESC OFFSET $2::BIGINT)`,
            [connectionId, MAX_RETAINED_EVENTS],
          )
      } catch (error) {
        this.#logger.warn('could not write the events of the local cluster', { error: describeError(error) })
      }
    }
  }
}
