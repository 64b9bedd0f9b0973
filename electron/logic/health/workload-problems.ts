/** The one judgement of a connector, a mirror and a query, for their pages, the map and the health check. */

import { formatInteger, plural } from '#broker/data'
import { listMessages } from '#contract/caveat'
import type { Connector, ConnectorTask } from '#contract/kafka/connect'
import type { FlowProblem } from '#contract/kafka/flow'
import type { GroupDetail } from '#contract/kafka/groups'
import type { KsqlQuery } from '#contract/kafka/ksql'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

/** The usual names of topics for records that a consumer has given up on. */
export const DEAD_LETTER_TOPIC_PATTERN =
  /[dD]ead[._-]?[lL]etter|DEAD[._-]?LETTER|dlq|Dlq|DLQ|(?<![a-z])dlt|(?<![A-Z])DLT|Dlt|(dlt|DLT)(?![a-zA-Z])/

/** Counts are those since the tasks started. A Java worker reports none. */
export function findConnectorProblem({
  state,
  failure,
  tasks,
}: Pick<Connector, 'state'> & {
  readonly failure?: Connector['failure']
  readonly tasks: readonly (Pick<ConnectorTask, 'writtenCount' | 'skippedCount'> &
    Partial<Pick<ConnectorTask, 'caveats'>>)[]
}): FlowProblem | null {
  if (state === 'FAILED')
    return { tone: 'bad', label: 'Failed', text: failure?.cause ?? 'A task has failed.' }
  if (state === 'RESTARTING' && failure) return { tone: 'bad', label: 'Restarting', text: failure.cause }
  if (state === 'UNASSIGNED')
    return { tone: 'notice', label: 'Unassigned', text: 'No worker runs the connector, or one of its tasks.' }
  const sum = (field: 'writtenCount' | 'skippedCount') =>
    tasks.reduce((total, task) => total + (task[field] ?? 0), 0)
  if (state !== 'RUNNING') return null
  const warnings = listMessages(tasks.flatMap((task) => task.caveats ?? []))
  if (sum('skippedCount') === 0)
    return warnings.length === 0 ? null : { tone: 'notice', label: 'Has warnings', text: warnings.join(' ') }
  const counts = `It has skipped ${plural(sum('skippedCount'), 'record')} and written ${formatInteger(sum('writtenCount'))}.`
  const text = [counts, ...warnings].join(' ')
  return sum('writtenCount') === 0
    ? { tone: 'bad', label: 'Skips every record', text }
    : { tone: 'notice', label: 'Skips records', text }
}

/** Returns the most serious problem among the connectors of a mirror. */
export function findWorstProblem(connectors: readonly Connector[]): FlowProblem | null {
  const problems = connectors.flatMap((connector) => findConnectorProblem(connector) ?? [])
  return problems.find(({ tone }) => tone === 'bad') ?? problems[0] ?? null
}

/** What decides the health of a query. */
export type QueryHealth = Pick<KsqlQuery, 'state' | 'problem' | 'errorCount'> & {
  readonly [Field in 'lateCount' | 'skippedCount' | 'caveats' | 'isSkippingAll']?:
    | KsqlQuery[Field]
    | undefined
}

/** Counts are those since the query started. */
export function findQueryProblem({
  state,
  problem,
  errorCount,
  lateCount = 0,
  skippedCount = 0,
  caveats = [],
  isSkippingAll,
}: QueryHealth): FlowProblem | null {
  if (state === 'failed') return { tone: 'bad', label: 'Failed', text: problem ?? 'The query has failed.' }
  if (problem !== null)
    return { tone: 'notice', label: state === 'stopped' ? 'Not running' : 'Waiting', text: problem }
  if (isSkippingAll && state === 'running')
    return {
      tone: 'bad',
      label: 'Skips every record',
      text: `It has skipped ${plural(skippedCount, 'faulty record')} and written 0.`,
    }
  if (caveats.length > 0)
    return { tone: 'notice', label: 'May be wrong', text: listMessages(caveats).join(' ') }
  if (lateCount + skippedCount > 0)
    return {
      tone: 'notice',
      label: 'Skips records',
      text: `It has skipped ${plural(skippedCount, 'faulty record')} and ${plural(lateCount, 'late one')}.`,
    }
  return errorCount > 0
    ? { tone: 'notice', label: 'Has errors', text: `It has had ${plural(errorCount, 'error')} in records.` }
    : null
}

/** A Streams group is also not ready for a moment at its first start, while its internal topics are created. */
export function findStreamsProblem({
  state,
  topology,
}: Pick<GroupDetail, 'state' | 'topology'>): FlowProblem | null {
  if (state !== 'NotReady') return null
  const missingTopics = topology?.missingTopics ?? []
  return missingTopics.length > 0
    ? {
        tone: 'bad',
        label: 'Not ready',
        text: `It processes nothing until its source topics exist: ${missingTopics.join(', ')}.`,
      }
    : {
        tone: 'notice',
        label: 'Not ready',
        text: 'It processes nothing, because internal topics are missing or partition counts do not match. The log of the application names the topics.',
      }
}

/** Returns the local source or target of a mirror if it is stopped. Such a cluster still reports its last address. */
export function findStoppedSide<Cluster extends Pick<LocalClusterStatus, 'state' | 'bootstrapServers'>>(
  { source, target }: Record<'source' | 'target', { readonly bootstrapServers: string }>,
  clusters: readonly Cluster[],
): Cluster | undefined {
  const addresses = `${source.bootstrapServers},${target.bootstrapServers}`
    .replaceAll('localhost', '127.0.0.1')
    .split(',')
  return clusters.find(
    ({ state, bootstrapServers }) =>
      state === 'stopped' &&
      bootstrapServers.split(',').some((address) => address !== '' && addresses.includes(address)),
  )
}
