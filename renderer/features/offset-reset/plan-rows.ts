/**
 * Builds the table rows of the offset reset page: one per topic and one per partition. They show the planned offsets,
 * or the result after the reset.
 */

import { exactFigure, type Figure, sumFigures } from '#contract/figure'
import type { GroupPartition } from '#contract/kafka/groups'
import { boundRereadAndSkipped, type OffsetsResult, type PlannedOffset } from '#contract/kafka/offsets'
import { partitionKey } from './draft.ts'

/** A reading can have begun before the reset, although its time is later. */
const READ_MARGIN_MS = 2_000

export interface Totals {
  readonly readAgain: Figure
  readonly skipped: Figure
}

export interface TopicRow extends Totals {
  readonly kind: 'topic'
  readonly topic: string
  readonly partitions: readonly PlannedOffset[]
  /** Number of selected partitions. */
  readonly selectedCount: number
  readonly isCollapsed: boolean
}

export interface PartitionRow {
  readonly kind: 'partition'
  readonly plannedOffset: PlannedOffset
  readonly isSelected: boolean
}

export type PlanRow = TopicRow | PartitionRow

export function calculateTotals(partitions: readonly PlannedOffset[]): Totals {
  const sum = (field: 'readAgain' | 'skipped') =>
    sumFigures(
      partitions.map((row) => row[field]),
      partitions[0]?.[field].readAtMs ?? 0,
    )
  return { readAgain: sum('readAgain'), skipped: sum('skipped') }
}

/** Returns the total lag that the group will have after the reset. */
export function lagAfterReset(partitions: readonly PlannedOffset[]): number {
  return partitions.reduce((sum, { newOffset, committedOffset, endOffset }) => {
    const offset = newOffset ?? committedOffset
    return offset === null || endOffset === null ? sum : sum + Math.max(0, endOffset - Number(offset))
  }, 0)
}

/** Returns each topic row followed by its partition rows. The partitions of collapsed topics are omitted. */
export function buildPlanRows(
  partitions: readonly PlannedOffset[],
  options: {
    readonly isSelected: (plannedOffset: PlannedOffset) => boolean
    readonly isCollapsed: (topic: string, selectedCount: number) => boolean
  },
): readonly PlanRow[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].flatMap(([topic, topicPartitions]): PlanRow[] => {
    const selectedCount = topicPartitions.filter(options.isSelected).length
    const isCollapsed = options.isCollapsed(topic, selectedCount)
    const partitionRows = topicPartitions.map(
      (plannedOffset): PartitionRow => ({
        kind: 'partition',
        plannedOffset,
        isSelected: options.isSelected(plannedOffset),
      }),
    )
    const row: TopicRow = {
      kind: 'topic',
      topic,
      partitions: topicPartitions,
      selectedCount,
      isCollapsed,
      ...calculateTotals(topicPartitions),
    }
    return isCollapsed ? [row] : [row, ...partitionRows]
  })
}

export function getRowKey(row: PlanRow): string {
  return row.kind === 'topic' ? row.topic : partitionKey(row.plannedOffset)
}

/**
 * Converts the result of an applied reset to `PlannedOffset` objects, where `committedOffset` is the offset before the
 * reset and `newOffset` is the applied offset.
 */
export function withAppliedResult(
  partitions: readonly PlannedOffset[],
  result: Pick<OffsetsResult, 'partitions'>,
): readonly PlannedOffset[] {
  const resultByKey = new Map(result.partitions.map((row) => [partitionKey(row), row]))
  return partitions.map((plannedOffset): PlannedOffset => {
    const { abortedCount: _, ...planned } = plannedOffset
    const { readAtMs } = planned.readAgain
    const unchangedOffset = {
      ...planned,
      newOffset: null,
      readAgain: exactFigure(0, readAtMs),
      skipped: exactFigure(0, readAtMs),
    }
    const partitionResult = resultByKey.get(partitionKey(plannedOffset))
    if (partitionResult === undefined) return { ...unchangedOffset, isSelected: false, note: null }
    const { previousOffset, committedOffset, error } = partitionResult
    if (error !== null || committedOffset === null)
      return { ...unchangedOffset, committedOffset: previousOffset, isSelected: true, note: null, error }
    // The records of the plan were counted, so its figures are the better ones.
    if (previousOffset === planned.committedOffset && committedOffset === planned.newOffset)
      return { ...plannedOffset, isSelected: true, error: null }
    const from = previousOffset === null ? null : Number(previousOffset)
    const to = Number(committedOffset)
    const { startOffset, endOffset } = plannedOffset
    return {
      ...unchangedOffset,
      isSelected: true,
      committedOffset: previousOffset,
      newOffset: to,
      ...boundRereadAndSkipped(
        { from, to },
        { startOffset: startOffset ?? 0, endOffset: endOffset ?? to, readAtMs },
      ),
      error: null,
    }
  })
}

/** True if a reading from after the reset has other offsets than the reset wrote. */
export function hasMovedSince(
  { appliedAtMs, partitions }: Pick<OffsetsResult, 'appliedAtMs' | 'partitions'>,
  group: {
    readonly sampledAtMs: number
    readonly partitions: readonly Pick<GroupPartition, 'topic' | 'partition' | 'committedOffset'>[]
  },
): boolean {
  if (group.sampledAtMs <= Number(appliedAtMs) + READ_MARGIN_MS) return false
  const offsets = new Map(group.partitions.map((row) => [partitionKey(row), row.committedOffset]))
  return partitions.some((row) => {
    const offset = offsets.get(partitionKey(row)) ?? null
    return row.error === null && offset !== null && String(offset) !== String(row.committedOffset)
  })
}
