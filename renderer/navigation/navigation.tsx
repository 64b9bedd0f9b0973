/** Links and page URLs. This file hides TanStack Router from the features. */
import { type RouterState, useNavigate, useRouter, useRouterState } from '@tanstack/react-router'
import { type ComponentPropsWithRef, type MouseEvent, useCallback, useMemo } from 'react'
import type { z } from 'zod'
import { useCellTabIndex } from '../ui/data-table/in-grid.ts'
import type { PageParams, PageSearch, Target } from './routes.ts'
import { closeOpenTab, findOpenTabHref, openBackgroundTab, tabStore } from './tab-store.ts'

export interface CurrentPage {
  /** The route pattern, such as `/c/$connectionId/topics`, or `/` if no page matches. */
  readonly pathPattern: string
  readonly params: PageParams
  readonly search: PageSearch
  /** Path and search parameters: the part of the URL after `#`. */
  readonly href: string
  readonly path: string
  /** False while another page is loading. */
  readonly isSettled: boolean
}

export function useCurrentPage(): CurrentPage {
  const location = useRouterState({ select: (state) => state.location })
  const match = useRouterState({ select: (state) => state.matches.at(-1) })
  return useMemo(() => {
    // While a page loads, `location` is already the URL of the new page. `match` still describes the page that is
    // visible.
    const path = decodePath(match?.pathname ?? location.pathname)
    const isSettled = path === decodePath(location.pathname)
    return {
      pathPattern: match?.fullPath ?? '/',
      params: { ...(match?.params as PageParams | undefined) }, // route parameters are path segments, so they are strings
      search: isSettled ? location.search : {},
      href: isSettled ? location.href : path,
      path,
      isSettled,
    }
  }, [location, match])
}

/**
 * The router percent-encodes spaces and accents in `match.pathname` but not in `location.pathname`, so paths are
 * decoded before they are compared.
 */
function decodePath(path: string): string {
  try {
    return decodeURI(path.replaceAll('%25', '%2525'))
  } catch {
    return path // the user typed an invalid URL
  }
}

/** Returns the part of the URL after `#`, even if no page has this URL. */
export function useHref(): string {
  return useRouterState({ select: (state) => state.location.href })
}

/** `closesTab` is for a form that has done its work. */
export type OpenPage = (
  target: Target,
  options?: { readonly replaces?: boolean; readonly closesTab?: boolean },
) => void

export function useOpenPage(): OpenPage {
  const navigate = useNavigate()
  return useCallback(
    (target, options = {}) => {
      const { activePath } = tabStore.get()
      void navigate({
        to: target.route.path,
        params: { ...target.params },
        search: { ...target.search },
        replace: options.replaces === true,
      }).then(() => options.closesTab && activePath !== null && closeOpenTab(activePath))
    },
    [navigate],
  )
}

/**
 * Like `useOpenPage`, but if the page is already open in a tab, the tab keeps its search parameters. A target that has
 * search parameters overrides them.
 */
export function useSwitchToPage(): (target: Target) => void {
  const navigate = useNavigate()
  const openPage = useOpenPage()
  return useCallback(
    (target) => {
      const href = Object.keys(target.search).length === 0 ? findOpenTabHref(target) : null
      if (href === null) openPage(target)
      else void navigate({ href })
    },
    [navigate, openPage],
  )
}

/** A change of the search parameters. `undefined` removes a parameter. */
export type SearchChange<S extends z.ZodObject> = {
  readonly [Key in keyof z.input<S>]?: z.input<S>[Key] | undefined
}

/**
 * Returns the search parameters of the URL, and a function that changes some of them. `schema` parses the parameters.
 * Use `.catch()` in the schema, because users can type invalid values.
 */
export function useSearchState<S extends z.ZodObject>(
  schema: S,
): readonly [z.output<S>, (change: SearchChange<S>) => void] {
  // While another page loads, this one is still mounted. The new URL is not its own, so it neither reads nor changes it.
  const rawSearch = useRouterState({
    select: (state) => (isShown(state) ? state.location.search : state.matches.at(-1)?.search) as PageSearch,
  })
  const router = useRouter()
  const navigate = useNavigate()
  const value = useMemo(() => schema.parse(rawSearch), [schema, rawSearch])
  const setSearch = useCallback(
    (change: SearchChange<S>) => {
      if (!isShown(router.state)) return
      void navigate({
        to: '.',
        search: (current: PageSearch) => withoutEmptyValues({ ...current, ...change }),
        replace: true,
      })
    },
    [navigate, router],
  )
  return [value, setSearch]
}

/** True if the visible page is that of the URL. */
function isShown({ location, matches }: Pick<RouterState, 'location' | 'matches'>): boolean {
  return decodePath(matches.at(-1)?.pathname ?? location.pathname) === decodePath(location.pathname)
}

function withoutEmptyValues(search: PageSearch): PageSearch {
  return Object.fromEntries(Object.entries(search).filter(([, value]) => value !== undefined && value !== ''))
}

export interface PageLinkProps extends Omit<ComponentPropsWithRef<'a'>, 'href'> {
  readonly to: Target
  /** If true, the link behaves like `useSwitchToPage`. */
  readonly keepsTabState?: boolean
}

/**
 * A link to a page. Ctrl-click, Cmd-click and middle click open the page in a background tab. If the link is inside a
 * table, the Tab key does not focus it.
 */
export function PageLink({ to, keepsTabState = false, onClick, ...rest }: PageLinkProps) {
  const router = useRouter()
  const openPage = useOpenPage()
  const switchToPage = useSwitchToPage()
  const tabIndex = useCellTabIndex()
  const location = router.buildLocation({
    to: to.route.path,
    params: { ...to.params },
    search: { ...to.search },
  })
  const openInBackground = () =>
    openBackgroundTab({
      page: to.route.name,
      params: to.params,
      href: location.href,
      path: location.pathname,
    })
  const handleClick = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event)
    if (event.defaultPrevented || event.shiftKey || event.altKey) return
    event.preventDefault()
    if (event.ctrlKey || event.metaKey) openInBackground()
    else if (keepsTabState) switchToPage(to)
    else openPage(to)
  }
  return (
    <a
      {...(tabIndex === undefined ? {} : { tabIndex })}
      {...rest}
      href={`#${location.href}`}
      onClick={handleClick}
      onAuxClick={(event) => {
        if (event.button !== 1) return
        event.preventDefault()
        openInBackground()
      }}
    />
  )
}
