import { useState } from 'react'
import { StateDot } from '../../ui/badge.tsx'
import { TextArea } from '../../ui/text-field.tsx'
import { NOT_NEEDED, type PastedSettings, readSettings } from './paste/read-settings.ts'
import { understoodNames } from './paste/understood-names.ts'

/** Maximum number of unused settings to list. */
const MAX_LISTED = 6

/**
 * Fills the form from a pasted configuration. The field is cleared after parsing, because the text can contain
 * passwords.
 */
export function PasteField({ onRead }: { readonly onRead: (settings: PastedSettings) => void }) {
  const [text, setText] = useState('')
  const [result, setResult] = useState<PasteResultProps | null>(null)
  const read = (next: string) => {
    const settings = readSettings(next)
    setText(settings === null ? next : '')
    setResult(settings && { understood: understoodNames(settings), unused: settings.unused })
    if (settings !== null) onRead(settings)
  }
  return (
    <div className="paste-field">
      <TextArea
        label="Paste any client configuration"
        value={text}
        onChange={(next) => {
          // Parse only after a paste, which is detected as growth by more than one character.
          if (next.length > text.length + 1) read(next)
          else setText(next)
        }}
        placeholder="client.properties, application.yml, kcat, docker-compose.yml, a connection string…"
        rows={3}
        isData
      />
      <div aria-live="polite">
        {result !== null && <PasteResult {...result} />}
        {result === null && text.length > 1 && (
          <StateDot tone="notice" label="This text contains no bootstrap servers." />
        )}
      </div>
    </div>
  )
}

interface PasteResultProps extends Pick<PastedSettings, 'unused'> {
  readonly understood: readonly string[]
}

function PasteResult({ understood, unused }: PasteResultProps) {
  const problems = unused.filter(({ reason }) => reason !== NOT_NEEDED)
  const notNeeded = unused.filter(({ reason }) => reason === NOT_NEEDED).map(({ name }) => name)
  const moreText = ({ length }: readonly unknown[]) =>
    length > MAX_LISTED && ` and ${length - MAX_LISTED} more`
  return (
    <dl className="paste-result">
      <dt>Understood</dt>
      <dd>{understood.join(', ')}</dd>
      {problems.length > 0 && <dt>Not used</dt>}
      {problems.slice(0, MAX_LISTED).map(({ name, reason }) => (
        <dd key={name}>
          <StateDot tone="notice" label="Warning" isLabelHidden /> <span className="mono">{name}</span>,{' '}
          {reason}
        </dd>
      ))}
      {problems.length > MAX_LISTED && <dd>{moreText(problems)}</dd>}
      {notNeeded.length > 0 && (
        <>
          <dt>Not needed</dt>
          <dd className="secondary" title={notNeeded.join(', ')}>
            <span className="mono">{notNeeded.slice(0, MAX_LISTED).join(', ')}</span>
            {moreText(notNeeded)}
          </dd>
        </>
      )}
    </dl>
  )
}
