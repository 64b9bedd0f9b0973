import type { AppClient } from '#contract'
import type { ClusterChange } from '#contract/kafka/changes'
import { useGuardedAction } from './guarded-action.tsx'
import { useStagedChanges } from './staged-changes-context.tsx'
import { useReviewedChanges } from './use-reviewed-changes.tsx'

/** Returns the props with which a `ConfigTable` applies and stages changes. */
export function useConfigEditing(toChange: (config: string, value: string | null) => ClusterChange) {
  const apply = useReviewedChanges()
  const { stage } = useStagedChanges()
  return {
    readOnlyReason: useGuardedAction().readOnlyReason,
    onStage: (client: AppClient, config: string, value: string | null) =>
      stage(client, [toChange(config, value)]),
    onChange: (client: AppClient, config: string, value: string | null) => {
      const confirmLabel = value === null ? 'Reset' : 'Change'
      return apply(client, [toChange(config, value)], { title: `${confirmLabel} config`, confirmLabel })
    },
  }
}
