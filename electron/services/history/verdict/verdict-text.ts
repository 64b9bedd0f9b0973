/** The reason for a verdict, as a clause whose subject is the group. */
import { assertNever } from '#broker/base'
import { formatDuration, formatRate } from '#broker/data'
import { type Figure, formatFigure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import type { VerdictCause } from '#contract/types/verdict'
import { forecastText } from '#logic/health/forecast-text'
import type { GroupProgress } from './progress.ts'

/** After this time, more watching is not what is missing. */
const LONG_WATCH_MS = 180_000

interface Evidence {
  readonly stats: Pick<GroupStats, 'forecast' | 'readPerSecond' | 'writtenPerSecond'>
  readonly progress: GroupProgress
  /** The seconds without a commit. */
  readonly silence: Figure
  readonly topic: string
  readonly partition: number
}

export function explainVerdict(
  cause: VerdictCause,
  { stats, progress, silence, topic, partition }: Evidence,
): string {
  const name = `${topic}-${partition}`
  const { forecast, readPerSecond, writtenPerSecond } = stats
  const wait = () => formatFigure(silence, (seconds) => formatDuration(seconds * 1_000))
  switch (cause) {
    case 'passedOver':
      return 'its consumer has read newer records in other partitions'
    case 'noProgress':
      return `its consumer has committed nothing for ${wait()}, so it is hanging or paused`
    case 'restarts':
      return 'its consumers keep restarting without progress'
    case 'transaction':
      return 'its next record is in an open transaction'
    case 'noMembers':
      return 'has no members'
    case 'unassigned':
      return `no member is assigned to ${name}`
    case 'notCommitted':
      return `commits in other partitions, but not in ${name}`
    case 'leftOver':
      return `no member subscribes to ${topic}`
    case 'newPartition':
      return `its consumers have not seen the new partition ${name} yet`
    case 'rebalancing':
      return 'is rebalancing'
    case 'backlog':
      if (forecast.trend === 'falling') return forecastText(forecast)
      return readPerSecond === null || writtenPerSecond === null
        ? ''
        : `consumes ${formatRate(readPerSecond)} while producers write ${formatRate(writtenPerSecond)}`
    case 'watching':
      return progress.timeMs - progress.watchedSinceMs < LONG_WATCH_MS
        ? 'has not been observed long enough'
        : `has not committed in ${name} for ${wait()}, but may only be slow`
    case 'withinStep':
      return `few records are waiting in ${name}, and the group may commit only after more arrive, as sinks do`
    case 'checkpoints':
      return 'has no members, but may commit at checkpoints, as Flink does'
    case 'noCommit':
      return `has no commit in ${name}: it has not advanced past the first record, or started at the end of the log`
    case 'beyondEnd':
      return `its offset in ${name} is beyond the end of the log`
    case 'noDelay':
      return 'its delay is not known yet'
    case 'none':
      return ''
    default:
      return assertNever(cause)
  }
}
