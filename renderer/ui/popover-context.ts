import { createContext } from 'react'

/**
 * True inside a popover. Dropdowns must then not render in a portal, because a click on them would count as outside and
 * close the popover.
 */
export const PopoverContext = createContext(false)
