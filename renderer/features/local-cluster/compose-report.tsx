import { useEffect } from 'react'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { asBoolean, readStored, writeStored } from '../../lib/local-store.ts'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Fold } from '../../ui/layout/fold.tsx'

/** Says what a cluster has taken from its Compose file, and what it has left out. It opens by itself only once. */
export function ComposeReport({ status }: { readonly status: LocalClusterStatus }) {
  const { connectionId } = status
  if (status.settings.project === undefined) return null
  return <Report key={connectionId} status={status} storageKey={`compose-report.seen.${connectionId}`} />
}

function Report({
  status: { settings, report },
  storageKey,
}: {
  readonly status: LocalClusterStatus
  readonly storageKey: string
}) {
  const hasReport = Boolean(report)
  useEffect(() => {
    if (hasReport) writeStored(storageKey, true)
  }, [hasReport, storageKey])
  const files = settings.project?.paths.join(', ')
  const leftOutCount = report?.leftOut.length ?? 0
  const command = report?.docker[1]
  const sections = Object.entries({
    'Stays with Docker': report?.docker ?? [], // first, because the user must run its command
    Taken: report?.taken ?? [],
    'Left out or changed': report?.leftOut ?? [],
  }).filter(([, lines]) => lines.length > 0)
  return (
    <div className="compose-report">
      <Fold
        title="From a Compose file"
        summary={`${leftOutCount > 0 ? `${leftOutCount} left out or changed · ` : ''}${files}`}
        startsOpen={readStored(storageKey, asBoolean) !== true}
      >
        <div
          className="compose-report__text"
          tabIndex={0}
          role="group"
          aria-label="Settings taken from the file"
        >
          <p className="mono">{files}</p>
          {sections.length === 0 && (
            <p className="secondary">Loupe reads the file when the cluster starts.</p>
          )}
          {sections.map(([title, lines]) => (
            <section key={title}>
              <strong>{title}</strong>
              <ul>
                {lines.map((line) =>
                  line === command ? (
                    <li key={line} className="compose-report__command">
                      <code className="mono">{line}</code>
                      <CopyButton text={line} what="the command" isSmall />
                    </li>
                  ) : (
                    <li key={line}>{line}</li>
                  ),
                )}
              </ul>
            </section>
          ))}
        </div>
      </Fold>
    </div>
  )
}
