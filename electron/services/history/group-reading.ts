/** What one snapshot shows of a group. */
import type { UncommittedPartition } from '../../engines/cluster/index.ts'

export interface SampledMember {
  readonly clientId: string
  readonly host: string
}

/** A partition that a group reads. */
export interface GroupPartitionSample {
  readonly topic: string
  readonly partition: number
  readonly lagRecords: number | null
  /** Set if the committed offset is beyond the end of the log. The lag is then 0. */
  readonly isBeyondEnd?: boolean
}

export interface GroupReading {
  readonly groupId: string
  /** For example `Stable`. */
  readonly state?: string
  /** The broker reports the lag of a share group, and counts only records. */
  readonly isShareGroup?: boolean
  /** True if its consumers assign partitions themselves: no member has ever joined, or `CommitTracker` says so. */
  readonly isSimpleGroup?: boolean
  readonly members: readonly SampledMember[]
  readonly partitions: readonly GroupPartitionSample[]
  /** The partitions that can hold records, but have no committed offset. */
  readonly uncommitted?: readonly UncommittedPartition[]
  readonly memberIds?: readonly string[]
  /** The member that has each partition, by `partitionKey`. */
  readonly ownerIds?: ReadonlyMap<string, string>
  /** The topics that are assigned to its members. */
  readonly assignedTopics?: readonly string[]
  /** The topics of each member, in the order of `memberIds`. Absent if Kafka does not tell them all. */
  readonly subscriptions?: readonly (readonly string[])[]
}
