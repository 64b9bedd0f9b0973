import { useState } from 'react'
import { Button } from '../../ui/button.tsx'

/** More notes would leave little room for the rows. */
const MAX_COLLAPSED_NOTES = 4

/** Lists the notes of a result. A button shows the rest of a long list. */
export function ResultNotes({ notes }: { readonly notes: readonly string[] }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const uniqueNotes = [...new Set(notes)]
  if (uniqueNotes.length === 0) return null
  return (
    <div className="sql-notes">
      <ul aria-label="Notes" tabIndex={0}>
        {uniqueNotes.slice(0, isExpanded ? undefined : MAX_COLLAPSED_NOTES).map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
      {uniqueNotes.length > MAX_COLLAPSED_NOTES && (
        <Button onClick={() => setIsExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer notes' : `Show all ${uniqueNotes.length} notes`}
        </Button>
      )}
    </div>
  )
}
