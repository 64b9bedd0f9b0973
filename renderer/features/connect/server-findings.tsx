import { useQuery } from '@tanstack/react-query'
import type { ConnectorConfig, ServerFinding } from '#contract/kafka/connect'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { useConnectCluster } from './connect-cluster.ts'

const TONES = { ok: 'good', warning: 'notice', error: 'bad' } as const
const CHECK_INTERVAL_MS = 30_000

export function useServerFindings(config: ConnectorConfig, { completes = false } = {}) {
  const hasDatabase = Boolean(config['database.hostname'] && config['database.user'])
  return useQuery({
    ...contractQuery(useClient(), 'connect.inspect', { ...useConnectCluster(), config, completes }),
    enabled: hasDatabase,
    // Repeating a wrong password could lock the account.
    refetchInterval: ({ state }) =>
      state.error === null && !state.data?.some(({ level }) => level === 'error') && CHECK_INTERVAL_MS,
    retry: false,
  })
}

/** The database check of change capture, with the WAL that the slot retains. Shows nothing for other connectors. */
export function ServerFindings({
  config,
  completes = false,
  onCheck,
}: {
  readonly config: ConnectorConfig
  /** True for the draft of a new connector. */
  readonly completes?: boolean
  /** Repeats the other checks that depend on the database. */
  readonly onCheck?: () => void
}) {
  const query = useServerFindings(config, { completes })
  if (!query.isEnabled || query.data?.length === 0) return null
  const findings = query.isError
    ? [{ level: 'error', text: errorMessage(query.error), fix: undefined } as const]
    : query.data
  return (
    <section className="connector-section" aria-label="Database check">
      <div className="row">
        <h2 className="fill">Database</h2>
        <Button
          isSmall
          isBusy={query.isFetching}
          onClick={() => {
            void query.refetch()
            onCheck?.()
          }}
        >
          Check again
        </Button>
      </div>
      <FindingList findings={findings ?? []} />
    </section>
  )
}

export function FindingList({ findings }: { readonly findings: readonly ServerFinding[] }) {
  return findings.map(({ level, text, fix }) => (
    <div key={text} className="connector-finding">
      <StateDot tone={TONES[level]} label={level} isLabelHidden />
      <span>
        {text} <span className="secondary">{fix}</span>
      </span>
    </div>
  ))
}
