/** `loupe groups delete --topic` */
import { AppError } from '#contract/errors'
import type { GroupDetail } from '#contract/kafka/groups'
import { findDeletionProblem } from '#logic/health/left-over-offsets'
import type { ChangeCall } from '../call.ts'
import { printRows, reportFailures } from '../terminal/output.ts'
import { confirmPlan } from './confirm-plan.ts'
import { requirePermissions } from './plan-changes.ts'

/** Deletes the offsets of a group in these topics, and returns the exit code. It checks all topics before it changes one. */
export async function deleteOffsets(
  call: ChangeCall,
  group: GroupDetail,
  names: readonly string[],
): Promise<number> {
  const { client, connectionId, terminal } = call
  const { groupId } = group
  const topics = [...new Set(names)]
  const rows = topics.flatMap((topic) => {
    const own = group.partitions.filter((row) => row.topic === topic && row.committedOffset !== null)
    if (own.length === 0)
      throw new AppError('not-found', `Group ${groupId} has no offsets for "${topic}". Nothing was changed.`)
    const problem = findDeletionProblem(group, topic)
    if (problem !== null) throw new AppError('broker-error', `${topic}: ${problem} Nothing was changed.`)
    return own.map(({ partition, committedOffset }) => ({
      action: 'Delete offset',
      topic,
      partition,
      committedOffset,
    }))
  })
  await requirePermissions(call, [
    { operation: 'Delete', group: groupId },
    ...topics.map((topic) => ({ operation: 'Read', topic }) as const),
  ])
  const notes = [
    'A consumer that reads such a topic again starts at the position set by its auto.offset.reset.',
  ]
  const confirmation = await confirmPlan(call, { rows, notes, objectName: groupId })
  if (confirmation === null) return 0
  const results = []
  try {
    for (const topic of topics) {
      const { partitions } = await terminal.withoutInterruption(() =>
        client.offsets.deleteTopicOffsets({ connectionId, groupId, topic, confirmation }),
      )
      results.push(...partitions)
    }
  } finally {
    // A failure of one topic must not hide that those before it were changed.
    if (results.length > 0)
      await printRows(call, ['topic', 'partition', 'previousOffset', 'committedOffset', 'error'], results)
  }
  const failedCount = results.filter(({ error }) => error !== null).length
  return reportFailures(
    call,
    failedCount === 0 ? [] : [`${failedCount} of ${results.length} offsets were not deleted.`],
  )
}
