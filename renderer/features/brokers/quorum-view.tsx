import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { FeatureLevel, Quorum, QuorumReplica } from '#contract/types/quorum'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useLocalNodes } from '../../domain/local-cluster/use-local-nodes.ts'
import { brokerQueries } from '../../domain/requests/queries.ts'
import { Age } from '../../domain/values/age.tsx'
import { Count, MissingValue } from '../../domain/values/values.tsx'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { ErrorState } from '../../ui/empty-state.tsx'
import { Figure, Figures } from '../../ui/figure.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Notice } from '../../ui/notice.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { quorumProblem } from './quorum-problem.ts'

/**
 * The UI shows `Behind` if, at its last fetch, a replica had been lagging for longer than this.
 */
const MAX_LAG_TIME_MS = 10_000

/** Shows the leader of the metadata quorum, the lag of each voter and observer, and the feature levels. */
export function QuorumView() {
  const client = useClient()
  const connectionId = useConnectionId()
  const query = useQuery(brokerQueries.quorum(client, connectionId))
  const { data } = query
  const problem = quorumProblem(useLocalNodes(), useLastError(query))
  if (problem !== null && data === undefined) {
    return (
      <ErrorState
        title="The quorum state failed to load"
        message={problem}
        onRetry={() => void query.refetch()}
      />
    )
  }
  return (
    <>
      {problem !== null && (
        <Notice tone="bad" role="alert">
          <span className="fill">
            {problem} The values were read <Age atMs={query.dataUpdatedAt} prefix="" />.
          </span>
        </Notice>
      )}
      <PageScroll>
        <div className="quorum">
          <Figures>
            <Figure label="leader">
              {data === undefined ? <Skeleton width={40} /> : leaderText(data, problem !== null)}
            </Figure>
            <Figure label="epoch">
              {data === undefined ? <Skeleton width={40} /> : formatInteger(data.leaderEpoch)}
            </Figure>
            <Figure label="high watermark">
              {data === undefined ? <Skeleton width={60} /> : formatInteger(data.highWatermark)}
            </Figure>
            <Figure label={data === undefined ? 'voters' : votersLabel(votersOf(data).length)}>
              {data === undefined ? <Skeleton width={40} /> : votersOf(data).length}
            </Figure>
          </Figures>
          <Section title="Replicas of the metadata log">
            <PlainTable
              label="Replicas of the metadata log"
              headers={['Node', 'Role', 'State', '#Log end', '#Lag', 'Last fetch', 'Last caught up']}
            >
              {(data?.replicas ?? []).map((replica) => (
                <ReplicaRow
                  key={`${replica.role}-${replica.nodeId}`}
                  replica={replica}
                  isOutdated={problem !== null}
                />
              ))}
            </PlainTable>
          </Section>
          <Section title="Features">
            <PlainTable
              className="quorum-table--features"
              label="Features"
              headers={['Feature', '#Level', '#Supported']}
            >
              {(data?.features ?? []).map((feature) => (
                <FeatureRow key={feature.name} feature={feature} />
              ))}
            </PlainTable>
          </Section>
        </div>
      </PageScroll>
      {data !== undefined && (
        <StatusBarText>
          <span>
            {plural(votersOf(data).length, 'voter')},{' '}
            {plural(data.replicas.length - votersOf(data).length, 'observer')}
          </span>
          <Age atMs={query.dataUpdatedAt} />
        </StatusBarText>
      )}
    </>
  )
}

/**
 * Returns the error of the last finished request. The error is stored in React state, because the query clears its own
 * error when a retry starts.
 */
function useLastError({
  error,
  isSuccess,
}: {
  readonly error: unknown
  readonly isSuccess: boolean
}): unknown {
  const [storedError, setStoredError] = useState<unknown>(null)
  const currentError = isSuccess ? null : (error ?? storedError)
  if (currentError !== storedError) setStoredError(currentError)
  return currentError
}

function leaderText({ leaderId }: Quorum, isOutdated: boolean): string {
  if (leaderId < 0) return 'none'
  return isOutdated ? `was ${leaderId}` : String(leaderId)
}

function votersOf({ replicas }: Quorum): readonly QuorumReplica[] {
  return replicas.filter(({ role }) => role !== 'observer')
}

/**
 * Returns the text after the voter count, such as `voters, 1 spare`. The number of spares is how many voters can fail
 * while the quorum still has a majority.
 */
function votersLabel(voterCount: number): string {
  const spareCount = Math.ceil(voterCount / 2) - 1
  return `${voterCount === 1 ? 'voter' : 'voters'}, ${spareCount === 0 ? 'no spare' : plural(spareCount, 'spare')}`
}

/**
 * The table row for one replica of the metadata log. `isOutdated` is true if the latest request failed and the values
 * come from an earlier request.
 */
function ReplicaRow({
  replica,
  isOutdated,
}: {
  readonly replica: QuorumReplica
  readonly isOutdated: boolean
}) {
  const { nodeId, role, logEndOffset, lagRecords, lastFetchMs, lastCaughtUpMs } = replica
  const indicator = replicaIndicator(replica)
  return (
    <tr>
      <td className="mono">{nodeId}</td>
      <td>{role === 'leader' ? <Badge tone="accent">leader</Badge> : role}</td>
      <td>{isOutdated ? <MissingValue /> : <StateDot tone={indicator.tone} label={indicator.label} />}</td>
      <td data-numeric>{logEndOffset < 0 ? <MissingValue /> : <Count value={logEndOffset} />}</td>
      <td data-numeric>
        <Count value={lagRecords} />
      </td>
      <td>
        {role === 'leader' ? (
          <MissingValue reason="the leader does not fetch" />
        ) : (
          <FetchAge atMs={lastFetchMs} />
        )}
      </td>
      <td>
        {role === 'leader' ? (
          <MissingValue reason="the leader does not fetch" />
        ) : (
          <FetchAge atMs={lastCaughtUpMs} />
        )}
      </td>
    </tr>
  )
}

function FetchAge({ atMs }: { readonly atMs: number | null }) {
  return atMs === null ? <MissingValue reason="no fetch in this epoch" /> : <Age atMs={atMs} prefix="" />
}

function replicaIndicator({ role, lagRecords, lastCaughtUpMs, lastFetchMs }: QuorumReplica) {
  if (role === 'leader') return { tone: 'good', label: 'Leader' } as const
  if (lastFetchMs === null) return { tone: 'bad', label: 'No fetch' } as const
  const caughtUpAtMs = lastCaughtUpMs ?? 0
  if (lagRecords !== 0 && lastFetchMs - caughtUpAtMs > MAX_LAG_TIME_MS) {
    return { tone: 'notice', label: 'Behind' } as const
  }
  return { tone: 'good', label: 'Caught up' } as const
}

function FeatureRow({ feature: { name, level, minLevel, maxLevel } }: { readonly feature: FeatureLevel }) {
  return (
    <tr>
      <td className="mono">{name}</td>
      <td data-numeric>{level === 0 ? <span className="muted">off</span> : level}</td>
      <td data-numeric>{minLevel === maxLevel ? minLevel : `${minLevel} to ${maxLevel}`}</td>
    </tr>
  )
}
