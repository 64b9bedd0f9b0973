import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { type Connector, type Repair } from '#contract/kafka/connect'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { linkToConnect, useConnectCluster } from './connect-cluster.ts'

/** Offers the fixes that pass the preview. One that skips records is never chosen for the user, and never gets the main button. */
export function RepairChoice({
  connector: { name, config, failure },
  onReview,
}: {
  readonly connector: Connector
  readonly onReview: (repair: Repair) => void
}) {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const client = useClient()
  const input = { ...cluster, connector: name }
  const query = useQuery({
    queryKey: [...contractQuery(client, 'connect.repairs', input).queryKey, config, failure?.cause],
    queryFn: ({ signal }) => client.connect.repairs(input, { signal }),
    retry: false,
    refetchOnWindowFocus: false,
  })
  const [chosenLabel, setChosenLabel] = useState('')
  const repairs = query.data ?? []
  const chosen =
    repairs.find(({ label }) => label === chosenLabel) ?? repairs.find(({ isSkipping }) => !isSkipping)
  return (
    <div className="connector-repairs">
      {query.isPending && <StateDot tone="busy" label="Trying fixes on real records" />}
      {query.isError && (
        <span className="muted">Loupe could not try any fixes. {errorMessage(query.error)}</span>
      )}
      {query.data?.length === 0 && <span className="muted">Loupe found no fix that passes the preview.</span>}
      {repairs.map((repair) => (
        <label key={repair.label}>
          <input
            type="radio"
            name="repair"
            checked={repair === chosen}
            onChange={() => setChosenLabel(repair.label)}
          />
          {repair.label}
          <span className="section-help">{repair.reason}</span>
        </label>
      ))}
      <span className="fill" />
      <Button onClick={() => openPage(linkToConnect(cluster, { connector: name, tab: 'configuration' }))}>
        Edit the config
      </Button>
      {chosen && (
        <Button
          variant={chosen.isSkipping ? 'default' : 'primary'}
          disabledReason={readOnlyReason}
          onClick={() => onReview(chosen)}
        >
          {chosen.isSkipping ? 'Review and skip records' : 'Review the fix and restart'}
        </Button>
      )}
    </div>
  )
}
