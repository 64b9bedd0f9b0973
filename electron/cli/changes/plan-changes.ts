/** Turns requests of commands and of assistants into changes. */

import { findNearestName } from '#broker/data'
import { selectCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { numberOf } from '#contract/figure'
import { listResetPermissions, type Permission } from '#contract/kafka/access'
import type { ClusterChange } from '#contract/kafka/changes'
import type { PlannedOffset, ResetStrategy } from '#contract/kafka/offsets'
import { warnOfRepartitions } from '#logic/changes/repartition-warning'
import type { ClusterContext } from '../read-cluster.ts'

/** A config with the value null is reset to its default. @throws AppError if nothing would change. */
export function planTopicChanges(
  topic: string,
  {
    configs,
    partitionCount,
  }: {
    readonly configs: Readonly<Record<string, string | null>>
    readonly partitionCount: number | undefined
  },
): ClusterChange[] {
  const changes: ClusterChange[] = Object.entries(configs).map(([config, value]) => ({
    type: 'topicConfig',
    topic,
    config,
    value,
  }))
  if (partitionCount !== undefined) changes.push({ type: 'addPartitions', topic, partitionCount })
  if (changes.length === 0)
    throw new AppError('invalid-input', 'Specify a config or a number of partitions to change.')
  return changes
}

/** @throws AppError if the brokers report that the login lacks one of these permissions. */
export async function requirePermissions(
  { client, connectionId, options }: ClusterContext,
  permissions: Permission[],
): Promise<void> {
  const { problem } = await client.access.check({ connectionId, permissions }, options)
  if (problem !== null) throw new AppError('broker-error', `${problem} Nothing was changed.`)
}

interface ResetRequest {
  readonly groupId: string
  readonly strategy: ResetStrategy
  /** `TOPIC` or `TOPIC:0,1`. An empty list selects all topics of the group. */
  readonly topics: readonly string[]
}

const NOTES = {
  'log-start': 'the position is before the log start, which is used instead',
  'log-end': 'the position is after the log end, which is used instead',
  'no-match': 'no record matches',
  'no-commit': 'there is no committed offset to start from',
  'not-in-source': 'the source has no offset for this partition, so it does not change',
  'no-timestamps': 'the records have no timestamps',
  undecoded: 'some records could not be decoded, so a match may have been missed',
}

/** Previews an offset reset. @throws AppError if it would change nothing, or only some of the selected partitions. */
export async function planReset({ client, connectionId, options }: ClusterContext, request: ResetRequest) {
  const { groupId, strategy } = request
  const selections = request.topics.map((text) => {
    const [topic = '', list] = text.split(':')
    return {
      topic,
      partitions: list?.split(',').map((partition) => (/^\d+$/.test(partition) ? Number(partition) : -1)),
    }
  })
  const topics = selections.map(({ topic }) => topic)
  const plan = await client.offsets.plan(
    { connectionId, groupId, strategy, topics, selected: null, moved: [] },
    options,
  )
  const matches = (
    row: { topic: string; partition: number },
    { topic, partitions }: (typeof selections)[number],
  ) => row.topic === topic && (partitions?.includes(row.partition) ?? true)
  for (const [index, selection] of selections.entries())
    if (
      plan.partitions.filter((row) => matches(row, selection)).length <
      (new Set(selection.partitions).size || 1)
    )
      throw new AppError('not-found', `${request.topics[index]} does not exist. Nothing was changed.`)

  const rows = plan.partitions.filter(
    (row) => selections.length === 0 || selections.some((selection) => matches(row, selection)),
  )
  const failedRow = rows.find(({ error }) => error !== null)
  if (failedRow !== undefined)
    throw new AppError(
      'broker-error',
      `${failedRow.topic}-${failedRow.partition}: ${failedRow.error} Nothing was changed.`,
    )
  const offsets = rows.flatMap(({ topic, partition, newOffset, committedOffset }) =>
    newOffset === null
      ? []
      : { topic, partition, offset: newOffset, metadata: '', expectedOffset: committedOffset },
  )
  if (offsets.length === 0 && strategy.type === 'shift' && rows.length > 0)
    throw new AppError(
      'not-found',
      `Group ${groupId} has no committed offset there, so there is nothing to shift. Specify an offset instead, as in --to ${(rows[0]?.startOffset ?? 0) + Math.max(0, strategy.by)}.`,
    )
  if (offsets.length === 0)
    throw new AppError(
      'not-found',
      `Group ${groupId} has no offsets to reset${selectCaveats(plan.caveats, 'topics').length > 0 ? ' in the topics that you are authorized to describe' : ''}. To create offsets, specify a topic and a position.`,
    )
  const resetTopics = offsets.map(({ topic }) => topic)
  await requirePermissions({ client, connectionId, options }, listResetPermissions(groupId, resetTopics))
  const isNew =
    plan.members.length === 0 && plan.partitions.every(({ committedOffset }) => committedOffset === null)
  return {
    identity: plan.identity,
    caveats: plan.caveats,
    notes: isNew
      ? [await describeNewGroup({ client, connectionId, options }, request)]
      : warnOfRepartitions(rows),
    offsets,
    memberCount: plan.members.length,
    rows: rows.map((row) => ({
      topic: row.topic,
      partition: row.partition,
      committedOffset: row.committedOffset,
      newOffset: row.newOffset,
      readAgain: numberOf(row.readAgain),
      skipped: numberOf(row.skipped),
      note: describeRow(row),
    })),
  }
}

function describeRow({
  note,
  committedOffset,
  readAgain,
  skipped,
  abortedCount,
}: PlannedOffset): string | null {
  const isBound = readAgain.kind !== 'exact' || skipped.kind !== 'exact'
  const notes = [
    ...(note === null ? [] : [NOTES[note]]),
    ...(isBound
      ? [
          `the count is an upper bound: ${committedOffset === null ? 'there is no commit' : 'it counts offsets'}`,
        ]
      : []),
    ...(abortedCount === undefined ? [] : [`${abortedCount} more aborted records with read_uncommitted`]),
  ]
  return notes.length === 0 ? null : notes.join('; ')
}

async function describeNewGroup(
  context: ClusterContext,
  { groupId, strategy }: ResetRequest,
): Promise<string> {
  const { groups } = await context.client.groups.list(
    { connectionId: context.connectionId, omitsOwners: true },
    context.options,
  )
  const ids = groups.map((group) => group.groupId)
  if (ids.includes(groupId)) return `The group ${groupId} has no offsets yet.`
  const nearestId = strategy.type === 'group' ? null : findNearestName(groupId, ids)
  return `The group ${groupId} does not exist, so this creates it.${nearestId === null ? '' : ` Did you mean ${nearestId}?`}`
}
