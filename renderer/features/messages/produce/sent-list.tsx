import { Bookmark } from 'lucide-react'
import { useRef, useState } from 'react'
import { Timestamp } from '../../../domain/values/values.tsx'
import { Button, IconButton, LinkButton } from '../../../ui/button.tsx'
import { NameForm } from './named-list.tsx'
import type { NamedRecords } from './named-store.ts'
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
  readonly onName: NamedRecords['add']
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
  const { topic, entry, disabledReason, onShow, onSendAgain, onEdit, onName } = props
  const { stored, problem, record, sizeBytes } = entry
  const [isNaming, setIsNaming] = useState(false)
  const nameButton = useRef<HTMLButtonElement>(null)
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
        <span className="sent-problem">{problem}</span>
      )}
      {stored !== null && record !== null ? (
        <IconButton
          ref={nameButton}
          isSmall
          label="Keep with a name"
          icon={<Bookmark size={13} />}
          onClick={() => setIsNaming(!isNaming)}
        />
      ) : (
        <span />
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
              ? 'The content of this record was not stored, to save space. To send it again, open the record and select “Edit as new”.'
              : disabledReason
          }
          onClick={() => onSendAgain(entry)}
        >
          Send again
        </Button>
      )}
      {isNaming && record !== null && (
        <NameForm
          onSave={(name) => onName({ name, record, sizeBytes })}
          onClose={() => {
            setIsNaming(false)
            nameButton.current?.focus()
          }}
        />
      )}
    </li>
  )
}
