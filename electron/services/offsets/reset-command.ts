/** The Kafka CLI command that makes the same change as a plan. */
import type { PlannedOffset, ResetStrategy } from '#contract/offsets'
import { type ClusterAddress, kafkaCommand } from '../cluster-access.ts'

const SECOND_MS = 1_000

/** File name in commands that need one. */
export const OFFSETS_FILE = 'offsets.csv'

export interface ResetCommand {
  /** Null if the tool cannot make this change. */
  readonly command: string | null
  /** Content of `OFFSETS_FILE`, with lines of topic, partition and offset; null if the command needs none. */
  readonly file: string | null
}

/** Returns the Kafka command-line tool for the group type. */
export function groupTool({ isShareGroup }: { readonly isShareGroup: boolean }): string {
  return isShareGroup ? 'kafka-share-groups.sh' : 'kafka-consumer-groups.sh'
}

export function resetCommand(
  plan: {
    readonly groupId: string
    readonly isShareGroup: boolean
    readonly strategy: ResetStrategy
    readonly partitions: readonly PlannedOffset[]
    readonly hasManualOffsets: boolean
    readonly nowMs: number
  },
  address: ClusterAddress,
): ResetCommand {
  const { groupId, isShareGroup, partitions, hasManualOffsets } = plan
  const target = hasManualOffsets
    ? null
    : isShareGroup
      ? shareGroupArguments(plan)
      : targetArguments(plan.strategy)
  if (target === null && isShareGroup) return { command: null, file: null }
  const scope = target === null ? ['--from-file', OFFSETS_FILE] : [...scopeArguments(partitions), ...target]
  const options = ['--group', groupId, '--reset-offsets', ...scope, '--execute']
  return {
    command: kafkaCommand(address, [groupTool(plan), ...options]),
    file: target === null ? toCsv(partitions) : null,
  }
}

/** Null if the tool has no equivalent strategy. */
function targetArguments(strategy: ResetStrategy): readonly string[] | null {
  switch (strategy.type) {
    case 'earliest':
      return ['--to-earliest']
    case 'latest':
      return ['--to-latest']
    case 'offset':
      return ['--to-offset', String(strategy.offset)]
    case 'shift':
      return ['--shift-by', String(strategy.by)]
    case 'time':
      return ['--to-datetime', new Date(strategy.timestampMs).toISOString()]
    case 'ago':
      return ['--by-duration', `PT${strategy.durationMs / SECOND_MS}S`]
    case 'group':
    case 'snapshot':
    case 'file':
    case 'match':
      return null
  }
}

/** `kafka-share-groups` has fewer options: earliest, latest, and a time. */
function shareGroupArguments({
  strategy,
  nowMs,
}: {
  readonly strategy: ResetStrategy
  readonly nowMs: number
}): readonly string[] | null {
  if (strategy.type === 'ago')
    return targetArguments({ type: 'time', timestampMs: nowMs - strategy.durationMs })
  return ['earliest', 'latest', 'time'].includes(strategy.type) ? targetArguments(strategy) : null
}

/** `--topic orders` for a whole topic, `--topic orders:0,2` for some of its partitions. */
function scopeArguments(partitions: readonly PlannedOffset[]): readonly string[] {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic)
  return [...byTopic].flatMap(([topic, rows]) => {
    const selected = rows.filter(({ isSelected }) => isSelected)
    if (selected.length === 0) return []
    const isWhole = selected.length === rows.length
    return ['--topic', isWhole ? topic : `${topic}:${selected.map(({ partition }) => partition).join(',')}`]
  })
}

function toCsv(partitions: readonly PlannedOffset[]): string {
  return partitions
    .flatMap(({ topic, partition, newOffset }) =>
      newOffset === null ? [] : [`${topic},${partition},${newOffset}\n`],
    )
    .join('')
}
