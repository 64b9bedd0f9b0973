import { useQueryClient } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { type ChangePreview, type ClusterChange, getConfirmationText } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toReviewedChange } from '#logic/changes/change-batches'
import { requireAllDone } from '#logic/changes/change-results'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { Notice } from '../../ui/notice.tsx'
import { CaveatNotes } from '../caveats/caveat-notes.tsx'
import { useConnection } from '../connection/connection-context.tsx'
import { describeEffect } from './describe-effect.ts'
import { type ChangeRequest, useGuardedAction } from './guarded-action.tsx'
import { ValueChanges } from './value-change.tsx'
import './change-preview.css'

/**
 * Returns a function that previews changes, asks if their effect or the connection requires it, and applies them. It
 * resolves to false if the user cancels. Applies to the current connection by default.
 */
export function useReviewedChanges(id?: ConnectionId) {
  const queryClient = useQueryClient()
  const { id: connectionId, name } = useConnection(id)
  const { confirm } = useGuardedAction(id)
  return async (
    client: AppClient,
    changes: readonly ClusterChange[],
    {
      isUndo,
      ...request
    }: Pick<ChangeRequest, 'title' | 'confirmLabel' | 'alwaysNeedsConfirmation'> & {
      readonly isUndo?: boolean
    },
  ): Promise<boolean> => {
    const previews = await client.changes.preview({ connectionId, changes: [...changes] })
    for (const { problem, conflict } of previews)
      if (problem !== null && conflict === undefined) throw new AppError('invalid-input', problem)
    const hasConflict = previews.some(({ conflict }) => conflict !== undefined)
    const answer = await confirm({
      ...request,
      ...(hasConflict && { confirmLabel: `${request.confirmLabel} anyway` }),
      ...((hasConflict ||
        previews.length > 1 ||
        previews.some(({ caveats }) => caveats.length > 0) ||
        (previews[0]?.affects ?? previews[0]?.caveat) !== undefined) && {
        alwaysNeedsConfirmation: true,
      }),
      description: previews.map((preview, index) => (
        <PreviewLines key={index} preview={preview} title={request.title} />
      )),
      objectName: getConfirmationText(changes, name),
      isDestructive: previews.some(({ destroysData }) => destroysData),
    })
    if (answer === null) return false
    const reviewedChanges = changes.map((change, index) => toReviewedChange(change, previews[index]))
    const results = await client.changes.apply({ connectionId, changes: reviewedChanges, isUndo, ...answer })
    await queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) })
    requireAllDone(results)
    return true
  }
}

function PreviewLines({ preview, title }: { readonly preview: ChangePreview; readonly title: string }) {
  const effect = describeEffect({ ...preview, caveats: [] })
  return (
    <div className="change-preview">
      {preview.conflict !== undefined && (
        <p role="alert">
          <strong>{preview.conflict}</strong>
        </p>
      )}
      <p>
        {preview.action !== title && `${preview.action}: `}
        <span className="mono">{preview.objectName}</span>
      </p>
      <p>
        <ValueChanges preview={preview} />
      </p>
      {preview.destroysData || preview.affects !== undefined ? (
        <Notice>{effect}</Notice>
      ) : (
        <p className="secondary">{effect}</p>
      )}
      <CaveatNotes caveats={preview.caveats} />
    </div>
  )
}
