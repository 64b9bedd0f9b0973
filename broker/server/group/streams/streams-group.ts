/** The stored state of one Streams group. Only `replay` changes it, and compaction can leave its records in any order. */
import { assertNever } from '../../../base/index.ts'
import type { StreamsGroupMemberMetadataValue } from '../../../protocol/generated/streams-group-member-metadata-value.ts'
import type { StreamsGroupMetadataValue } from '../../../protocol/generated/streams-group-metadata-value.ts'
import { fromStoredProgress, MEMBER_STATE, type MemberProgress, NO_PROGRESS } from './member-progress.ts'
import type { StreamsRecord } from './streams-records.ts'
import { fromLists, NO_TASKS, type Tasks } from './tasks.ts'
import type { Topology } from './topology.ts'

/** The epoch of the empty assignment that members get during the initial delay. The epoch 0 means a join. */
const FIRST_EPOCH = 1

/** The `validatedTopologyEpoch` while topics are missing or have the wrong size. */
export const NOT_VALIDATED = -1

/** The topology before its record is replayed. */
export const NO_TOPOLOGY: Topology = { epoch: 0, subtopologies: [] }

/** One Streams group (KIP-1071). */
export class StreamsGroup {
  readonly groupId: string
  metadata: StreamsGroupMetadataValue
  topology: Topology
  targetEpoch: number
  readonly members: Map<string, StreamsGroupMemberMetadataValue>
  readonly #targets: Map<string, Tasks>
  readonly #progress: Map<string, MemberProgress>

  /** With `original`, creates a draft on which a decision can try its records. */
  constructor(groupId: string, original?: StreamsGroup) {
    this.groupId = groupId
    this.metadata = original?.metadata ?? {
      epoch: FIRST_EPOCH,
      metadataHash: 0,
      validatedTopologyEpoch: NOT_VALIDATED,
      lastAssignmentConfigs: null,
    }
    this.topology = original?.topology ?? NO_TOPOLOGY
    this.targetEpoch = original?.targetEpoch ?? FIRST_EPOCH
    this.members = new Map(original?.members)
    this.#targets = new Map(original && original.#targets)
    this.#progress = new Map(original && original.#progress)
  }

  get state(): string {
    if (this.members.size === 0) return 'Empty'
    if (this.metadata.validatedTopologyEpoch === NOT_VALIDATED) return 'NotReady'
    if (this.metadata.epoch > this.targetEpoch) return 'Assigning'
    const isStable = [...this.#progress.values()].every(
      ({ state, memberEpoch }) => state === MEMBER_STATE.stable && memberEpoch === this.targetEpoch,
    )
    return isStable ? 'Stable' : 'Reconciling'
  }

  targetOf(memberId: string): Tasks {
    return this.#targets.get(memberId) ?? NO_TASKS
  }

  progressOf(memberId: string): MemberProgress {
    return this.#progress.get(memberId) ?? NO_PROGRESS
  }

  /** Returns the id of the static member, if there is one. */
  findInstance(instanceId: string | null): string | undefined {
    return instanceId === null
      ? undefined
      : [...this.members].find(([, member]) => member.instanceId === instanceId)?.[0]
  }

  replay({ type, key, value }: StreamsRecord): void {
    switch (type) {
      case 'streamsGroup':
        this.metadata = value ?? this.metadata
        break
      case 'streamsTopology':
        this.topology = value ?? NO_TOPOLOGY
        break
      case 'streamsTarget':
        this.targetEpoch = value?.assignmentEpoch ?? FIRST_EPOCH
        break
      case 'streamsMember':
        setOrDelete(this.members, key.memberId, value)
        break
      case 'streamsMemberTarget':
        setOrDelete(this.#targets, key.memberId, value && fromLists(value))
        break
      case 'streamsMemberCurrent':
        setOrDelete(this.#progress, key.memberId, value && fromStoredProgress(value))
        break
      default:
        assertNever(type)
    }
  }
}

function setOrDelete<Value>(map: Map<string, Value>, key: string, value: Value | null): void {
  if (value === null) map.delete(key)
  else map.set(key, value)
}
