import { useAction } from '../../bridge/actions/use-action.ts'
import { useSettings } from '../app-state/settings-context.tsx'

export const MASKING_SHORTCUT = 'mod+shift+h'

/**
 * Set this as the `meta` option of a query whose results contain Kafka records. The cached results are then cleared
 * when the masking settings change.
 */
export const HAS_RECORDS_META = { hasRecords: true } as const

/** A cache key that changes with the masking settings. Records cached under a different key must not be shown. */
export function useMaskingKey(): string {
  const { isMasking, maskingRules } = useSettings().settings
  return isMasking ? JSON.stringify(maskingRules) : ''
}

/**
 * Returns the masking state and a function that toggles it. `isMasking` changes only after the back end has saved the
 * setting, so records that are reloaded afterwards already use the new setting.
 */
export function useMasking(): { readonly isMasking: boolean; readonly toggle: () => void } {
  const { isMasking } = useSettings().settings
  const { mutate } = useAction({ run: ({ client }) => client.settings.update({ isMasking: !isMasking }) })
  return { isMasking, toggle: () => mutate() }
}
