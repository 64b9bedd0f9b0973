import { createContext } from 'react'

/**
 * True inside a popover. There, a dropdown must not render in a portal: the popover would treat a click on the dropdown
 * as an outside click, and close.
 */
export const PopoverContext = createContext(false)
