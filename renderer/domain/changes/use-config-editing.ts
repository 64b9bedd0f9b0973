import type { ClusterChange } from '#contract/changes'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useGuardedAction } from './guarded-action.tsx'
import { useStagedChanges } from './staged-changes-context.tsx'
import { useReviewedChanges } from './use-reviewed-changes.tsx'

/** Returns the props with which a `ConfigTable` applies and stages changes. */
export function useConfigEditing(toChange: (config: string, value: string | null) => ClusterChange) {
  const apply = useReviewedChanges()
  const { stage } = useStagedChanges()
  const { mutateAsync } = useAction({
    run: async ({ client }, edit: { config: string; value: string | null; isStaged: boolean }) => {
      const changes = [toChange(edit.config, edit.value)]
      const confirmLabel = edit.value === null ? 'Reset' : 'Change'
      if (edit.isStaged) await stage(client, changes)
      else await apply(client, changes, { title: `${confirmLabel} config`, confirmLabel })
    },
  })
  return {
    readOnlyReason: useGuardedAction().readOnlyReason,
    onStage: (config: string, value: string | null) => mutateAsync({ config, value, isStaged: true }),
    onChange: async (config: string, value: string | null) => {
      await mutateAsync({ config, value, isStaged: false })
    },
  }
}
