import { Timestamp } from '../../../domain/values/values.tsx'
import { Button, LinkButton } from '../../../ui/button.tsx'
import type { SentEntry } from './sent-store.ts'

export interface SentListProps {
  readonly topic: string
  readonly entries: readonly SentEntry[]
  /** Explains why sending is disabled, or null if sending is allowed. */
  readonly disabledReason: string | null
  /** Shows the record in the record table. */
  readonly onShow: (entry: SentEntry) => void
  readonly onSendAgain: (entry: SentEntry) => void
  /** Restores a rejected record in the editor. */
  readonly onEdit: (entry: SentEntry) => void
  readonly onClear: () => void
}

/** Lists the records that were sent from this Produce panel, newest first. */
export function SentList(props: SentListProps) {
  const { entries, onClear } = props
  return (
    <section className="produce-section produce-sent" aria-label="Sent">
      <header className="produce-section-bar">
        <h3>Sent {entries.length > 0 && <span className="muted">{entries.length}</span>}</h3>
        {entries.length > 0 && (
          <Button variant="quiet" isSmall onClick={onClear}>
            Clear
          </Button>
        )}
      </header>
      {entries.length === 0 ? (
        <p className="muted">Messages that you send appear here.</p>
      ) : (
        <ul>
          {entries.map((entry) => (
            <SentRow key={entry.id} {...props} entry={entry} />
          ))}
        </ul>
      )}
    </section>
  )
}

function SentRow(props: SentListProps & { readonly entry: SentEntry }) {
  const { topic, entry, disabledReason, onShow, onSendAgain, onEdit } = props
  const { stored, problem } = entry
  return (
    <li className="sent-row">
      <span className="muted">
        <Timestamp ms={entry.atMs} />
      </span>
      {stored !== null ? (
        <>
          <LinkButton
            className="mono nowrap"
            title={`Show ${topic}-${stored.partition} @ ${stored.offset}`}
            onClick={() => onShow(entry)}
          >
            {stored.partition} @ {stored.offset}
          </LinkButton>
          <span className="mono truncate" title={entry.keyText}>
            {entry.keyText} {entry.isTombstone && <span className="payload-word">null</span>}
          </span>
        </>
      ) : (
        <span className="sent-problem truncate" title={problem ?? ''}>
          {problem}
        </span>
      )}
      {stored === null && entry.draft !== null ? (
        <Button variant="quiet" isSmall onClick={() => onEdit(entry)}>
          Edit
        </Button>
      ) : (
        <Button
          variant="quiet"
          isSmall
          disabledReason={
            entry.record === null
              ? 'The content of this record was not kept, to save space. To send it again, open the record and select “Edit as new”.'
              : disabledReason
          }
          onClick={() => onSendAgain(entry)}
        >
          Send again
        </Button>
      )}
    </li>
  )
}
