/** Builds the Kafka CLI command that is equivalent to an offset reset plan. */
import { SECOND_MS } from '#broker/base'
import type { PlannedOffset, ResetStrategy } from '#contract/kafka/offsets'
import { type ClusterAddress, formatKafkaCommand, type GroupState } from '../../engines/cluster/index.ts'

/** The file name that is passed to `--from-file`. */
export const OFFSETS_FILE = 'offsets.csv'

export interface ResetCommand {
  /** Null if the Kafka command-line tool cannot make this change. */
  readonly command: string | null
  /**
   * Content of `OFFSETS_FILE`, with one `topic,partition,offset` line per partition. Null if the command needs no file.
   */
  readonly file: string | null
}

/** Returns the Kafka command-line tool for the group type. */
export function groupToolName({
  isShareGroup,
  isStreamsGroup,
}: Pick<GroupState, 'isShareGroup' | 'isStreamsGroup'>): string {
  if (isStreamsGroup) return 'kafka-streams-groups.sh'
  return isShareGroup ? 'kafka-share-groups.sh' : 'kafka-consumer-groups.sh'
}

export function buildResetCommand(
  plan: {
    readonly groupId: string
    readonly isShareGroup: boolean
    readonly isStreamsGroup?: boolean
    readonly strategy: ResetStrategy
    readonly partitions: readonly PlannedOffset[]
    readonly hasManualOffsets: boolean
    readonly nowMs: number
  },
  address: ClusterAddress,
): ResetCommand {
  const { groupId, isShareGroup, partitions, hasManualOffsets } = plan
  const strategyArgs = hasManualOffsets
    ? null
    : isShareGroup
      ? shareGroupArguments(plan)
      : strategyArguments(plan.strategy)
  if (strategyArgs === null && isShareGroup) return { command: null, file: null }
  const scope =
    strategyArgs === null
      ? ['--from-file', OFFSETS_FILE]
      : [...scopeArguments(partitions, plan.isStreamsGroup ? '--input-topic' : '--topic'), ...strategyArgs]
  const options = ['--group', groupId, '--reset-offsets', ...scope, '--execute']
  return {
    command: formatKafkaCommand(address, [groupToolName(plan), ...options]),
    file: strategyArgs === null ? toCsv(partitions) : null,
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
function scopeArguments(partitions: readonly PlannedOffset[], flag: string): readonly string[] {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic)
  return [...byTopic].flatMap(([topic, topicPartitions]) => {
    const selectedPartitions = topicPartitions.filter(({ isSelected }) => isSelected)
    if (selectedPartitions.length === 0) return []
    const isWholeTopic = selectedPartitions.length === topicPartitions.length
    return [
      flag,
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
