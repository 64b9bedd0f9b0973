import { useState } from 'react'
import { StateDot } from '../../ui/badge.tsx'
import { TextArea } from '../../ui/text-field.tsx'
import { type PastedSettings, readSettings, type UnusedSetting } from './paste/read-settings.ts'

/** Maximum number of unused settings to list. */
const MAX_LISTED = 6

/**
 * Fills the form from a pasted configuration. The text disappears after it was read, because it can contain passwords.
 */
export function PasteField({ onRead }: { readonly onRead: (settings: PastedSettings) => void }) {
  const [text, setText] = useState('')
  const [unused, setUnused] = useState<readonly UnusedSetting[] | null>(null)
  const read = (next: string) => {
    const settings = readSettings(next)
    setText(settings === null ? next : '')
    setUnused(settings?.unused ?? null)
    if (settings !== null) onRead(settings)
  }
  return (
    <div className="paste-field">
      <TextArea
        label="Paste any client configuration"
        value={text}
        onChange={(next) => {
          // Parse immediately only after a paste. Typing changes one character at a time.
          if (next.length > text.length + 1) read(next)
          else setText(next)
        }}
        placeholder="client.properties, application.yml, kcat, docker-compose.yml, a connection string…"
        rows={3}
        isData
      />
      <div aria-live="polite">
        {unused !== null && <PasteResult unused={unused} />}
        {unused === null && text.length > 1 && (
          <StateDot tone="notice" label="This text contains no bootstrap servers." />
        )}
      </div>
    </div>
  )
}

function PasteResult({ unused }: { readonly unused: readonly UnusedSetting[] }) {
  // Unused producer and consumer settings are normal, so list only the other unused settings.
  const listedSettings = unused.filter(({ reason }) => reason !== 'not needed for a connection')
  return (
    <>
      <StateDot tone="good" label="The form contains the settings of the text." />
      {listedSettings.length > 0 && (
        <ul className="paste-unused" aria-label="Settings that are not used">
          {listedSettings.slice(0, MAX_LISTED).map(({ name, reason }) => (
            <li key={name}>
              <StateDot tone="notice" label="Not used:" /> <span className="mono">{name}</span>, {reason}
            </li>
          ))}
          {listedSettings.length > MAX_LISTED && <li>and {listedSettings.length - MAX_LISTED} more</li>}
        </ul>
      )}
    </>
  )
}
