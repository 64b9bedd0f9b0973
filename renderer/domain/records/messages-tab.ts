import { createContext, type FunctionComponent, useContext } from 'react'
import type { MessagesTabProps } from '../../navigation/feature.ts'

/** Provides the Messages tab to the topic page. A context is necessary because features must not import each other. */
export const MessagesTabContext = createContext<FunctionComponent<MessagesTabProps> | null>(null)

export function useMessagesTab(): FunctionComponent<MessagesTabProps> | null {
  return useContext(MessagesTabContext)
}
