import { createContext, useContext } from 'react'

/** True inside the rows of a grid, where links are not tab stops. */
export const InGridContext = createContext(false)

/** Returns the `tabIndex` for a focusable element: -1 inside a grid, and undefined elsewhere. */
export function useCellTabIndex(): number | undefined {
  return useContext(InGridContext) ? -1 : undefined
}
