import { useMemo } from 'react'
import { asNumber } from '../lib/local-store.ts'
import type { ScrollMemory } from '../ui/layout/scroll-memory.ts'
import { useCurrentPage } from './navigation.tsx'
import { readPageState, writePageState } from './page-state.ts'

/** The scroll positions of the current tab. They are removed when the tab closes. */
export function useScrollPositions(): ScrollMemory {
  const { path } = useCurrentPage()
  return useMemo(
    () => ({
      read: (name) => readPageState(path, `scroll.${name}`, { initial: 0, parse: asNumber }),
      write: (name, scrollTop) =>
        writePageState(path, `scroll.${name}`, { value: scrollTop, isStored: true }),
    }),
    [path],
  )
}
