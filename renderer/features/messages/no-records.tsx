import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import { NEEDS_OPERATION } from '#broker/model'
import type { Condition } from '#contract/types/condition'
import { conditionText } from '#logic/filter/condition'
import { namesTopics } from '#logic/records/scan-topics'
import { RefusalState } from '../../domain/access/refusal-state.tsx'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { SearchMoreButton } from './run/scan-status-bar.tsx'
import { failedPartitions, getSkippedPartitions, hasOmissions } from './scan/scan-model.ts'
import type { Scan } from './scan/use-scan.ts'

export interface NoRecordsProps {
  readonly scan: Scan
  readonly topic: string
  readonly isFiltered: boolean
  readonly conditions: readonly Condition[]
  readonly problem: string | null
  /** True if the user has not restricted the scan by time, offset or partition. */
  readonly isWholeTopic: boolean
  readonly onRemoveCondition: (index: number) => void
  readonly onRetry: () => void
  readonly onProduce: () => void
}

/** Explains why no records are shown. */
export function NoRecords(props: NoRecordsProps) {
  const { scan, topic, problem, onRetry } = props
  const { model, state, input } = scan
  if (problem !== null || state === 'failed') {
    return <EmptyState title="Nothing was searched">Change the filter or the range.</EmptyState>
  }
  if (input?.from.type === 'live' && state === 'running') {
    if (model.partitions.length === 0)
      return <EmptyState title="Starting">Looking up the end of {topic}.</EmptyState>
    return <EmptyState title="Waiting for records">New records of {topic} appear here.</EmptyState>
  }
  if (state === 'idle') return null
  if (props.isFiltered && model.matchedRecords > 0) {
    return (
      <EmptyState title={`${plural(model.matchedRecords, 'match', 'matches')} found, not listed yet`}>
        The list is sorted by time. A match appears after the search has reached its timestamp in all
        partitions.
      </EmptyState>
    )
  }
  if (state === 'running') {
    return (
      <EmptyState title={props.isFiltered ? 'Searching' : 'Reading'}>
        No match in the {input?.order}
        {model.hasReadAhead && ' and likeliest'} {plural(model.scannedRecords, 'record')} so far.
      </EmptyState>
    )
  }
  const partitionsWithErrors = failedPartitions(model)
  const { from } = input ?? {}
  const highestOffset = Math.max(-1, ...model.partitions.map(({ toOffset }) => toOffset - 1))
  const hasReadToLogEnd = partitionsWithErrors.length === 0 && input?.to.type === 'latest'
  if (hasReadToLogEnd && from?.type === 'offset' && highestOffset >= 0 && from.offset > highestOffset) {
    return (
      <EmptyState title="No records here">
        Offset {formatInteger(from.offset)} is after the end of the log. The highest offset is{' '}
        {formatInteger(highestOffset)}.
      </EmptyState>
    )
  }
  const refusal = model.partitions.find(({ error }) => error?.includes(NEEDS_OPERATION))?.error
  const isSeveral = namesTopics(input)
  if (refusal && !isSeveral)
    return <RefusalState title={`You may not read ${topic}`} message={refusal} onRetry={onRetry} />
  if (props.isFiltered) return <NoMatch {...props} failedPartitionCount={partitionsWithErrors.length} />
  if (isSeveral && (partitionsWithErrors.length > 0 || model.failedTopics?.length))
    return (
      <EmptyState title="No records in the part that could be read">
        The other topics may have records.
      </EmptyState>
    )
  if (partitionsWithErrors.length > 0) {
    const haveAllPartitionsFailed = model.partitions.every(({ error }) => error !== null)
    return (
      <EmptyState
        title={
          haveAllPartitionsFailed
            ? 'No partition could be read'
            : 'No records in the partitions that could be read'
        }
        action={<Button onClick={onRetry}>Try again</Button>}
      >
        {haveAllPartitionsFailed ? `${topic} may have records.` : 'The other partitions may have records.'}
      </EmptyState>
    )
  }
  if (model.end !== 'end') {
    return <EmptyState title="Stopped">The selected range was not read completely.</EmptyState>
  }
  if (model.heldBack !== undefined)
    return <EmptyState title="No records found">There are no records before the open transaction.</EmptyState>
  if (isSeveral)
    return (
      <EmptyState title="No records here">
        Turn on Live to see new records of these {topic} as they arrive.
      </EmptyState>
    )
  return <EmptyRange {...props} />
}

function EmptyRange({ scan, topic, isWholeTopic, onProduce }: NoRecordsProps) {
  const isTopicEmpty = isWholeTopic && getSkippedPartitions(scan.model).length === 0
  const scope = (scan.input?.partitions.length ?? 0) > 0 ? 'partitions and range' : 'range'
  return (
    <EmptyState
      title={isTopicEmpty ? 'No records yet' : 'No records here'}
      action={<Button onClick={onProduce}>Produce a record</Button>}
    >
      {getSkippedPartitions(scan.model).length > 0
        ? `${topic} has no readable records in the selected ${scope}.`
        : isTopicEmpty
          ? `${topic} is empty.`
          : `${topic} has no records in the selected ${scope}.`}
    </EmptyState>
  )
}

function NoMatch({
  scan,
  conditions,
  failedPartitionCount,
  onRemoveCondition,
}: NoRecordsProps & { readonly failedPartitionCount: number }) {
  const { model, state, input } = scan
  if (model.end !== 'end' && model.rest.length > 0 && state === 'ended' && input?.from.type !== 'live') {
    const spent = `${formatBytes(model.scannedBytes)} in ${formatDuration(Math.round(model.elapsedMs / 1_000) * 1_000)}`
    return (
      <EmptyState
        title={`No match in the ${input?.order ?? 'newest'}${model.hasReadAhead ? ' and likeliest' : ''} ${plural(model.scannedRecords - model.restScannedRecords, 'record')}`}
        action={<SearchMoreButton scan={scan} />}
      >
        {model.end === 'budget'
          ? `The search stopped after ${spent} to limit the load on the cluster and the network.`
          : 'The search was stopped.'}
      </EmptyState>
    )
  }
  const scopeSuffix = failedPartitionCount > 0 ? ' in the partitions that could be read' : ''
  return (
    <EmptyState
      title={`No match in ${plural(scan.model.scannedRecords, 'record')}${scopeSuffix}`}
      action={
        conditions.length > 0 && (
          <span className="no-match-conditions">
            {conditions.map((condition, index) => (
              <Button key={conditionText(condition)} onClick={() => onRemoveCondition(index)}>
                <span className="truncate">Remove {conditionText(condition)}</span>
              </Button>
            ))}
          </span>
        )
      }
    >
      {explainNoMatch(scan.model)}
    </EmptyState>
  )
}

function explainNoMatch(model: Scan['model']): string {
  const { undecoded, unreadableTime, end, heldBack } = model
  if (heldBack !== undefined) return 'The records after the open transaction were not searched.'
  if (undecoded !== null)
    return `${plural(undecoded.count, 'record')} could not be decoded, so the result is incomplete.`
  if (unreadableTime !== undefined)
    return 'Some values could not be parsed as times, so the result is incomplete.'
  return end === 'end' && !hasOmissions(model)
    ? 'The selected range was read completely.'
    : 'Only part of the range was read.'
}
