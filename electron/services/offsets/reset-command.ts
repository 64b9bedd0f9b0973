/** Builds the Kafka CLI command that is equivalent to an offset reset plan. */
import type { PlannedOffset, ResetStrategy } from '#contract/offsets'
import { type ClusterAddress, kafkaCommand } from '../cluster-access.ts'

const SECOND_MS = 1_000

/** The file name that is passed to `--from-file`. */
export const OFFSETS_FILE = 'offsets.csv'

export interface ResetCommand {
  /** Null if the tool cannot make this change. */
  readonly command: string | null
  /**
   * Content of `OFFSETS_FILE`, with one `topic,partition,offset` line per partition. Null if the command needs no file.
   */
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
  const strategyOptions = hasManualOffsets
    ? null
    : isShareGroup
      ? shareGroupArguments(plan)
      : strategyArguments(plan.strategy)
  if (strategyOptions === null && isShareGroup) return { command: null, file: null }
  const scope =
    strategyOptions === null
      ? ['--from-file', OFFSETS_FILE]
      : [...scopeArguments(partitions), ...strategyOptions]
  const options = ['--group', groupId, '--reset-offsets', ...scope, '--execute']
  return {
    command: kafkaCommand(address, [groupTool(plan), ...options]),
    file: strategyOptions === null ? toCsv(partitions) : null,
  }
}

/** Returns the CLI options for a strategy, or null if the tool has no equivalent. */
function strategyArguments(strategy: ResetStrategy): readonly string[] | null {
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

/**
 * Returns the CLI options for a share group, or null. `kafka-share-groups` supports only `--to-earliest`, `--to-latest`
 * and `--to-datetime`.
 */
function shareGroupArguments({
  strategy,
  nowMs,
}: {
  readonly strategy: ResetStrategy
  readonly nowMs: number
}): readonly string[] | null {
  if (strategy.type === 'ago')
    return strategyArguments({ type: 'time', timestampMs: nowMs - strategy.durationMs })
  return ['earliest', 'latest', 'time'].includes(strategy.type) ? strategyArguments(strategy) : null
}

/** Returns `--topic orders` for a whole topic, or `--topic orders:0,2` for some of its partitions. */
function scopeArguments(partitions: readonly PlannedOffset[]): readonly string[] {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic)
  return [...byTopic].flatMap(([topic, topicPartitions]) => {
    const selectedPartitions = topicPartitions.filter(({ isSelected }) => isSelected)
    if (selectedPartitions.length === 0) return []
    const isWholeTopic = selectedPartitions.length === topicPartitions.length
    return [
      '--topic',
      isWholeTopic ? topic : `${topic}:${selectedPartitions.map(({ partition }) => partition).join(',')}`,
    ]
  })
}

function toCsv(partitions: readonly PlannedOffset[]): string {
  return partitions
    .flatMap(({ topic, partition, newOffset }) =>
      newOffset === null ? [] : [`${topic},${partition},${newOffset}\n`],
    )
    .join('')
}
