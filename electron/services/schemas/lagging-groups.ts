/** Finds the consumer groups that have lag, and estimates which schema versions their unread records use. */

import { type Clock, partitionKey, type Random } from '#broker/base'
import { type KafkaClient, readRecord } from '#broker/client'
import type { WithCaveats } from '#contract/caveat'
import type { LaggingGroup } from '#contract/kafka/schemas'
import { GroupId } from '#contract/values'
import {
  computeLag,
  type GroupWithOffsets,
  listGroupsOfAllCoordinators,
  listUnreadGroups,
  readEndOffsets,
  readGroupsWithOffsets,
} from '../../engines/cluster/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { payloadsOf } from './newest-payloads.ts'
import type { SubjectTopics } from './subject-topics.ts'
import { estimateVersions, planSamples, type Sample, type UnreadRange } from './unread-versions.ts'

/** Maximum number of records that are read in parallel. */
const MAX_PARALLEL_READS = 8

/** Maximum time to read one record. A record that cannot be read is left out of the estimate. */
const READ_TIMEOUT_MS = 3_000

export interface LaggingGroupsOptions extends SubjectTopics {
  readonly client: KafkaClient
  readonly runtime: { readonly clock: Clock; readonly random: Random }
  readonly signal: AbortSignal
}

interface GroupLag {
  readonly groupId: string
  readonly topic: string
  readonly lagRecords: number
  readonly ranges: readonly UnreadRange[]
}

/** Returns the groups that have unread records in the topics, highest lag first. */
export async function readLaggingGroups(options: LaggingGroupsOptions): Promise<WithCaveats<LaggingGroup[]>> {
  const { client, topics, signal } = options
  if (topics.length === 0) return { value: [], caveats: [] }
  const listing = await listGroupsOfAllCoordinators(client, { signal })
  const groupsWithOffsets = await readGroupsWithOffsets(
    client,
    listing.groups.map(({ groupId }) => groupId),
    { signal },
  )
  const lags = await readLags(groupsWithOffsets, options)
  const samples = await inParallel(
    planSamples(lags.flatMap(({ ranges }) => ranges)),
    MAX_PARALLEL_READS,
    (recordPosition) => readSample(recordPosition, options),
  )
  const value = lags
    .toSorted((a, b) => b.lagRecords - a.lagRecords)
    .map(({ groupId, topic, lagRecords, ranges }) => ({
      groupId: GroupId.parse(groupId),
      topic,
      lagRecords,
      versions: estimateVersions({ ranges, lagRecords }, samples),
    }))
  return { value, caveats: listUnreadGroups(listing, groupsWithOffsets) }
}

/** Returns one entry for each group and topic with unread records. */
async function readLags(
  groups: readonly GroupWithOffsets[],
  { client, topics, signal }: LaggingGroupsOptions,
): Promise<readonly GroupLag[]> {
  const groupTopics = groups.flatMap(({ group, offsets }) =>
    topics.map((topic) => ({
      group,
      topic,
      offsets: offsets.filter((committedOffset) => committedOffset.topic === topic),
    })),
  )
  const endOffsets = await readEndOffsets(
    client,
    groupTopics.flatMap(({ offsets }) => offsets),
    signal,
  )
  return groupTopics.flatMap(({ group, topic, offsets }) => {
    const ranges = offsets.flatMap((committedOffset): readonly UnreadRange[] => {
      const endOffset = endOffsets.get(partitionKey(committedOffset))
      const lag = computeLag(group, committedOffset, endOffset ?? null)
      return endOffset === undefined || lag === null || lag === 0
        ? []
        : [{ topic, partition: committedOffset.partition, startOffset: endOffset - lag, endOffset }]
    })
    const lagRecords = ranges.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0)
    return lagRecords === 0 ? [] : [{ groupId: group.groupId, topic, lagRecords, ranges }]
  })
}

/**
 * Reads one record and returns its schema version. The version is null if the record does not use a schema of the
 * subject, or if the record cannot be read.
 */
async function readSample(
  recordPosition: Omit<Sample, 'version'>,
  { client, runtime, part, versionsByIdOrGuid, signal }: LaggingGroupsOptions,
): Promise<Sample> {
  const address = { ...recordPosition, topicId: null }
  const readResult = await readRecord(client, address, { runtime, signal, timeoutMs: READ_TIMEOUT_MS }).catch(
    (error: unknown) => {
      if (signal.aborted) throw error
      return null
    },
  )
  if (readResult === null) return { ...recordPosition, version: null }
  const [version = null] = payloadsOf(readResult.record, part).flatMap(({ schemaIdOrGuid }) =>
    schemaIdOrGuid === null ? [] : (versionsByIdOrGuid.get(schemaIdOrGuid) ?? []),
  )
  return { ...recordPosition, version }
}
