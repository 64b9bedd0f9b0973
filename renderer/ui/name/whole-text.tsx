import { createContext, type ReactNode } from 'react'

/** True where names wrap instead of being cut. A list with rows of a fixed height turns it off again. */
export const WholeTextContext = createContext(false)

/** For what the user approves: inside, no name and no sentence is cut. It adds no box to the layout. */
export function WholeText({ children }: { readonly children: ReactNode }) {
  return (
    <WholeTextContext value={true}>
      <div className="whole-text">{children}</div>
    </WholeTextContext>
  )
}
