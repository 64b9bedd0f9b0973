import { formatInteger, plural } from '../../lib/format-number.ts'
import { isInternalTopic, type Lane, type LaneSpan } from './failure.ts'

/** Maximum number of separate lanes. With more lanes, the internal topics share one lane. */
const MAX_LANES = 40

/** Height of the merged lane of the internal topics, in normal lanes. */
const FOLDED_HEIGHT_LANES = 3

/** Leader id of a lane whose partitions have different leaders. */
export const SEVERAL_LEADERS = -1

/** The lanes of a topic. */
export interface PictureRow {
  readonly label: string
  readonly partitions: string
  readonly lanes: readonly (readonly LaneSpan[])[]
  /** The height of the row, as a number of lanes. */
  readonly heightLanes: number
}

export interface PictureRows {
  readonly rows: readonly PictureRow[]
  /** Number of partitions that do not fit. */
  readonly hiddenCount: number
}

export function pictureRows(lanes: readonly Lane[]): PictureRows {
  const internal = lanes.filter(({ topic }) => isInternalTopic(topic))
  const isFolded = lanes.length > MAX_LANES && internal.length > 0
  const separate = isFolded ? lanes.filter(({ topic }) => !isInternalTopic(topic)) : lanes
  const visibleLanes = separate.slice(0, MAX_LANES)
  const rows: PictureRow[] = [...Map.groupBy(visibleLanes, ({ topic }) => topic)].map(([label, own]) => ({
    label,
    partitions: partitionsText(own),
    lanes: own.map(({ spans }) => spans),
    heightLanes: own.length,
  }))
  if (isFolded) {
    const partitions = plural(internal.length, 'partition')
    rows.push({
      label: 'internal topics',
      partitions,
      lanes: [mergeLanes(internal)],
      heightLanes: FOLDED_HEIGHT_LANES,
    })
  }
  return { rows, hiddenCount: separate.length - visibleLanes.length }
}

/** Maximum number of partition numbers in a label. */
const MAX_NUMBERS = 3

function partitionsText(lanes: readonly Lane[]): string {
  return lanes.length > MAX_NUMBERS
    ? `${formatInteger(lanes.length)} partitions`
    : lanes.map(({ partition }) => partition).join(', ')
}

/** Merges lanes into one that is leaderless from the first leader loss to the last election. */
function mergeLanes(lanes: readonly Lane[]): readonly LaneSpan[] {
  const gaps = lanes.map(({ spans }) => {
    const index = spans.findIndex(({ leaderId }) => leaderId === null)
    return { before: spans[index - 1], gap: spans[index], after: spans[index + 1] }
  })
  const sinceMs = Math.min(...gaps.map(({ before }) => before?.untilMs ?? Number.POSITIVE_INFINITY))
  const ends = gaps.map(({ gap }) => gap?.untilMs ?? null)
  const before = { untilMs: sinceMs, leaderId: commonLeader(gaps.map((one) => one.before)) }
  if (ends.includes(null)) return [before, { untilMs: null, leaderId: null }]
  return [
    before,
    { untilMs: Math.max(...ends.map((untilMs) => untilMs ?? 0)), leaderId: null },
    { untilMs: null, leaderId: commonLeader(gaps.map((one) => one.after)) },
  ]
}

function commonLeader(spans: readonly (LaneSpan | undefined)[]): number {
  const ids = new Set(spans.map((span) => span?.leaderId ?? SEVERAL_LEADERS))
  const [id = SEVERAL_LEADERS] = ids
  return ids.size === 1 ? id : SEVERAL_LEADERS
}
