import type { ActivityEntry } from '#contract/app/activity'
import { ValueChange } from '../../domain/changes/value-change.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { connectionColor } from '../../domain/connection/environment.ts'
import { Timestamp } from '../../domain/values/values.tsx'
import { cx } from '../../lib/cx.ts'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { Name } from '../../ui/name/name.tsx'
import { parsePropertyValues, summarizeOffsets } from './property-values.ts'
import { UndoCell } from './undo-cell.tsx'

export const activityColumns: readonly Column<ActivityEntry>[] = [
  {
    id: 'time',
    header: 'Time',
    width: 104,
    isAlwaysVisible: true,
    cell: ({ timeMs }) => <Timestamp ms={timeMs} form="timeOfDay" />,
  },
  {
    id: 'connection',
    header: 'Connection',
    width: 148,
    isFlexible: true,
    maxWidth: 240,
    isAlwaysVisible: true,
    cell: (entry) => <ConnectionCell entry={entry} />,
  },
  {
    id: 'action',
    header: 'Action',
    width: 124,
    isAlwaysVisible: true,
    isFlexible: true,
    maxWidth: 240,
    cell: ({ action }) => action,
  },
  {
    id: 'object',
    header: 'On',
    width: 180,
    isAlwaysVisible: true,
    nameOf: ({ objectName }) => objectName,
    cell: ({ objectName }) => <Name text={objectName} />,
  },
  {
    id: 'values',
    header: 'Before and after',
    width: 250,
    isFlexible: true,
    isAlwaysVisible: true,
    cell: (entry) => <ValuesCell entry={entry} />,
  },
  {
    id: 'result',
    header: 'Result',
    width: 96,
    isFlexible: true,
    maxWidth: 140,
    isAlwaysVisible: true,
    cell: (entry) => <ResultCell entry={entry} />,
  },
  {
    id: 'undo',
    header: 'Undo',
    width: 68,
    isAlwaysVisible: true,
    cell: (entry) => <UndoCell entry={entry} />,
  },
]

/** The entry of a removed connection, or of a command with `--bootstrap`, shows the id, which is then an address. */
function ConnectionCell({ entry: { connectionId } }: { readonly entry: ActivityEntry }) {
  const profile = useConnections().profiles.find(({ id }) => id === connectionId)
  if (profile === undefined) return <Name className="muted" text={connectionId} />
  return (
    <span className="row truncate" title={`${profile.name} (${profile.environment})`}>
      <span className="activity-color" style={{ background: connectionColor(profile) }} aria-hidden="true" />
      <Name text={profile.name} />
    </span>
  )
}

function ResultCell({ entry: { error, undoneBy, doubt } }: { readonly entry: ActivityEntry }) {
  if (undoneBy !== null) return <span className="muted">Undone</span>
  return (
    <span className="truncate" title={error ?? undefined}>
      {doubt === undefined ? (
        <StateDot tone={error === null ? 'good' : 'bad'} label={error === null ? 'Done' : 'Failed'} />
      ) : (
        <StateDot tone="notice" label="Outcome unknown" />
      )}
    </span>
  )
}

function ValuesCell({ entry }: { readonly entry: ActivityEntry }) {
  // This is the only column with room for a sentence.
  if (entry.error !== null && entry.doubt === undefined)
    return (
      <span className="truncate activity-problem" title={entry.error}>
        {entry.error}
      </span>
    )
  const offsets = summarizeOffsets(entry)
  const { property, before, after } = offsets ?? parsePropertyValues(entry)
  if (property === null) return <span className="truncate">{after ?? before}</span>
  return (
    <span className={cx('row activity-values', offsets !== null && 'activity-values--offsets')}>
      <span className="truncate" title={property}>
        {property}
      </span>{' '}
      <ValueChange property={property} before={before} after={after} />
    </span>
  )
}
