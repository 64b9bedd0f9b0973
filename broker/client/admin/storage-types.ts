/** The admin client's types for log directories, and for throttling the moves of replicas. */
import type { KafkaError } from '../../protocol/index.ts'
import type { TopicPartition } from '../client-types.ts'

/**
 * The disk usage of one broker, in bytes. `totalBytes` and `usableBytes` are the size and the free space of the disk.
 * They are -1 if the broker does not report them (before Kafka 3.3).
 */
export interface BrokerLogDirs {
  readonly brokerId: number
  readonly error: KafkaError | null
  readonly totalBytes: number
  readonly usableBytes: number
  readonly replicas: readonly (TopicPartition & { readonly sizeBytes: number; readonly offsetLag: number })[]
  /** The replicas by log directory. A future replica is the copy that a move to this directory is writing. */
  readonly directories: readonly {
    readonly path: string
    readonly totalBytes: number
    readonly usableBytes: number
    readonly error: KafkaError | null
    readonly replicas: readonly (TopicPartition & {
      readonly sizeBytes: number
      readonly isFuture: boolean
    })[]
  }[]
}

/** Moves the replica on one broker to the log directory with this absolute path. */
export interface LogDirMove extends TopicPartition {
  readonly brokerId: number
  readonly path: string
}

/** The moves to throttle. The limit applies to each broker. */
export interface ThrottledMoves {
  readonly reassignments?: readonly (TopicPartition & { readonly replicas: readonly number[] | null })[]
  readonly logDirMoves?: readonly LogDirMove[]
  readonly bytesPerSecond: number
}

/** One config of a topic or a broker. A null value removes it. */
export interface ThrottleSetting {
  readonly resource: { readonly type: 'topic' | 'broker'; readonly name: string }
  readonly name: string
  readonly value: string | null
}

/** The settings to apply before and after moves. Plain data, so it can be stored. */
export interface ThrottlePlan {
  readonly throttled: readonly ThrottleSetting[]
  readonly previous: readonly ThrottleSetting[]
}
