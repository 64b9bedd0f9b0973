import { type Clock, describeError, type Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Partition } from './partition.ts'

const FLUSH_RETRY_MS = 1_000

interface FlusherOptions {
  readonly clock: Clock
  readonly logger: Logger
  /** Called after each flush, also after a failed one. */
  readonly onFlushed: (partition: Partition) => void
  readonly onFatal: (error: unknown) => void
}

/** Flushes logs to disk as `flush.messages` requires. The records that are appended during a flush share the next one. */
export class CountFlusher {
  readonly #options: FlusherOptions
  readonly #flushingPartitions = new Set<Partition>()

  constructor(options: FlusherOptions) {
    this.#options = options
  }

  /** Returns at once. */
  flushIfDue(partition: Partition): void {
    if (partition.log.isFlushDueByMessageCount && !this.#flushingPartitions.has(partition))
      this.#flush(partition).catch(this.#options.onFatal)
  }

  async #flush(partition: Partition): Promise<void> {
    const { clock, logger, onFlushed } = this.#options
    this.#flushingPartitions.add(partition)
    let { log } = partition
    try {
      while (partition.log.isFlushDueByMessageCount) {
        log = partition.log
        await log.flush()
        partition.handleFsyncResult(true)
        onFlushed(partition)
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      if (partition.log !== log) return // the replica was moved to another directory, where all records are synced
      logger.error('flushing a log to disk failed', {
        topic: partition.topic,
        partition: partition.partition,
        error: describeError(error),
      })
      partition.handleFsyncResult(false)
      // Without another append, the high watermark would stay behind after a full disk.
      clock.after(FLUSH_RETRY_MS, () => {
        if (!partition.log.isClosed) this.flushIfDue(partition)
      })
      onFlushed(partition)
    } finally {
      this.#flushingPartitions.delete(partition)
    }
  }
}
