import { assert } from '../../../base/assert.ts'
import { EVENTS, PARTITIONS, SCRATCH } from '../scenario.ts'
import { CommittedLog } from './committed-log.ts'

/** The committed logs of all partitions of a run. */
export class Ledger {
  /** For each log, the highest offset in a DeleteRecords request. */
  readonly deletedBefore = new Map<CommittedLog, number>()
  /**
   * True if a power failure has taken records from a last known leader that was then elected. Kafka then promises
   * nothing to clients, but the replicas must still agree and recover.
   */
  mayHaveLoss = false
  readonly #logs = new Map<string, CommittedLog>()

  /** Returns the log of a partition. Only `SCRATCH` is re-created, so only that topic needs `topicId`. */
  logOf(topic: string, partition: number, topicId = ''): CommittedLog {
    const name = `${topic}-${partition}${topic === SCRATCH ? ` (${topicId})` : ''}`
    const log = this.#logs.get(name) ?? new CommittedLog(name)
    this.#logs.set(name, log)
    return log
  }

  /** Returns a record of `EVENTS` that a reader still lacks. Records are named `partition@offset`. */
  findMissingEvent(received: ReadonlySet<string>): string | undefined {
    return PARTITIONS.flatMap((partition) =>
      this.logOf(EVENTS, partition)
        .requiredRecords()
        .map(({ offset }) => `${partition}@${offset}`),
    ).find((name) => !received.has(name))
  }

  /** Asserts a promise that Kafka makes to clients. */
  expect(condition: boolean, promise: string, fields: Readonly<Record<string, unknown>>): void {
    assert(condition || this.mayHaveLoss, promise, fields)
  }
}
