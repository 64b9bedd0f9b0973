import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { ClusterChange } from '#contract/kafka/changes'
import { type Connector, type ConnectorConfig, OldOffsetsChoice } from '#contract/kafka/connect'
import { listChangedSettings, maskSecrets } from '#logic/connect/connector-secrets'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { mergeDraft } from './editor/merge-draft.ts'

interface SaveDialogProps {
  readonly config: ConnectorConfig
  /** The config from which the edits began. Only the edits are applied to `current`. */
  readonly base?: ConnectorConfig | null
  /** Null for a new connector. */
  readonly current: Connector | null
  readonly onClose: () => void
  readonly onDone?: (result: 'applied' | 'staged') => void
}

/** Shows the settings that differ from the worker's, and saves or stages the config. */
export function SaveDialog({ config: draft, base, current, ...handlers }: SaveDialogProps) {
  const { connectionId, connectUrl } = useConnectCluster()
  const client = useClient()
  const [offsets, setOffsets] = useState<OldOffsetsChoice>()
  const completion = useQuery({
    ...contractQuery(client, 'connect.complete', { connectionId, connectUrl, config: draft, offsets }),
    enabled: current === null,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  const { config, foreignNames } =
    current && base
      ? mergeDraft({ base, draft, current: current.config })
      : { config: { ...draft, ...completion.data?.settings }, foreignNames: [] }
  const connector = current?.name ?? config['name']?.trim() ?? ''
  const before = current?.config ?? {}
  const after = maskSecrets(config)
  const names = listChangedSettings(before, config)
  const startsOver = completion.data?.startsOver === true
  const creation = current === null ? { createAs: 'RUNNING' as const, ...(startsOver && { startsOver }) } : {}
  const isIncomplete = current === null && !completion.isSuccess
  const changes: ClusterChange[] =
    names.length === 0 || isIncomplete
      ? []
      : [{ type: 'saveConnector', connector, connectUrl, config, ...creation }]
  // `current` is as old as the last poll, so the service says what the change would overwrite.
  const previews = useQuery({
    ...contractQuery(client, 'changes.preview', { connectionId, changes }),
    enabled: current !== null && changes.length > 0,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  const preview = previews.data?.[0]?.problem === null ? previews.data[0] : undefined
  const rows =
    preview?.lines?.map((line): Difference => [line.property, line.before, line.after]) ??
    names.map((name): Difference => [name, before[name] ?? null, after[name] ?? null])
  return (
    <ChangeDialog
      name="connect/save"
      width={680}
      {...handlers}
      title={`${current === null ? 'Create' : 'Change'} ${connector}`}
      confirmLabel={current === null ? 'Create' : 'Save and restart'}
      changes={changes}
      expectedBefore={preview?.before}
      isLoading={previews.isFetching || completion.isFetching}
      problem={isIncomplete ? 'Resolve the notice above before you create the connector.' : null}
    >
      {completion.isError && (
        <FailureNotice
          error={completion.error}
          onChoose={({ value }) => setOffsets(OldOffsetsChoice.parse(value))}
        />
      )}
      {offsets !== undefined && (
        <p className="secondary">
          {offsets === 'continue'
            ? 'The connector continues at the offsets of the deleted connector.'
            : 'The offsets of the deleted connector are discarded.'}
        </p>
      )}
      {completion.data?.additions.map(({ settings, reason }) => (
        <p key={reason} className="secondary">
          Loupe adds <span className="mono">{Object.keys(settings).join(', ')}</span>. {reason}
        </p>
      ))}
      {foreignNames.length > 0 && (
        <p className="secondary">
          Since you began this draft, another client has changed{' '}
          <span className="mono">{foreignNames.join(', ')}</span>. Loupe keeps these changes, except where the
          list below replaces them.
        </p>
      )}
      {names.length === 0 && <p className="secondary">No setting has changed.</p>}
      <Differences rows={rows} />
    </ChangeDialog>
  )
}

type Difference = readonly [name: string, before: string | null, after: string | null]

export function Differences({ rows }: { readonly rows: readonly Difference[] }) {
  return (
    <ul className="connector-differences mono" aria-label="Differences">
      {rows.map(([name, before, after]) => (
        <li key={name}>
          {before !== null && (
            <del>
              − {name} = {before}
            </del>
          )}
          {after !== null && (
            <ins>
              + {name} = {after}
            </ins>
          )}
        </li>
      ))}
    </ul>
  )
}
