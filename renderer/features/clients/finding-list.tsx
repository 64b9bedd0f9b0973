import { Bell, BellOff } from 'lucide-react'
import { Fragment, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { describeLibrary, type Finding, type RecordPlace, type Severity } from '#broker/model'
import { ClientLink, toVisibleText } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { asStringList, readStored, writeStored } from '../../lib/local-store.ts'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { IconButton, LinkButton } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { AcceptFindingsDialog, findingKeyOf } from './accept-findings-dialog.tsx'

const MUTED_KEY = 'clients.muted'
const MAX_MUTED = 200

export const SEVERITY_TONES: Readonly<Record<Severity, StateTone>> = {
  serious: 'bad',
  warning: 'notice',
  hint: 'unknown',
}

/** Hints and muted findings show on request. */
export function FindingList({
  findings,
  maxCount,
}: {
  readonly findings: readonly Finding[]
  readonly maxCount: number
}) {
  const [showsAll, setShowsAll] = useState(false)
  const [mutedKeys, setMutedKeys] = useState(() => readStored(MUTED_KEY, asStringList) ?? [])
  const { client: ownClient } = useCurrentPage().params
  const [isAccepting, setIsAccepting] = useState(false)
  if (findings.length === 0) return null
  const isMuted = (finding: Finding) => mutedKeys.includes(findingKeyOf(finding))
  const toggleMute = (finding: Finding) => {
    const keys = isMuted(finding)
      ? mutedKeys.filter((key) => key !== findingKeyOf(finding))
      : [...mutedKeys, findingKeyOf(finding)].slice(-MAX_MUTED)
    writeStored(MUTED_KEY, keys)
    setMutedKeys(keys)
  }
  const mainFindings = findings
    .filter((each) => each.severity !== 'hint' && !isMuted(each))
    .slice(0, maxCount)
  const others = findings.filter((each) => !mainFindings.includes(each))
  const othersText = others.every(({ severity }) => severity === 'hint')
    ? plural(others.length, 'hint')
    : `${others.length} more`
  return (
    <div className="client-findings">
      <Section
        title={plural(findings.length, 'finding')}
        aside={
          others.length > 0 && (
            <>
              {findings.some(isMuted) && (
                <LinkButton onClick={() => setIsAccepting(true)}>Accept the muted for CI…</LinkButton>
              )}
              <LinkButton onClick={() => setShowsAll(!showsAll)}>
                {showsAll ? 'Show fewer' : `Show ${othersText}`}
              </LinkButton>
            </>
          )
        }
      >
        {(showsAll ? findings : mainFindings).map((finding, index) => (
          <div className="client-finding" key={`${findingKeyOf(finding)} ${index}`}>
            <StateDot tone={SEVERITY_TONES[finding.severity]} label={finding.severity} isLabelHidden />
            <div className="fill">
              {finding.client === ownClient ? (
                <span className="mono">{toVisibleText(finding.client)}</span>
              ) : (
                <ClientLink name={finding.client} />
              )}
              {toVisibleText(finding.message.slice(finding.client.length))}
              <small>
                {toVisibleText(finding.evidence)} Last at <Timestamp ms={finding.lastAtMs} />.{' '}
                <RecordLinks records={finding.records} />
              </small>
            </div>
            <div className="client-fixes">
              {finding.fixes.map((fix) => (
                <Fragment key={fix.library}>
                  <small>{describeLibrary(fix)}</small>
                  <SettingBox setting={fix.setting} />
                </Fragment>
              ))}
            </div>
            <IconButton
              isSmall
              label={isMuted(finding) ? 'Unmute' : 'Mute'}
              icon={isMuted(finding) ? <Bell size={13} /> : <BellOff size={13} />}
              onClick={() => toggleMute(finding)}
            />
          </div>
        ))}
      </Section>
      {isAccepting && (
        <AcceptFindingsDialog findings={findings.filter(isMuted)} onClose={() => setIsAccepting(false)} />
      )}
    </div>
  )
}

export function SettingBox({ setting }: { readonly setting: string }) {
  return (
    <span className="client-setting">
      <code className="mono fill">{setting}</code>
      <CopyButton isSmall text={setting} what="the setting" />
    </span>
  )
}

export function RecordLinks({ records }: { readonly records: readonly RecordPlace[] }) {
  const connectionId = useConnectionId()
  return records.map(({ topic, partition, offset }) => (
    <PageLink
      className="client-record"
      key={`${topic} ${partition} ${offset}`}
      to={routes.topic(connectionId, topic, { since: `offset ${offset}`, parts: String(partition) })}
    >
      {topic}-{partition} at {formatInteger(offset)}
    </PageLink>
  ))
}
