import { plural } from '#broker/data'
import type { Fault, Load, RunResult } from '#contract/kafka/experiments'

export const FAULT_LABELS: Readonly<Record<Fault, string>> = {
  killLeader: 'Kill the leader (lose its rack)',
  cutOffLeader: 'Cut off the leader',
  freezeLeader: 'Freeze the leader',
  stopLeader: 'Stop the leader cleanly',
  killFollower: 'Kill one follower',
  killFollowers: 'Kill both followers',
}

export const settingName = (index: number): string => (index === 0 ? 'Setting A' : 'Setting B')

export const formatSeconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`

export function formatOutages(outages: RunResult['writeOutages']): string {
  return formatSeconds(outages.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0))
}

export function describeLoad({ acks, isIdempotent, minInSyncReplicas }: Load): string {
  return `acks=${acks}, ${isIdempotent ? '' : 'not '}idempotent, min.insync.replicas=${minInSyncReplicas}`
}

/** The worst thing that happened to the records of a run. */
export function judge(run: RunResult): { readonly tone: 'bad' | 'notice' | 'good'; readonly label: string } {
  const { load, lostCount, repeatedCount, sentCount, acknowledgedCount } = run
  if (lostCount > 0)
    return {
      tone: 'bad',
      label: `Not safe: ${plural(lostCount, load.acks === '0' ? 'sent record' : 'acknowledged record')} lost`,
    }
  if (repeatedCount > 0)
    return { tone: 'notice', label: `Nothing lost, but ${plural(repeatedCount, 'record')} repeated` }
  if (acknowledgedCount < sentCount)
    return {
      tone: 'notice',
      label: `${plural(sentCount - acknowledgedCount, 'record')} failed with an error`,
    }
  return { tone: 'good', label: 'Nothing lost or repeated in this run' }
}
