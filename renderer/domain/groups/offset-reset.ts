import { createContext, type FunctionComponent, useContext } from 'react'
import type { OffsetResetProps } from '../../navigation/feature.ts'

/**
 * Provides the offset reset component to the group page. A context is necessary because features must not import each
 * other.
 */
export const OffsetResetContext = createContext<FunctionComponent<OffsetResetProps> | null>(null)

export function useOffsetResetComponent(): FunctionComponent<OffsetResetProps> | null {
  return useContext(OffsetResetContext)
}
