import { useMemo } from 'react'
import { plural } from '#broker/data'
import type { Payload } from '#contract/kafka/messages'
import { showLetters } from '../../../domain/records/json-tree.tsx'
import { MarkedText, NO_MARKS } from '../../../domain/records/view/marked-text.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { readChangeEvent } from './read-change-event.ts'

/** Says what a Debezium change event has changed. The value below has the other columns. Shows nothing for other values. */
export function RowChange({ payload: { kind, text, isPartial } }: { readonly payload: Payload }) {
  const event = useMemo(
    () => (kind === 'json' && text !== null && !isPartial ? readChangeEvent(text) : null),
    [kind, text, isPartial],
  )
  if (event === null) return null
  const { operation, table, hasBefore, hasAfter, columns, omittedColumnCount } = event
  const changedColumns = columns.filter(({ isChanged }) => isChanged)
  const unavailableNames = columns.flatMap(({ name, isUnavailable }) => (isUnavailable ? name : []))
  const cell = (value: string | null) =>
    value === null ? <i>missing</i> : <MarkedText text={showLetters(value)} marks={NO_MARKS} />
  return (
    <section className="row-change" aria-label="Row change">
      <div className="record-heading">
        <h3>
          {operation} in <span className="mono">{table}</span>
        </h3>
        {hasBefore && hasAfter && `${plural(changedColumns.length, 'column')} changed`}
      </div>
      {operation === 'Update' && !hasBefore && (
        <p className="record-notice">
          The event does not include the old row. PostgreSQL sends it for tables with REPLICA IDENTITY FULL.
        </p>
      )}
      {unavailableNames.length > 0 && (
        <p className="record-notice" role="note">
          <StateDot tone="notice" label="Unchanged TOAST value" />
          The event contains a placeholder in {unavailableNames.join(', ')}. A consumer must not overwrite the
          real value with it.
        </p>
      )}
      <dl className="mono">
        {changedColumns.map(({ name, before, after }) => (
          <div key={name}>
            <dt className="json-key">{name}:</dt>
            <dd>
              <del className="json-tree-scalar">{cell(before)}</del>→
              <ins className="json-tree-scalar">{cell(after)}</ins>
            </dd>
          </div>
        ))}
      </dl>
      {omittedColumnCount > 0 && (
        <p className="record-notice">{plural(omittedColumnCount, 'more column')} not compared.</p>
      )}
    </section>
  )
}
