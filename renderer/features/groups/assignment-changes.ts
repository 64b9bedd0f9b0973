/** Compares the current assignment of a member with its target assignment. */
import type { GroupMember } from '#contract/kafka/groups'

/**
 * `assigned`: the member keeps the partition. `revoking`: the member must revoke the partition. `pending`: the member
 * receives the partition after its current owner has revoked it.
 */
export type AssignmentStatus = 'assigned' | 'revoking' | 'pending'

export interface TopicWithStatuses {
  readonly topic: string
  readonly partitions: readonly { readonly partition: number; readonly status: AssignmentStatus }[]
}

/**
 * Returns the current and future partitions of a member, sorted by topic and partition. In classic groups, all
 * partitions are `assigned`.
 */
export function assignmentStatuses({
  assignments,
  modern,
}: Pick<GroupMember, 'assignments' | 'modern'>): TopicWithStatuses[] {
  const currentByTopic = partitionsByTopic(assignments)
  const targetByTopic = modern === null ? currentByTopic : partitionsByTopic(modern.target)
  return [...new Set([...currentByTopic.keys(), ...targetByTopic.keys()])].sort().flatMap((topic) => {
    const current = currentByTopic.get(topic) ?? NO_PARTITIONS
    const target = targetByTopic.get(topic) ?? NO_PARTITIONS
    const partitionNumbers = [...new Set([...current, ...target])].sort((left, right) => left - right)
    const partitions = partitionNumbers.map((partition) => ({
      partition,
      status: statusOf(partition, current, target),
    }))
    return partitions.length === 0 ? [] : [{ topic, partitions }]
  })
}

const NO_PARTITIONS: ReadonlySet<number> = new Set()

function statusOf(
  partition: number,
  current: ReadonlySet<number>,
  target: ReadonlySet<number>,
): AssignmentStatus {
  if (!current.has(partition)) return 'pending'
  return target.has(partition) ? 'assigned' : 'revoking'
}

function partitionsByTopic(
  assignments: GroupMember['assignments'],
): ReadonlyMap<string, ReadonlySet<number>> {
  return new Map(assignments.map(({ topic, partitions }) => [topic, new Set(partitions)]))
}
