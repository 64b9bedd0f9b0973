/** The problems of brokers that the cluster reports as up. Every page, the command and MCP describe them with these words. */
import { formatNames, plural } from '#broker/data'
import type { Broker, SilentBroker } from '#contract/kafka/brokers'
import type { AttentionItem } from '#contract/kafka/health'
import { capitalize } from './forecast-text.ts'

/** The start of the id of each problem from `findSilentBrokers`. Its title can be continued with "since 13:40". */
export const SILENCE_ID_PREFIX = 'silence-'

const KINDS = {
  silent: { tone: 'bad', label: 'Not answering', phrase: 'not answered this computer' },
  refusing: { tone: 'bad', label: 'Refuses login', phrase: 'refused the login' },
  full: { tone: 'bad', label: 'Refuses connections', phrase: 'refused new connections from this computer' },
  slow: { tone: 'notice', label: 'Slow', phrase: 'answered this computer slowly' },
} as const satisfies Record<SilentBroker['kind'], unknown>

/** Returns the state of a broker for a table. */
export function labelSilence({ kind }: SilentBroker): { tone: 'bad' | 'notice'; label: string } {
  return { tone: KINDS[kind].tone, label: KINDS[kind].label }
}

/** Returns a few words for the status bar, such as `Broker 2 not answering`. */
export function summarizeSilence(brokers: readonly SilentBroker[]): string {
  const [first] = brokers
  if (first !== undefined && brokers.length === 1)
    return `Broker ${first.brokerId} ${KINDS[first.kind].label.toLowerCase()}`
  const { label } = KINDS[brokers.every(({ kind }) => kind === 'slow') ? 'slow' : 'silent']
  return `${brokers.length} brokers ${label.toLowerCase()}`
}

/** Returns one problem for each kind, so that a failed rack is one row. */
export function findSilentBrokers(
  brokers: readonly (Partial<Pick<Broker, 'isFenced' | 'leaderCount'>> & Pick<Broker, 'silence'>)[],
): AttentionItem[] {
  return Object.entries(KINDS).flatMap(([kind, { tone, phrase }]) => {
    const affected = brokers.flatMap(({ silence, isFenced, leaderCount }) =>
      silence?.kind === kind && !isFenced ? { ...silence, leaderCount } : [],
    )
    const [first] = affected
    if (first === undefined) return []
    const isOne = affected.length === 1
    const ids = formatNames(affected.map(({ brokerId }) => brokerId))
    const causes =
      kind === 'refusing'
        ? 'Other brokers accept it'
        : kind === 'full'
          ? 'Open connections still work. Check max.connections.per.ip and the connection quotas'
          : capitalize(
              formatNames(
                affected.map(({ reason }) => reason),
                { maxCount: 2 },
              ),
            )
    const leaderCount = affected.reduce((sum, each) => sum + (each.leaderCount ?? 0), 0)
    const role =
      first.leaderCount === undefined
        ? ''
        : `. The cluster reports ${isOne ? 'the broker as up, and it leads' : 'the brokers as up, and they lead'} ${plural(leaderCount, 'partition')}`
    return {
      id: `${SILENCE_ID_PREFIX}${kind}`,
      tone,
      title: `${isOne ? `Broker ${ids} has` : `Brokers ${ids} have`} ${phrase}`,
      reason: `${causes}${role}`,
      since: { timeMs: Math.max(...affected.map(({ sinceMs }) => sinceMs)), isBeforeHistory: false },
      destination: { page: 'brokers' },
    }
  })
}

/** Returns one problem for each broker that reports a failed log directory. */
export function findFailedLogDirs(brokers: readonly Broker[]): AttentionItem[] {
  return brokers.flatMap(({ id, failedLogDirs = [] }) =>
    failedLogDirs.length === 0
      ? []
      : {
          id: `log-dir-${id}`,
          tone: 'bad',
          title: `${plural(failedLogDirs.length, 'log directory', 'log directories')} of broker ${id} ${failedLogDirs.length === 1 ? 'has' : 'have'} failed`,
          reason: `The replicas in ${formatNames(failedLogDirs, { maxCount: 2 })} are offline`,
          since: null,
          destination: { page: 'broker', brokerId: id },
        },
  )
}
