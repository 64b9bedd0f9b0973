import type { LocalClusterStatus } from '#contract/local-cluster'
import { Fold } from '../../ui/fold.tsx'

/** Says what a cluster has taken from its Compose file, and what it has left out. */
export function ComposeReport({ status: { settings, report } }: { readonly status: LocalClusterStatus }) {
  if (settings.composeFile === undefined) return null
  const sections = Object.entries({
    Taken: report?.taken ?? [],
    'Left out or changed': report?.leftOut ?? [],
    'Stays with Docker': report?.docker ?? [],
  }).filter(([, lines]) => lines.length > 0)
  return (
    <div className="compose-report">
      <Fold title="From a Compose file" summary={settings.composeFile} startsOpen>
        <div
          className="compose-report__text"
          tabIndex={0}
          role="group"
          aria-label="What the cluster has from the file"
        >
          <p className="mono">{settings.composeFile}</p>
          {sections.length === 0 && (
            <p className="secondary">Loupe reads the file when the cluster starts.</p>
          )}
          {sections.map(([title, lines]) => (
            <section key={title}>
              <strong>{title}</strong>
              <ul>
                {lines.map((line) => (
                  <li key={line}>{line}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </Fold>
    </div>
  )
}
