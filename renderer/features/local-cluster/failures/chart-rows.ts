import { formatInteger, plural } from '#broker/data'
import { isInternalTopic, type Lane, type LaneSpan } from './failure.ts'

/**
 * Maximum number of lanes (one per partition) in the failure chart. If there are more partitions, the internal topics
 * are merged into one lane.
 */
const MAX_LANES = 40

/** Height of the merged lane for internal topics, as a multiple of the normal lane height. */
const MERGED_LANE_HEIGHT = 3

/** Placeholder leader id for a merged lane whose partitions have different leaders. */
export const SEVERAL_LEADERS = -1

/** One row of the failure chart: a topic, with one lane per partition. */
export interface ChartRow {
  readonly label: string
  readonly partitionsLabel: string
  readonly lanes: readonly (readonly LaneSpan[])[]
  /** The height of the row, as a number of lanes. */
  readonly heightInLanes: number
}

export interface ChartRows {
  readonly rows: readonly ChartRow[]
  /** Number of partitions that are hidden because the chart shows at most `MAX_LANES` lanes. */
  readonly hiddenCount: number
}

export function buildChartRows(lanes: readonly Lane[]): ChartRows {
  const internalLanes = lanes.filter(({ topic }) => isInternalTopic(topic))
  const shouldMergeInternal = lanes.length > MAX_LANES && internalLanes.length > 0
  const separateLanes = shouldMergeInternal ? lanes.filter(({ topic }) => !isInternalTopic(topic)) : lanes
  const visibleLanes = separateLanes.slice(0, MAX_LANES)
  const rows: ChartRow[] = [...Map.groupBy(visibleLanes, ({ topic }) => topic)].map(
    ([label, topicLanes]) => ({
      label,
      partitionsLabel: partitionsText(topicLanes),
      lanes: topicLanes.map(({ spans }) => spans),
      heightInLanes: topicLanes.length,
    }),
  )
  if (shouldMergeInternal) {
    const partitionsLabel = plural(internalLanes.length, 'partition')
    rows.push({
      label: 'internal topics',
      partitionsLabel,
      lanes: [mergeLanes(internalLanes)],
      heightInLanes: MERGED_LANE_HEIGHT,
    })
  }
  return { rows, hiddenCount: separateLanes.length - visibleLanes.length }
}

/** Maximum number of partition numbers in a label. */
const MAX_LISTED_PARTITIONS = 3

function partitionsText(lanes: readonly Lane[]): string {
  return lanes.length > MAX_LISTED_PARTITIONS
    ? `${formatInteger(lanes.length)} partitions`
    : lanes.map(({ partition }) => partition).join(', ')
}

/**
 * Merges several lanes into one. The merged lane is leaderless from the time when the first partition lost its leader
 * until the last election.
 */
function mergeLanes(lanes: readonly Lane[]): readonly LaneSpan[] {
  const gaps = lanes.map(({ spans }) => {
    const index = spans.findIndex(({ leaderId }) => leaderId === null)
    return { before: spans[index - 1], gap: spans[index], after: spans[index + 1] }
  })
  const gapStartMs = Math.min(...gaps.map(({ before }) => before?.untilMs ?? Number.POSITIVE_INFINITY))
  const gapEndTimes = gaps.map(({ gap }) => gap?.untilMs ?? null)
  const before = { untilMs: gapStartMs, leaderId: commonLeaderId(gaps.map((laneGap) => laneGap.before)) }
  if (gapEndTimes.includes(null)) return [before, { untilMs: null, leaderId: null }]
  return [
    before,
    { untilMs: Math.max(...gapEndTimes.map((untilMs) => untilMs ?? 0)), leaderId: null },
    { untilMs: null, leaderId: commonLeaderId(gaps.map((laneGap) => laneGap.after)) },
  ]
}

function commonLeaderId(spans: readonly (LaneSpan | undefined)[]): number {
  const ids = new Set(spans.map((span) => span?.leaderId ?? SEVERAL_LEADERS))
  const [id = SEVERAL_LEADERS] = ids
  return ids.size === 1 ? id : SEVERAL_LEADERS
}
