import type { Fix } from './application.ts'
import type { FaultEffect, FaultMatch, FaultTrigger, NewFaultRule } from './fault.ts'

/** Returns the three parts of a rule in words. */
export function describeRule({ match, trigger = {}, effect }: NewFaultRule) {
  return { match: describeMatch(match), trigger: describeTrigger(trigger), effect: describeEffect(effect) }
}

/** Returns an effect in a few words. */
export function describeEffect(effect: FaultEffect): string {
  if (effect === 'lose-answer') return 'Answer lost'
  if (effect === 'disconnect') return 'Connection closed'
  if ('error' in effect) return effect.error
  if ('status' in effect) return `HTTP ${effect.status}`
  return 'delayMs' in effect ? `Delayed ${effect.delayMs} ms` : `Throttled ${effect.throttleMs} ms`
}

function describeMatch({ client, api = 'Any request', topic, partition, group }: FaultMatch): string {
  return [
    api,
    topic && `for ${topic}`,
    partition !== undefined && `in partition ${partition}`,
    group && `of ${group}`,
    client && `by ${client}`,
  ]
    .filter(Boolean)
    .join(' ')
}

function describeTrigger({ times, every, probability, seed = 1, forMs }: FaultTrigger): string {
  const period = forMs === undefined ? '' : `, for ${forMs / 1_000} s`
  if (times !== undefined) return `${times === 1 ? 'Once' : `${times} times`}${period}`
  if (every !== undefined) return `1 of every ${every}${period}`
  return `${probability === undefined ? 'Always' : `Probability ${probability}, seed ${seed}`}${period}`
}

/** Returns for example `Sarama 1.50+`. */
export function describeLibrary({ library, minVersion }: Fix): string {
  return minVersion === undefined ? library : `${library} ${minVersion}+`
}
