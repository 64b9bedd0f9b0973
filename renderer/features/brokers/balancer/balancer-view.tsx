import { useQuery } from '@tanstack/react-query'
import { plural } from '#broker/data'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { moveKey, PLACE_COLUMNS } from './move-columns.tsx'
import { PlanView } from './plan-view.tsx'
import { RunView } from './run-view.tsx'
import './balancer.css'
import { Notice } from '../../../ui/notice.tsx'

const RUNNING_POLL_MS = 1_000
const IDLE_POLL_MS = 5_000

/** Shows the run of the cluster if there is one, and otherwise the planner. */
export function BalancerView() {
  const { data, error, refetch } = useQuery({
    ...contractQuery(useClient(), 'balancer.status', { connectionId: useConnectionId() }),
    refetchInterval: ({ state }) =>
      ['running', 'pausing', 'cancelling'].includes(state.data?.run?.state ?? '')
        ? RUNNING_POLL_MS
        : IDLE_POLL_MS,
  })
  if (data === undefined)
    return error && <LoadFailure what="The reassignments" error={error} onRetry={() => void refetch()} />
  return (
    <div className="balancer-plan">
      {error && <Notice role="alert">{errorMessage(error)}</Notice>}
      {data.run === null ? <PlanView /> : <RunView run={data.run} onChanged={refetch} />}
      {data.others.length > 0 && (
        <section className="balancer-others">
          <h2>Another tool is reassigning {plural(data.others.length, 'partition')}</h2>
          <DataTable
            label="Reassignments of other tools"
            storageKey="balancer-others"
            rows={data.others}
            rowKey={moveKey}
            columns={PLACE_COLUMNS}
            empty={<EmptyState title="None" />}
          />
        </section>
      )}
    </div>
  )
}
