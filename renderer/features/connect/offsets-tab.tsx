import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Connector } from '#contract/kafka/connect'
import { ConnectorConfig } from '#contract/kafka/connect'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { POLL_INTERVAL_MS, useConnectCluster } from './connect-cluster.ts'
import { ConnectFailure } from './connect-failure.tsx'
import { Differences } from './save-dialog.tsx'
import type { ConnectorActions } from './use-connector-actions.tsx'

const NO_EDITS: Readonly<Record<string, string>> = {}
const parseEdits = (value: unknown) => ConnectorConfig.safeParse(value).data ?? null

/** Offsets are edited as JSON text, which keeps 64-bit numbers exact. */
export function OffsetsTab({
  connector,
  actions,
}: {
  readonly connector: Connector
  readonly actions: ConnectorActions
}) {
  const cluster = useConnectCluster()
  const { readOnlyReason } = useGuardedAction()
  const query = useQuery({
    ...contractQuery(useClient(), 'connect.offsets', { ...cluster, connector: connector.name }),
    refetchInterval: POLL_INTERVAL_MS,
  })
  const [edits, setEdits] = usePageState('offsetEdits', NO_EDITS, parseEdits)
  const [dialog, setDialog] = useState<'edit' | 'reset' | null>(null)
  if (query.data === undefined) return query.isError && <ConnectFailure what="Offsets" query={query} />
  if (query.data.length === 0)
    return <EmptyState title="No offsets">The connector has not committed a position.</EmptyState>
  const isEditable = connector.connectorState === 'STOPPED' && readOnlyReason === null
  const rows = query.data.map(({ partition, offset }) => {
    const text = (isEditable ? edits[partition] : undefined) ?? offset ?? ''
    return { partition, text, before: offset, offset: dialog === 'reset' ? null : text.trim() || null }
  })
  const changedRows = rows.filter(({ before, offset }) => before !== offset)
  const offsets =
    dialog === 'reset' ? null : changedRows.map(({ partition, offset }) => ({ partition, offset }))
  return (
    <>
      <div className="page-toolbar">
        <span className="fill secondary">
          {isEditable
            ? 'Edit an offset, or clear it to remove it.'
            : 'Stop the connector to change its offsets.'}
        </span>
        {isEditable ? (
          <>
            <Button onClick={() => setDialog('reset')}>Reset all</Button>
            <Button
              variant="primary"
              disabledReason={changedRows.length === 0 ? 'No offset has changed.' : null}
              onClick={() => setDialog('edit')}
            >
              Review changes
            </Button>
          </>
        ) : (
          <Button disabledReason={readOnlyReason} onClick={actions.action('stop', connector).onSelect}>
            Stop to edit
          </Button>
        )}
      </div>
      <PageScroll>
        <div className="stack">
          {rows.map(({ partition, text }) => (
            <TextField
              key={partition}
              isData
              isReadOnly={!isEditable}
              label={<span className="mono">{partition}</span>}
              value={text}
              onChange={(value) => setEdits({ ...edits, [partition]: value })}
            />
          ))}
        </div>
      </PageScroll>
      {dialog !== null && (
        <ChangeDialog
          name="connect/change-offsets"
          title={dialog === 'reset' ? 'Reset all offsets' : 'Change offsets'}
          confirmLabel={dialog === 'reset' ? 'Reset' : 'Change'}
          changes={[
            { type: 'connectorOffsets', connector: connector.name, connectUrl: cluster.connectUrl, offsets },
          ]}
          onClose={() => setDialog(null)}
          onDone={() => setEdits(NO_EDITS)}
        >
          <Differences
            rows={changedRows.map(({ partition, before, offset }) => [partition, before, offset])}
          />
          <p className="secondary">
            After you resume it, the connector repeats or skips records. You can undo this change in the
            activity log.
          </p>
        </ChangeDialog>
      )}
    </>
  )
}
