import { useState } from 'react'
import { formatNames } from '#broker/data'
import { type PastedSettings, readSettings } from '#logic/client-config/read-settings'
import { NOT_NEEDED_REASON } from '#logic/client-config/setting-readers'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextArea } from '../../ui/fields/text-field.tsx'
import { recognizedSettingNames } from './recognized-setting-names.ts'

/** Maximum number of unneeded settings to list. Each unsupported one is named. */
const MAX_LISTED_SETTINGS = 6

/**
 * Fills the form from a pasted configuration. The field is cleared after parsing, because the text can contain
 * passwords. If the text has several clusters, the form is filled only after the user has chosen one.
 */
export function PasteField({
  onSettingsPasted,
}: {
  readonly onSettingsPasted: (settings: PastedSettings) => void
}) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const [clusters, setClusters] = useState<readonly PastedSettings[]>([])
  const [chosenCluster, setChosenCluster] = useState<PastedSettings | null>(null)
  const choose = (cluster: PastedSettings | undefined) => {
    setChosenCluster(cluster ?? null)
    if (cluster !== undefined) onSettingsPasted(cluster)
  }
  const parsePastedText = (newText: string) => {
    const result = readSettings(newText) ?? { problem: 'This text contains no bootstrap servers.' }
    const newClusters = 'problem' in result ? [] : [result, ...result.otherClusters]
    setText('problem' in result ? newText : '')
    setProblem('problem' in result ? result.problem : null)
    setClusters(newClusters)
    choose(newClusters.length === 1 ? newClusters[0] : undefined)
  }
  return (
    <div className="paste-field">
      <TextArea
        label="Paste any client configuration"
        value={text}
        onChange={(newText) => {
          // Parse the text only after a paste, which changes more than one character.
          if (isPaste(text, newText)) parsePastedText(newText)
          else setText(newText)
        }}
        placeholder="client.properties, application.yml, kcat, docker-compose.yml, a connection string…"
        rows={3}
        isData
        autoFocus
      />
      <div aria-live="polite">
        {problem !== null && text !== '' && (
          <div className="row">
            <span className="paste-problem fill">{problem}</span>
            <Button isSmall onClick={() => parsePastedText(text)}>
              Read again
            </Button>
          </div>
        )}
        {clusters.length > 1 && (
          <SelectField
            label={`The text contains ${clusters.length} clusters or profiles`}
            value={chosenCluster === null ? '' : String(clusters.indexOf(chosenCluster))}
            options={[
              ...(chosenCluster === null ? [{ value: '', label: 'Choose one' }] : []),
              ...clusters.map((cluster, index) => ({
                value: String(index),
                label: describeCluster(cluster),
              })),
            ]}
            onChange={(index) => choose(index === '' ? undefined : clusters[Number(index)])}
          />
        )}
        {chosenCluster !== null && <PasteResult settings={chosenCluster} />}
      </div>
    </div>
  )
}

function isPaste(oldText: string, newText: string): boolean {
  let start = 0
  while (start < newText.length && oldText[start] === newText[start]) start += 1
  return !oldText.slice(start).endsWith(newText.slice(start + 1))
}

function describeCluster({ label, bootstrapServers, security }: PastedSettings): string {
  const address = bootstrapServers?.replace(/,.*/, ', …') ?? 'no address'
  return `${label && `${label}: `}${address}${security.username ? ` (user ${security.username})` : ''}`
}

function PasteResult({ settings }: { readonly settings: PastedSettings }) {
  const { unused } = settings
  const problems = unused.filter(({ reason }) => reason !== NOT_NEEDED_REASON)
  const unneededNames = unused.filter(({ reason }) => reason === NOT_NEEDED_REASON).map(({ name }) => name)
  return (
    <dl className="paste-result">
      <dt>Understood</dt>
      <dd>{recognizedSettingNames(settings).join(', ')}</dd>
      {problems.length > 0 && <dt>Not used</dt>}
      {problems.map(({ name, reason }) => (
        <dd key={name}>
          <StateDot tone="notice" label="Warning" isLabelHidden /> <span className="mono">{name}</span>,{' '}
          {reason}
        </dd>
      ))}
      {unneededNames.length > 0 && (
        <>
          <dt>Not needed</dt>
          <dd className="secondary" title={unneededNames.join(', ')}>
            <span className="mono">{formatNames(unneededNames, { maxCount: MAX_LISTED_SETTINGS })}</span>
          </dd>
        </>
      )}
    </dl>
  )
}
