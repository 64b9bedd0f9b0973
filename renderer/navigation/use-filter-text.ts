import { useEffect } from 'react'
import { z } from 'zod'
import { useCurrentPage, useSearchState } from './navigation.tsx'
import { usePageState } from './page-state.ts'

const SearchParams = z.object({ q: z.string().catch('') })

/** Debounce delay for updating the URL, because each URL change re-renders the whole window. */
const URL_DEBOUNCE_MS = 400

/** Returns the filter text of a list. The text changes immediately. The parameter `q` of the URL changes later. */
export function useFilterText(): readonly [text: string, setText: (text: string) => void] {
  const [{ q }, setSearch] = useSearchState(SearchParams)
  // Do not write to the URL during navigation, because it already belongs to the next page.
  const { isSettled } = useCurrentPage()
  // The text that is not in the URL yet. It is not lost if the user opens another tab.
  const [typed, setTyped] = usePageState<string | null>('filter.typed', null)
  useEffect(() => {
    if (typed === null || !isSettled) return
    if (typed === q) return setTyped(null)
    const timer = setTimeout(() => setSearch({ q: typed }), URL_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [typed, q, isSettled, setTyped, setSearch])
  return [typed ?? q, setTyped]
}
