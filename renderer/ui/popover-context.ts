import { createContext } from 'react'

/**
 * True inside a popover. A dropdown inside a popover must not render in a portal. Otherwise the popover would treat a
 * click on the dropdown as an outside click and close.
 */
export const PopoverContext = createContext(false)
