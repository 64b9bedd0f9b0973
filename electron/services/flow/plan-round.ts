/**
 * Divides the rest of a trace's budget for one round. Small topics cost round trips, so hundreds are read together. Large topics
 * cost bytes, so a few are read at a time. Both kinds are read side by side with half of the bytes each, so that neither can
 * keep the other from being read.
 */
import { MIB } from '#broker/base'
import type { ScanRange } from '#contract/kafka/messages'
import type { SearchBudget } from '#contract/types/search-plan'
import { countOffsets } from '../../engines/read/index.ts'

/** The share of a topic in one round. A smaller one is not worth a request, and a larger one delays the other topics. */
const SHARE_LIMITS = { minBytes: MIB, maxBytes: 256 * MIB, minMs: 200, maxMs: 15_000 }
/** The topics of a group are in memory together. A topic with more offsets is large. */
const GROUP_LIMITS = { offsetCount: 25_000, partitionCount: 1_000, topicCount: 400 }
const PARALLEL_GROUPS = 4

/** Groups of topics, of which `parallelCount` are read at a time. */
export interface Lane<Topic> {
  readonly groups: readonly (readonly Topic[])[]
  readonly parallelCount: number
  /** Of each topic. */
  readonly share: SearchBudget
}

export function isLargeTopic({ ranges }: { readonly ranges: readonly ScanRange[] }): boolean {
  return countOffsets(ranges) > GROUP_LIMITS.offsetCount
}

export function planRound<Topic extends { readonly ranges: readonly ScanRange[] }>(
  topics: readonly Topic[],
  rest: SearchBudget,
): Lane<Topic>[] {
  const lanes = [
    topics.filter(isLargeTopic).map((topic) => [topic]),
    groupSmallTopics(topics.filter((topic) => !isLargeTopic(topic))),
  ].filter((groups) => groups.length > 0)
  const { minBytes, maxBytes, minMs, maxMs } = SHARE_LIMITS
  return lanes.map((groups) => ({
    groups,
    parallelCount: PARALLEL_GROUPS,
    share: {
      sizeBytes: Math.ceil(clamp(rest.sizeBytes / lanes.length / groups.flat().length, minBytes, maxBytes)),
      durationMs: clamp(rest.durationMs * Math.min(1, PARALLEL_GROUPS / groups.length), minMs, maxMs),
    },
  }))
}

function groupSmallTopics<Topic extends { readonly ranges: readonly ScanRange[] }>(
  topics: readonly Topic[],
): Topic[][] {
  const groups: { topics: Topic[]; offsetCount: number; partitionCount: number }[] = []
  for (const topic of topics) {
    const [offsetCount, partitionCount] = [countOffsets(topic.ranges), topic.ranges.length]
    const group = groups.at(-1)
    if (
      group === undefined ||
      group.topics.length >= GROUP_LIMITS.topicCount ||
      group.offsetCount + offsetCount > GROUP_LIMITS.offsetCount ||
      group.partitionCount + partitionCount > GROUP_LIMITS.partitionCount
    ) {
      groups.push({ topics: [topic], offsetCount, partitionCount })
    } else {
      group.topics.push(topic)
      group.offsetCount += offsetCount
      group.partitionCount += partitionCount
    }
  }
  return groups.map((group) => group.topics)
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value))
}
