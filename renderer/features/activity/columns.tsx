import type { ActivityEntry } from '#contract/activity'
import { ValueChange } from '../../domain/changes/value-change.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { MiddleTruncatedText } from '../../ui/middle-truncated-text.tsx'
import { parsePropertyValues } from './property-values.ts'
import { UndoCell } from './undo-cell.tsx'

export const activityColumns: readonly Column<ActivityEntry>[] = [
  {
    id: 'time',
    header: 'Time',
    width: 116,
    isAlwaysVisible: true,
    cell: ({ timeMs }) => <Timestamp ms={timeMs} form="timeOfDay" />,
  },
  { id: 'action', header: 'Action', width: 140, cell: ({ action }) => action },
  {
    id: 'object',
    header: 'On',
    width: 260,
    minWidth: 160,
    isFlexible: true,
    cell: ({ objectName }) => (
      <span className="mono truncate fill" title={objectName}>
        <MiddleTruncatedText text={objectName} />
      </span>
    ),
  },
  { id: 'values', header: 'Before and after', width: 300, cell: (entry) => <ValuesCell entry={entry} /> },
  {
    id: 'result',
    header: 'Result',
    width: 200,
    cell: (entry) => <ResultCell entry={entry} />,
  },
  { id: 'undo', header: 'Undo', width: 76, cell: (entry) => <UndoCell entry={entry} /> },
]

function ResultCell({ entry: { error, undoneBy } }: { readonly entry: ActivityEntry }) {
  if (undoneBy !== null)
    return (
      <span className="muted">
        Undone at <Timestamp ms={undoneBy.timeMs} />
      </span>
    )
  return (
    <span className="truncate" title={error ?? undefined}>
      <StateDot tone={error === null ? 'good' : 'bad'} label={error ?? 'Done'} />
    </span>
  )
}

function ValuesCell({ entry }: { readonly entry: ActivityEntry }) {
  const { property, before, after } = parsePropertyValues(entry)
  if (property === null) return <span className="truncate">{after ?? before}</span>
  return (
    <span className="row truncate">
      {property} <ValueChange property={property} before={before} after={after} />
    </span>
  )
}
