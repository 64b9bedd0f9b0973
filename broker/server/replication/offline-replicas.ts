import { type CancelTimer, type Clock, SECOND_MS } from '../../base/index.ts'
import type { Uuid } from '../../protocol/index.ts'
import { partitionDirectoryName } from '../log/segments/segment-names.ts'
import { ImageChanges } from '../metadata/cluster-image.ts'

/** Time between two attempts to open a log on a full disk. */
const REOPEN_INTERVAL_MS = 5 * SECOND_MS

/** A replica whose log directory has failed, or whose log could not be opened. */
export interface OfflineReplica {
  readonly topicId: Uuid
  readonly topic: string
  readonly partition: number
  /** Null if the directory is unknown. */
  readonly directoryId: Uuid | null
  /** If true, the broker tries again. Otherwise, the replica stays offline until the broker restarts. */
  readonly isDiskFull?: boolean
}

/** The offline replicas of a broker. */
export class OfflineReplicas {
  readonly #replicas = new Map<string, OfflineReplica>()
  readonly #clock: Clock
  readonly #reopen: (changes: ImageChanges) => void
  #cancelTimer: CancelTimer | null = null

  constructor(clock: Clock, reopen: (changes: ImageChanges) => void) {
    this.#clock = clock
    this.#reopen = reopen
  }

  get size(): number {
    return this.#replicas.size
  }

  values(): Iterable<OfflineReplica> {
    return this.#replicas.values()
  }

  get(topic: string, partition: number): OfflineReplica | undefined {
    return this.#replicas.get(partitionDirectoryName(topic, partition))
  }

  add(replica: OfflineReplica): void {
    this.#replicas.set(partitionDirectoryName(replica.topic, replica.partition), replica)
    if (replica.isDiskFull) this.#cancelTimer ??= this.#clock.after(REOPEN_INTERVAL_MS, () => this.#retry())
  }

  delete(topic: string, partition: number): void {
    this.#replicas.delete(partitionDirectoryName(topic, partition))
  }

  deleteTopic(topicId: Uuid): void {
    for (const [name, replica] of this.#replicas) if (replica.topicId === topicId) this.#replicas.delete(name)
  }

  stop(): void {
    this.#cancelTimer?.()
  }

  #retry(): void {
    this.#cancelTimer = null
    const changes = new ImageChanges()
    for (const [name, { isDiskFull, topicId }] of this.#replicas) {
      if (!isDiskFull) continue
      this.#replicas.delete(name)
      changes.topics.add(topicId)
    }
    this.#reopen(changes)
  }
}
