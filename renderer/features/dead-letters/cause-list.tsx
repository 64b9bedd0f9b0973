import { formatInteger, plural } from '#broker/data'
import { Name } from '../../ui/name/name.tsx'
import { type Cause, shortenCause } from './use-dead-letters.ts'

const MAX_LISTED_CAUSES = 200

interface CauseListProps {
  readonly causes: readonly Cause[]
  /** Null selects all causes. */
  readonly value: string | null
  readonly onChange: (id: string | null) => void
}

export function CauseList({ causes, value, onChange }: CauseListProps) {
  return (
    <nav className="cause-list" aria-label="Causes">
      <button type="button" aria-current={value === null} onClick={() => onChange(null)}>
        <b>All causes</b>
        <span>{formatInteger(causes.reduce((sum, { letters }) => sum + letters.length, 0))}</span>
      </button>
      {causes
        .slice(0, MAX_LISTED_CAUSES)
        .map(({ id, cause, message, originalTopic, letters, unsentCount, otherMessageCount }) => (
          <button
            key={id}
            type="button"
            aria-current={value === id}
            title={cause ?? undefined}
            onClick={() => onChange(id)}
          >
            <b>{shortenCause(cause)}</b>
            <span>{formatInteger(letters.length)}</span>
            {message !== null && (
              <small className="cause-message" title={message}>
                {message}
              </small>
            )}
            {otherMessageCount > 0 && <small>{formatInteger(otherMessageCount)} with another message</small>}
            <small>
              from {originalTopic === null ? 'an unknown topic' : <Name text={originalTopic} wraps />}
              {unsentCount < letters.length && `, ${formatInteger(letters.length - unsentCount)} sent back`}
            </small>
          </button>
        ))}
      {causes.length > MAX_LISTED_CAUSES && (
        <p className="muted">{plural(causes.length - MAX_LISTED_CAUSES, 'rarer cause')} not listed</p>
      )}
    </nav>
  )
}
