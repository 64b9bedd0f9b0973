/** Remembers when Send back and Skip have written to a topic. In the demo they move the demo's own records, so it keeps such a topic. */

import { BoundedCache, type Clock } from '#broker/base'
import type { Application } from '#broker/model'
import type { ConnectionId } from '#contract/values'

const MAX_TOPICS = 1_000
/** A broker notes a write when it answers, and its clock is in another thread. */
const MARGIN_MS = 250

export class RecoveryWrites {
  readonly #clock: Pick<Clock, 'nowMs'>
  readonly #endsMs = new BoundedCache<string, number>(MAX_TOPICS)

  constructor(clock: Pick<Clock, 'nowMs'>) {
    this.#clock = clock
  }

  async track<Result>(
    connectionId: ConnectionId,
    topics: readonly string[],
    write: () => Promise<Result>,
  ): Promise<Result> {
    const setEnd = (endMs: number) => {
      for (const topic of new Set(topics)) this.#endsMs.set(`${connectionId} ${topic}`, endMs)
    }
    setEnd(Number.POSITIVE_INFINITY)
    try {
      return await write()
    } finally {
      setEnd(this.#clock.nowMs() + MARGIN_MS)
    }
  }

  /** Removes the topics from the writes of the app to which it has written nothing since. */
  omitFrom(applications: readonly Application[], connectionId: ConnectionId): Application[] {
    return applications.map((application) => ({
      ...application,
      writes: application.writes.filter(
        ({ topic, lastAtMs }) =>
          application.name !== 'loupe' || lastAtMs > (this.#endsMs.get(`${connectionId} ${topic}`) ?? 0),
      ),
    }))
  }
}
