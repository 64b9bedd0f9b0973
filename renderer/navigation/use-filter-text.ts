import { useEffect } from 'react'
import { z } from 'zod'
import { useCurrentPage, useSearchState } from './navigation.tsx'
import { usePageState } from './page-state.ts'

const SearchParams = z.object({ q: z.string().catch('') })

/** Debounce delay for updating the URL, because each URL change re-renders the whole window. */
const URL_DEBOUNCE_MS = 400

/**
 * Returns the filter text of a list. The returned text changes immediately, but the `q` parameter of the URL is updated
 * after a debounce delay.
 */
export function useFilterText(): readonly [text: string, setText: (text: string) => void] {
  const [{ q }, setSearch] = useSearchState(SearchParams)
  // Do not write to the URL during navigation, because the URL already belongs to the next page.
  const { isSettled } = useCurrentPage()
  // Text that the user has typed and that is not in the URL yet. It is stored as page state, so that it survives a
  // switch to another tab.
  const [pendingText, setPendingText] = usePageState<string | null>('filter.typed', null)
  useEffect(() => {
    if (pendingText === null || !isSettled) return
    if (pendingText === q) return setPendingText(null)
    const timer = setTimeout(() => setSearch({ q: pendingText }), URL_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [pendingText, q, isSettled, setPendingText, setSearch])
  return [pendingText ?? q, setPendingText]
}
