/** The rows of the reset: one for each topic and partition, with the plan or the result. */
import { countEffect, type OffsetsResult, type PlannedOffset } from '#contract/offsets'
import { keyOf } from './draft.ts'

export interface Totals {
  readonly readAgainCount: number
  readonly skippedCount: number
  /** Partitions with a new offset. */
  readonly changedCount: number
}

export interface TopicRow extends Totals {
  readonly kind: 'topic'
  readonly topic: string
  readonly partitions: readonly PlannedOffset[]
  /** Number of selected partitions. */
  readonly selectedCount: number
  readonly isFolded: boolean
}

export interface PartitionRow {
  readonly kind: 'partition'
  readonly planned: PlannedOffset
  readonly isSelected: boolean
}

export type PlanRow = TopicRow | PartitionRow

export function totalsOf(partitions: readonly PlannedOffset[]): Totals {
  let readAgainCount = 0
  let skippedCount = 0
  let changedCount = 0
  for (const planned of partitions) {
    readAgainCount += planned.readAgainCount
    skippedCount += planned.skippedCount
    if (planned.newOffset !== null) changedCount += 1
  }
  return { readAgainCount, skippedCount, changedCount }
}

/** Records between the offsets of the group and the log ends, after the change. */
export function lagAfter(partitions: readonly PlannedOffset[]): number {
  return partitions.reduce((sum, { newOffset, committedOffset, endOffset }) => {
    const offset = newOffset ?? committedOffset
    return offset === null || endOffset === null ? sum : sum + Math.max(0, endOffset - Number(offset))
  }, 0)
}

/** The rows by topic. The partitions of collapsed topics are omitted. */
export function planRows(
  partitions: readonly PlannedOffset[],
  options: {
    readonly isSelected: (planned: PlannedOffset) => boolean
    readonly isFolded: (topic: string, selectedCount: number) => boolean
  },
): readonly PlanRow[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].flatMap(([topic, ofTopic]): PlanRow[] => {
    const selectedCount = ofTopic.filter(options.isSelected).length
    const isFolded = options.isFolded(topic, selectedCount)
    const rows = ofTopic.map(
      (planned): PartitionRow => ({
        kind: 'partition',
        planned,
        isSelected: options.isSelected(planned),
      }),
    )
    const row: TopicRow = {
      kind: 'topic',
      topic,
      partitions: ofTopic,
      selectedCount,
      isFolded,
      ...totalsOf(ofTopic),
    }
    return isFolded ? [row] : [row, ...rows]
  })
}

export function rowKeyOf(row: PlanRow): string {
  return row.kind === 'topic' ? row.topic : keyOf(row.planned)
}

/** Converts the result of an applied reset to plan rows, with the previous offset in the Committed column. */
export function withResult(
  partitions: readonly PlannedOffset[],
  result: Pick<OffsetsResult, 'partitions'>,
): readonly PlannedOffset[] {
  const resultByKey = new Map(result.partitions.map((row) => [keyOf(row), row]))
  return partitions.map((planned): PlannedOffset => {
    const unchanged = { ...planned, newOffset: null, readAgainCount: 0, skippedCount: 0 }
    const applied = resultByKey.get(keyOf(planned))
    if (applied === undefined) return { ...unchanged, isSelected: false, note: null }
    const { previousOffset, committedOffset, error } = applied
    if (error !== null || committedOffset === null)
      return { ...unchanged, committedOffset: previousOffset, isSelected: true, note: null, error }
    const from = previousOffset === null ? null : Number(previousOffset)
    const to = Number(committedOffset)
    const { startOffset, endOffset } = planned
    return {
      ...unchanged,
      isSelected: true,
      committedOffset: previousOffset,
      newOffset: to,
      ...countEffect({ from, to }, { startOffset: startOffset ?? 0, endOffset: endOffset ?? to }),
      error: null,
    }
  })
}
