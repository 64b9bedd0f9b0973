import { useMemo } from 'react'
import { plural } from '#contract/logic/format-number'
import type { Payload } from '#contract/messages'
import { StateDot } from '../../../ui/badge.tsx'
import { Fold } from '../../../ui/fold.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { readChangeEvent } from './read-change-event.ts'

const MAX_CELL_CHARACTERS = 500

/** Shows a Debezium change event as the old and the new row. Shows nothing for other values. */
export function RowChange({ payload: { kind, text, isPartial } }: { readonly payload: Payload }) {
  const event = useMemo(
    () => (kind === 'json' && text !== null && !isPartial ? readChangeEvent(text) : null),
    [kind, text, isPartial],
  )
  if (event === null) return null
  const { operation, table, hasBefore, hasAfter, columns, omittedColumnCount } = event
  const changedCount = columns.filter(({ isChanged }) => isChanged).length
  const unavailableNames = columns.flatMap(({ name, isUnavailable }) => (isUnavailable ? name : []))
  const cell = (value: string | null) => value?.slice(0, MAX_CELL_CHARACTERS)
  return (
    <div className="row-change">
      <Fold
        startsOpen
        title={
          <>
            {operation} in <span className="mono">{table}</span>
            {hasBefore && hasAfter && (
              <span className="muted"> {plural(changedCount, 'column')} changed</span>
            )}
          </>
        }
      >
        {operation === 'Update' && !hasBefore && (
          <p className="record-notice">
            The event has no old row. PostgreSQL sends it for tables with REPLICA IDENTITY FULL.
          </p>
        )}
        {unavailableNames.length > 0 && (
          <p className="record-notice" role="note">
            <StateDot tone="notice" label="Unchanged TOAST value" />
            The event has a placeholder in {unavailableNames.join(', ')}. A consumer must not write it over
            the real value.
          </p>
        )}
        {columns.length > 0 && (
          <PlainTable className="mono" label="Row change">
            <thead>
              <tr>
                <th>Column</th>
                {hasBefore && <th>Before</th>}
                {hasAfter && <th>After</th>}
              </tr>
            </thead>
            <tbody>
              {columns.map(({ name, before, after, isChanged, isUnavailable }) => (
                <tr key={name}>
                  <td title={name}>{name}</td>
                  {hasBefore && (
                    <td title={cell(before)}>{isChanged ? <del>{cell(before)}</del> : cell(before)}</td>
                  )}
                  {hasAfter && (
                    <td title={cell(after)}>
                      {isChanged ? <ins>{cell(after)}</ins> : isUnavailable ? '(not sent)' : cell(after)}
                    </td>
                  )}
                </tr>
              ))}
            </tbody>
          </PlainTable>
        )}
        {omittedColumnCount > 0 && (
          <p className="record-notice">{plural(omittedColumnCount, 'more column')} in the value below.</p>
        )}
      </Fold>
    </div>
  )
}
