/** Timeouts and intervals of a local cluster, by profile. */

/**
 * With `kafka`, the cluster uses Kafka's default timeouts. With `fast`, partition leadership moves away from a failed
 * broker in about two seconds.
 */
export type TimerProfile = 'kafka' | 'fast'

/** The values of `--profile`. */
export const TIMER_PROFILES: readonly TimerProfile[] = ['kafka', 'fast']

/** The static broker configs of each profile. */
export const PROFILE_CONFIGS: Readonly<Record<TimerProfile, Readonly<Record<string, string>>>> = {
  kafka: {},
  fast: {
    'broker.heartbeat.interval.ms': '600',
    'controller.quorum.election.timeout.ms': '400',
    'controller.quorum.fetch.timeout.ms': '800',
    'broker.session.timeout.ms': '1900',
    'leader.imbalance.check.interval.seconds': '30',
    'remote.log.manager.task.interval.ms': '1000',
    'replica.fetch.backoff.ms': '200',
    'replica.lag.time.max.ms': '3000',
  },
}
