/**
 * The fail-over drill. It notes where both sides and all groups are, reads the target as each group would, and compares
 * that with what the group has yet to read on the source. It joins no group and commits nothing.
 */

import { assert, describeError, partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { approximate, incomplete } from '#contract/caveat'
import type { ServerFinding } from '#contract/kafka/connect'
import type { Drill } from '#contract/kafka/mirror'
import { checkSchemaIds } from './check-schema-ids.ts'
import { withStep } from './drill-steps.ts'
import { findGaps, findOpenTransactions } from './find-gaps.ts'
import { MAX_COMPARED_OFFSETS, readFingerprints, readTraits, type TopicTraits } from './fingerprints.ts'
import { findLost, judgeFailOver } from './match-records.ts'
import type { MirrorView } from './mirror-view.ts'
import { createPace } from './pace.ts'
import {
  explainUnseenCopy,
  NO_BOUNDS,
  onSide,
  readBounds,
  readGroups,
  readTopics,
  waitForCoordinators,
} from './read-sides.ts'
import type { Bounds, DrillCall, GroupOffsets, TargetNote } from './worker-contract.ts'

/** A group in one partition. `resumeOffset` is on the target. */
interface Reader {
  readonly counts: Drill['groups'][number]
  readonly committedOffset: number
  readonly resumeOffset: number | undefined
}

interface Rehearsal extends TopicPartition, Bounds, TopicTraits {
  readonly remote: Bounds
  readonly readers: readonly Reader[]
}

export async function noteTarget(view: MirrorView): Promise<TargetNote> {
  const { partitions, mayHideTopics } = await readTopics(view, 'target')
  const groups = await readGroups(view, 'target')
  await onSide(view, 'target', () => view.readCheckpoints())
  const checkpoints: GroupOffsets = [...view.memory.checkpoints].map(([groupId, ofGroup]) => [
    groupId,
    Object.fromEntries(
      [...ofGroup.values()].map(({ topic, partition, downstreamOffset }) => [
        partitionKey({ topic: view.names.toSourceTopic(topic) ?? '', partition }),
        downstreamOffset,
      ]),
    ),
  ])
  const bounds = await readBounds(view, 'target', partitions)
  const { offsets: committed, activeGroupIds, caveats } = groups
  return {
    bounds: Object.fromEntries(partitions.map(partitionKey).map((key) => [key, bounds.get(key) ?? null])),
    committed,
    checkpoints,
    activeGroupIds,
    mayHideTopics,
    caveats,
  }
}

export async function* runDrill(view: MirrorView, call: DrillCall): AsyncGenerator<Drill> {
  let report = withStep(call.report, 'Note the positions')
  yield report
  const topics = await readTopics(view, 'source')
  await waitForCoordinators(view, 'source', topics)
  await onSide(view, view.names.offsetSyncsSide, () => view.readSyncs())
  // The target comes first, so that the source contains all that the target contains.
  const note = call.note ?? (await noteTarget(view))
  const [bounds, groups] = await Promise.all([
    readBounds(view, 'source', topics.partitions),
    readGroups(view, 'source', { knownIds: call.groupIds }),
  ])
  const laterOffsets = await findLaterOffsets(view, topics.partitions, call.stoppedAtMs)
  report = withStep(report, 'Translate the committed offsets')
  const [committed, checkpoints] = [new Map(note.committed), new Map(note.checkpoints)]
  const members = groups.offsets.map(([groupId, offsets]) => ({
    offsets,
    // A consumer continues at the offset that it finds. Without one, the user commits that of the checkpoint.
    resumeOffsets: { ...checkpoints.get(groupId), ...committed.get(groupId) },
    counts: { groupId, lostCount: 0, repeatedCount: 0, skippedCount: 0 },
  }))
  report.groups = members.map(({ counts }) => counts)
  report.findings = [
    ...findGaps(view, { topics, bounds }),
    ...(await findOpenTransactions(view, { topics, bounds }, { waits: true })).findings,
    ...groups.offsets.flatMap((group) => adviseGroup(view, group, { note, partitions: topics.partitions })),
  ]
  report.caveats = [...topics.caveats, ...groups.caveats, ...note.caveats]
  report = withStep(report, 'Read as each group would, and compare with the source')
  const names = [...topics.counts.keys()]
  const remoteNames = names.filter((topic) => partitionKey({ topic, partition: 0 }) in note.bounds)
  const traitsOf = await readTraits(view, { source: names, target: remoteNames })
  const isDue = createPace()
  for (const [index, partition] of topics.partitions.entries()) {
    if (isDue()) yield { ...report, progressRatio: index / topics.partitions.length }
    const { topic } = partition
    if (note.mayHideTopics && !(partitionKey({ topic, partition: 0 }) in note.bounds)) {
      if (partition.partition === 0)
        report.caveats.push(
          incomplete('hidden', `${topic} is not counted: ${explainUnseenCopy(view, topic)}`),
        )
      continue
    }
    if (partition.partition === 0) report.topics.push({ topic, lostCount: 0, firstLost: null })
    const key = partitionKey(partition)
    const [ownBounds, remote = NO_BOUNDS] = [bounds.get(key), note.bounds[key]]
    const readers = members.flatMap(({ counts, offsets, resumeOffsets }) => {
      const committedOffset = offsets[key]
      return committedOffset === undefined
        ? []
        : [{ counts, committedOffset, resumeOffset: resumeOffsets[key] }]
    })

    const current = report
    const omit = (reason: string) => {
      view.signal.throwIfAborted()
      current.caveats.push(
        incomplete('unreadable', `${topic}-${partition.partition} is not counted: ${reason}`),
      )
    }
    if (ownBounds === undefined || remote === null) omit('its leader does not answer.')
    else
      await rehearse(
        view,
        {
          ...partition,
          ...ownBounds,
          highWatermark: Math.min(ownBounds.highWatermark, laterOffsets.get(key) ?? Number.POSITIVE_INFINITY),
          ...traitsOf(topic),
          remote,
          readers,
        },
        report,
      ).catch((error: unknown) => omit(describeError(error)))
  }
  report = withStep(report, 'Compare the schema ids')
  yield report
  report.findings.push(...(await checkSchemaIds(view, topics)))
  if (view.call.config['transforms']?.trim())
    report.caveats.push(
      approximate(
        'converted',
        'The mirror has transforms. A record that they change or drop can count as skipped or repeated.',
      ),
    )
  yield withStep(report, null)
}

/**
 * Returns, by `partitionKey`, the first record that a producer has created after the source was stopped. The source has
 * received it after its restart, so a fail-over would not lose it. A timestamp in the future proves nothing.
 */
async function findLaterOffsets(
  view: MirrorView,
  partitions: readonly TopicPartition[],
  timestampMs: number | null,
) {
  if (timestampMs === null) return new Map<string, number>()
  const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs }))
  const results = await onSide(view, 'source', () =>
    view.client('source').admin.listOffsets(queries, { signal: view.signal, isolation: 'readUncommitted' }),
  )
  const nowMs = systemRuntime.clock.nowMs()
  return new Map(
    results
      .filter((found) => found.offset >= 0 && found.timestampMs <= nowMs)
      .map((found) => [partitionKey(found), found.offset]),
  )
}

/** Adds the counts of one partition to the report. */
async function rehearse(view: MirrorView, rehearsal: Rehearsal, report: Drill): Promise<void> {
  const { topic, partition, start, highWatermark: end, remote, readers, isCompacted } = rehearsal
  const remoteEnd = remote.highWatermark
  const position = view.findPosition(rehearsal)
  // Without a position, the offset syncs belong to a topic that was replaced.
  const translate = (offset: number) => position && view.memory.translator.translate(rehearsal, offset)
  const translateExactly = (offset: number) => {
    const translation = translate(offset)
    return translation?.maxRepeatedCount === 0 ? translation.offset : undefined
  }
  const claimed = remoteEnd === 0 ? start : Math.min(end, Math.max(start, position?.confirmed ?? 0))
  // An offset sync can name copies that are not committed, or that the target has lost. Then the records decide.
  const isProven = (translate(claimed)?.offset ?? 0) <= remote.end
  const confirmed = isProven ? claimed : Math.max(start, claimed - MAX_COMPARED_OFFSETS)
  const placed = readers.flatMap(({ resumeOffset, ...reader }) =>
    resumeOffset === undefined ? [] : [{ ...reader, resumeOffset }],
  )
  const lowest = Math.min(confirmed, ...placed.map(({ committedOffset }) => committedOffset))
  const from = Math.max(start, lowest, claimed - MAX_COMPARED_OFFSETS)
  const to = Math.min(end, claimed + MAX_COMPARED_OFFSETS)
  const confirmedOnTarget = translate(confirmed)?.offset ?? 0
  const remoteLowest = Math.min(
    translate(lowest)?.offset ?? 0,
    ...placed.map(({ resumeOffset }) => resumeOffset),
  )
  const remoteFrom = Math.max(remoteLowest, remoteEnd - 2 * MAX_COMPARED_OFFSETS)
  const { source, target } = await readFingerprints(view, {
    source: { ...rehearsal, from, to },
    target: { ...rehearsal, ...remote, from: remoteFrom, to: remoteEnd },
  })
  const after = (records: typeof source, offset: number) =>
    records.filter((record) => record.offset >= offset)
  const lost = findLost(
    { source: after(source, confirmed), target: after(target, confirmedOnTarget) },
    confirmed,
  )
  if (to < end)
    report.caveats.push(
      approximate(
        'limited',
        `In ${topic}-${partition}, the lost records after the first ${MAX_COMPARED_OFFSETS} are counted by their offsets.`,
      ),
    )
  const counts = report.topics.at(-1)
  assert(counts?.topic === topic, 'the partitions of a topic follow each other')
  if (lost.length + end - to > 0) {
    counts.lostCount += lost.length + end - to
    counts.firstLost ??= { partition, offset: lost[0]?.offset ?? to }
  }
  for (const reader of readers)
    reader.counts.lostCount +=
      after(lost, reader.committedOffset).length + Math.max(0, end - Math.max(to, reader.committedOffset))
  for (const { counts: ofGroup, committedOffset, resumeOffset } of placed) {
    if (Math.max(start, committedOffset) < from || resumeOffset < remoteFrom) {
      report.caveats.push(
        incomplete(
          'limited',
          `${ofGroup.groupId} is not counted in ${topic}-${partition}: it is more than ${MAX_COMPARED_OFFSETS} offsets behind the mirror.`,
        ),
      )
      continue
    }
    const { repeatedCount, skippedCount } = judgeFailOver(
      { source: after(source, committedOffset), target },
      {
        firstLostOffset: lost[0]?.offset ?? to,
        isCompacted,
        resumeOffset,
        exactOffset: translateExactly(committedOffset),
        sourceStartOffset: translateExactly(start),
      },
    )
    ofGroup.repeatedCount += repeatedCount
    ofGroup.skippedCount += skippedCount
  }
}

function adviseGroup(
  { call }: MirrorView,
  [groupId, offsets]: GroupOffsets[number],
  { note, partitions }: { readonly note: TargetNote; readonly partitions: readonly TopicPartition[] },
): ServerFinding[] {
  const { name } = call.target
  const [committed = {}, checkpoints = {}] = [note.committed, note.checkpoints].map(
    (all) => all.find(([id]) => id === groupId)?.[1],
  )
  // A group reads all partitions of its topics, also those in which it has not committed yet.
  const topics = new Set(partitions.filter((row) => partitionKey(row) in offsets).map(({ topic }) => topic))
  const keys = partitions.filter(({ topic }) => topics.has(topic)).map(partitionKey)
  const uncommitted = keys.filter((key) => {
    const { start, highWatermark } = note.bounds[key] ?? NO_BOUNDS
    return (
      !(key in committed) && (key in offsets ? note.bounds[key]?.highWatermark !== 0 : highWatermark > start)
    )
  })
  const unplacedCount = uncommitted.filter((key) => !(key in checkpoints)).length
  const outsideCount = keys.filter((key) => {
    const [offset, bounds] = [committed[key] ?? checkpoints[key], note.bounds[key]]
    return offset !== undefined && bounds && (offset < bounds.start || offset > bounds.highWatermark)
  }).length
  const warn = (text: string, fix: string) => [{ level: 'warning', text, fix } as const]
  if (unplacedCount > 0)
    return warn(
      `${groupId} has no offset on ${name} for ${unplacedCount} of its partitions.`,
      'There, auto.offset.reset decides whether it repeats or skips all records. They are not counted.',
    )
  if (outsideCount > 0)
    return warn(
      `The offset of ${groupId} on ${name} is out of range in ${outsideCount} of its partitions.`,
      'There, auto.offset.reset decides where it continues, so it can repeat or skip more records than are counted.',
    )
  if (call.syncsGroupOffsets && note.activeGroupIds.includes(groupId))
    return warn(`${groupId} does not receive its offsets.`, `The group has members on ${name}.`)
  return uncommitted.length === 0
    ? []
    : warn(
        `The offsets of ${groupId} are not committed on ${name}.`,
        'Commit the checkpoint offsets before its consumers start there.',
      )
}
