import { useQuery } from '@tanstack/react-query'
import { formatBytes } from '#broker/data'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Properties } from '../../ui/layout/page.tsx'

/** Shows the version of Loupe, its runtime environment and the changelog. */
export function About() {
  const client = useClient()
  const infoQuery = useQuery(contractQuery(client, 'system.info', {}))
  const releaseNotesQuery = useQuery({
    ...contractQuery(client, 'system.whatsNew', {}),
    staleTime: Number.POSITIVE_INFINITY,
  })
  if (infoQuery.isError) return <p className="secondary">{errorMessage(infoQuery.error)}</p>
  if (infoQuery.data === undefined) return null
  const { version, host, platform, nodeVersion, electronVersion, dataDirectory, memoryBytes, notice } =
    infoQuery.data
  return (
    <div className="stack">
      <Properties
        items={[
          ['Loupe', version],
          [
            'Runs in',
            host === 'electron' ? `Electron ${electronVersion ?? ''}` : 'Browser, with a local host process',
          ],
          ['Platform', `${platform}, Node ${nodeVersion}`],
          ['Memory', formatBytes(memoryBytes)],
          [
            'Data',
            <span key="data" className="row">
              <span className="mono">{dataDirectory}</span>
              <CopyButton isSmall text={dataDirectory} what="data directory" />
            </span>,
          ],
          ...(notice === null ? [] : [['Notice', notice] as const]),
        ]}
      />
      {(releaseNotesQuery.data ?? []).map((release) => (
        <div key={release.version}>
          <h3 className="settings-release">{release.version}</h3>
          {[...new Set(release.entries.map(({ type }) => type))].map((heading) => (
            <div key={heading} className="settings-news">
              <h4>{heading}</h4>
              <ul>
                {release.entries
                  .filter(({ type }) => type === heading)
                  .map(({ text }) => (
                    <li key={text}>{text.replaceAll('`', '')}</li>
                  ))}
              </ul>
            </div>
          ))}
        </div>
      ))}
    </div>
  )
}
