import { formatInteger } from '#broker/data'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { Count } from '../../domain/values/values.tsx'
import { Badge } from '../../ui/badge.tsx'

/** Shows a badge if the topic has staged changes. */
export function StagedBadge({ topic }: { readonly topic: string }) {
  const stagedChanges = useStagedChanges().changes.filter(
    (change) => 'topic' in change && change.topic === topic,
  )
  if (stagedChanges.length === 0) return null
  return stagedChanges.some(({ type }) => type === 'deleteTopic') ? (
    <Badge tone="bad" title="The deletion is staged">
      delete
    </Badge>
  ) : (
    <Badge title="Changes are staged">staged</Badge>
  )
}

/** Shows the number of partitions. If a staged change adds partitions, also shows the new number. */
export function PartitionCount({ topic, count }: { readonly topic: string; readonly count: number }) {
  const stagedChange = useStagedChanges().changes.find(
    (change) => change.type === 'addPartitions' && change.topic === topic,
  )
  if (stagedChange?.type !== 'addPartitions') return <Count value={count} />
  return (
    <span className="figure" title="A staged change adds partitions">
      <span className="muted">{formatInteger(count)} → </span>
      <strong>{formatInteger(stagedChange.partitionCount)}</strong>
    </span>
  )
}
