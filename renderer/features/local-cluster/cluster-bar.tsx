import { FlaskConical } from 'lucide-react'
import { z } from 'zod'
import { MAX_LOCAL_CLUSTERS } from '#contract/kafka/local-cluster'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { useLocalClusterId, useLocalClusters } from '../../domain/local-cluster/local-cluster-context.tsx'
import { useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { linkTo } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, NewButton } from '../../ui/button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { ClusterDialog } from './cluster-dialog.tsx'
import { ComposeDialog } from './compose-dialog.tsx'
import { experimentsRoute } from './experiments/route.ts'
import { clusterStatusBadge } from './node-status.ts'
import { OpenCopyButton } from './open-copy-button.tsx'

const SearchParams = z.object({ dialog: z.enum(['create', 'compose']).optional().catch(undefined) })

/** Lists the local clusters. Selecting one makes it the current connection. */
export function ClusterBar() {
  const clusters = useLocalClusters()
  const { select } = useConnections()
  const selectedId = useLocalClusterId()
  const [{ dialog }, setParams] = useSearchState(SearchParams)
  const openPage = useOpenPage()
  const fullReason =
    clusters.length >= MAX_LOCAL_CLUSTERS ? `Loupe keeps at most ${MAX_LOCAL_CLUSTERS} local clusters.` : null
  return (
    <div className="page-toolbar cluster-bar">
      {clusters.length > 0 && (
        <Segmented
          label="Local clusters"
          value={selectedId}
          onChange={select}
          options={clusters.map(({ connectionId, settings, state }) => ({
            value: connectionId,
            label: (
              <>
                <StateDot {...clusterStatusBadge(state)} isLabelHidden />
                <span className="truncate" title={settings.name}>
                  {settings.name}
                </span>
              </>
            ),
          }))}
        />
      )}
      <NewButton
        noun="cluster"
        isSmall
        disabledReason={fullReason}
        onClick={() => setParams({ dialog: 'create' })}
      />
      <Button
        isSmall
        variant="quiet"
        disabledReason={fullReason}
        onClick={() => setParams({ dialog: 'compose' })}
      >
        From a Compose file…
      </Button>
      <span className="fill" />
      <OpenCopyButton />
      <Button
        isSmall
        variant="quiet"
        icon={<FlaskConical size={14} />}
        onClick={() => openPage(linkTo(experimentsRoute))}
      >
        Experiments
      </Button>
      {dialog === 'compose' && <ComposeDialog onClose={() => setParams({ dialog: undefined })} />}
      {dialog === 'create' && (
        <ClusterDialog status={null} onClose={() => setParams({ dialog: undefined })} />
      )}
    </div>
  )
}
