import { useContext } from 'react'
import { plural } from '#broker/data'
import { explainCaveats, listMessages } from '#contract/caveat'
import {
  type ClusterFacts,
  countLeaderless,
  describePartitionHealth,
  findAttentionItems,
} from '#logic/health/attention'
import { StateDot } from '../../ui/badge.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { OutageContext, StaleContext } from '../../ui/stale-context.ts'
import './health.css'

export interface HealthVerdictProps {
  readonly facts: ClusterFacts | undefined
  /** True if the cluster did not answer the last request. */
  readonly isFailed: boolean
  /** True on a page that does not list the problems itself. */
  readonly namesProblems?: boolean
}

/** Says whether the cluster has problems. This is the only verdict on a cluster's health. */
export function HealthVerdict({ facts, isFailed, namesProblems = false }: HealthVerdictProps) {
  // The banner above the page describes an outage.
  if (useContext(OutageContext)) return null
  if (isFailed)
    return (
      <StaleContext value={false}>
        <StateDot tone="unknown" label="The health of the cluster could not be checked" />
      </StaleContext>
    )
  if (facts === undefined) return <Skeleton width={280} />
  const items = findAttentionItems(facts)
  const [mostSeriousItem] = items
  const partitionsText = `${describePartitionHealth({ ...facts.summary, leaderlessCount: countLeaderless(facts) })}${explainCaveats(facts.summary.caveats, 'topics') === null ? '' : ' in the topics that you see'}`
  const caveatsText = listMessages(facts.caveats ?? []).join(' ')
  if (mostSeriousItem === undefined && caveatsText !== '')
    return (
      <span title={caveatsText}>
        <StateDot tone="unknown" label={`${partitionsText}. Not everything could be checked`} />
      </span>
    )
  if (mostSeriousItem === undefined) return <StateDot tone="good" label={partitionsText} />
  const text = namesProblems ? items.map(({ title }) => title).join('. ') : partitionsText
  return (
    <>
      <strong className="health-verdict">
        <StateDot
          tone={mostSeriousItem.tone}
          label={plural(items.length, 'thing needs attention', 'things need attention')}
        />
      </strong>
      <span className="truncate" title={text}>
        {text}
      </span>
    </>
  )
}
