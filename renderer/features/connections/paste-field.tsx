import { useState } from 'react'
import { StateDot } from '../../ui/badge.tsx'
import { TextArea } from '../../ui/text-field.tsx'
import { NOT_NEEDED_REASON, type PastedSettings, readSettings } from './paste/read-settings.ts'
import { recognizedSettingNames } from './paste/recognized-setting-names.ts'

/** Maximum number of unused settings to list. */
const MAX_LISTED_SETTINGS = 6

/**
 * Fills the form from a pasted configuration. The field is cleared after parsing, because the text can contain
 * passwords.
 */
export function PasteField({
  onSettingsPasted,
}: {
  readonly onSettingsPasted: (settings: PastedSettings) => void
}) {
  const [text, setText] = useState('')
  const [pasteResult, setPasteResult] = useState<PasteResultProps | null>(null)
  const parsePastedText = (newText: string) => {
    const settings = readSettings(newText)
    setText(settings === null ? newText : '')
    setPasteResult(settings && { recognizedNames: recognizedSettingNames(settings), unused: settings.unused })
    if (settings !== null) onSettingsPasted(settings)
  }
  return (
    <div className="paste-field">
      <TextArea
        label="Paste any client configuration"
        value={text}
        onChange={(newText) => {
          // Parse the text only after a paste. Assume a paste if the text grew by more than one character.
          if (newText.length > text.length + 1) parsePastedText(newText)
          else setText(newText)
        }}
        placeholder="client.properties, application.yml, kcat, docker-compose.yml, a connection string…"
        rows={3}
        isData
      />
      <div aria-live="polite">
        {pasteResult !== null && <PasteResult {...pasteResult} />}
        {pasteResult === null && text.length > 1 && (
          <StateDot tone="notice" label="This text contains no bootstrap servers." />
        )}
      </div>
    </div>
  )
}

interface PasteResultProps extends Pick<PastedSettings, 'unused'> {
  readonly recognizedNames: readonly string[]
}

function PasteResult({ recognizedNames, unused }: PasteResultProps) {
  const problems = unused.filter(({ reason }) => reason !== NOT_NEEDED_REASON)
  const unneededNames = unused.filter(({ reason }) => reason === NOT_NEEDED_REASON).map(({ name }) => name)
  const overflowText = ({ length }: readonly unknown[]) =>
    length > MAX_LISTED_SETTINGS && ` and ${length - MAX_LISTED_SETTINGS} more`
  return (
    <dl className="paste-result">
      <dt>Understood</dt>
      <dd>{recognizedNames.join(', ')}</dd>
      {problems.length > 0 && <dt>Not used</dt>}
      {problems.slice(0, MAX_LISTED_SETTINGS).map(({ name, reason }) => (
        <dd key={name}>
          <StateDot tone="notice" label="Warning" isLabelHidden /> <span className="mono">{name}</span>,{' '}
          {reason}
        </dd>
      ))}
      {problems.length > MAX_LISTED_SETTINGS && <dd>{overflowText(problems)}</dd>}
      {unneededNames.length > 0 && (
        <>
          <dt>Not needed</dt>
          <dd className="secondary" title={unneededNames.join(', ')}>
            <span className="mono">{unneededNames.slice(0, MAX_LISTED_SETTINGS).join(', ')}</span>
            {overflowText(unneededNames)}
          </dd>
        </>
      )}
    </dl>
  )
}
