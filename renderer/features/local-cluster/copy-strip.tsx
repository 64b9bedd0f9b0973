import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'
import { CopyAsTest, CopyFacts } from '../../domain/reproduce/copy-facts.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Says that a cluster is an exact copy, and returns it to the copied state. Shows nothing for another cluster. */
export function CopyStrip({ status: { connectionId, settings } }: { readonly status: LocalClusterStatus }) {
  const client = useClient()
  const queryClient = useQueryClient()
  const { data: summary } = useQuery(contractQuery(client, 'exactCopy.origin', { connectionId }))
  const [dialog, setDialog] = useState<'test' | 'again' | null>(null)
  const close = () => setDialog(null)
  const startAgain = useAction({
    run: ({ client }) => client.exactCopy.startAgain({ connectionId, confirmation: settings.name }),
    onSuccess: close,
    onSettled: () => void queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
  if (!summary) return null
  return (
    <Notice tone="neutral" role="note">
      <span className="fill">
        An exact copy of {plural(summary.recordCount, 'record')} of {summary.sourceName}, from{' '}
        <Timestamp ms={summary.createdAtMs} form="full" />.{' '}
        {summary.masking === null ? 'It is not masked.' : 'It is masked.'}
      </span>
      <Button isSmall onClick={() => setDialog('test')}>
        Copy as test…
      </Button>
      <Button isSmall onClick={() => setDialog('again')}>
        Start again…
      </Button>
      {dialog === 'test' && (
        <Dialog name="local-cluster/copy-details" isOpen title={settings.name} width={720} onClose={close}>
          <CopyFacts summary={summary} />
          <CopyAsTest summary={summary} startsOpen />
        </Dialog>
      )}
      {dialog === 'again' && (
        <ConfirmDialog
          name="local-cluster/start-copy-again"
          title={`Start ${settings.name} again`}
          confirmLabel="Start again"
          {...mutationProps(startAgain)}
          onCancel={close}
          onConfirm={() => startAgain.isPending || startAgain.mutate()}
        >
          <p className="secondary">
            The cluster returns to the copied records, schemas and offsets, at the same addresses. Everything
            that was written since the copy is deleted.
          </p>
        </ConfirmDialog>
      )}
    </Notice>
  )
}
