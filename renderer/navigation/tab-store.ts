import { Listeners } from '#broker/model'
import { createStore, type Store } from '../lib/create-store.ts'
import { asText, readStored, writeStored } from '../lib/local-store.ts'
import type { PageParams, Target } from './routes.ts'
import { closeTab, makeTabPermanent, type OpenTab, parseTabs, type TabList, visitTab } from './tab-model.ts'

export interface TabState {
  readonly connectionId: string
  readonly tabs: TabList
  /** Side bar pages that another page has replaced in the shared tab. They keep their filters, drafts and selections. */
  readonly hiddenTabs: TabList
  /** Path of the active tab; null if no tab is active. */
  readonly activePath: string | null
  /** The paths of the open tabs that have been active, the latest last. */
  readonly recentPaths: readonly string[]
  /** Closed tabs that the user can open again. The most recently closed tab is last. */
  readonly closedTabs: readonly OpenTab[]
}

const MAX_CLOSED_TABS = 20

export const tabStore: Store<TabState> = createStore<TabState>({
  connectionId: '',
  tabs: [],
  hiddenTabs: [],
  activePath: null,
  recentPaths: [],
  closedTabs: [],
})

export interface VisitedPage {
  /** Name of the page, as in `PageRoute`. */
  readonly page: string
  readonly params: PageParams
  readonly href: string
  readonly path: string
}

/** Restores the stored tabs of a connection. Ignores tabs of pages that no longer exist. */
export function loadTabs(connectionId: string, isKnownPage: (name: string) => boolean): void {
  if (tabStore.get().connectionId === connectionId) return
  tabStore.set({
    connectionId,
    ...readTabs(connectionId, isKnownPage),
    activePath: null,
    recentPaths: [],
    closedTabs: [],
  })
}

function readTabs(connectionId: string, isKnownPage: (name: string) => boolean) {
  const read = (key: string) =>
    readStored(`${key}.${connectionId}`, (value) => parseTabs(value, isKnownPage)) ?? []
  return { tabs: read('tabs'), hiddenTabs: read('hidden-tabs') }
}

/**
 * Returns the current URL of the open tab for a link target, or null if no such tab is open. The tab can belong to
 * another connection.
 */
export function findOpenTabHref({ route, params }: Target): string | null {
  const state = tabStore.get()
  const connectionId = params['connectionId'] ?? state.connectionId
  const { tabs, hiddenTabs } =
    connectionId === state.connectionId ? state : readTabs(connectionId, (name) => name === route.name)
  const isTarget = (tab: OpenTab) =>
    tab.page === route.name && Object.entries(params).every(([name, value]) => tab.params[name] === value)
  return [...tabs, ...hiddenTabs].find(isTarget)?.href ?? null
}

/** Storage key of the URL of the last visited page. */
const LAST_HREF_KEY = 'address.last'

/** The URL to open after a restart, or null. */
export function lastVisitedHref(): string | null {
  return readStored(LAST_HREF_KEY, asText)
}

/** Side bar pages share one tab, and detail pages another. Any other page gets its own tab. */
export function visitPage(page: VisitedPage, kind: 'side-bar' | 'detail' | 'other'): void {
  const href = removeDialogParam(page.href)
  writeStored(LAST_HREF_KEY, href)
  const tab = { ...page, href, isPreview: kind !== 'other' }
  updateTabs((state) => {
    const tabs = visitTab(
      state.tabs,
      kind === 'side-bar' ? { ...tab, isSideBarPage: true } : tab,
      state.activePath,
    )
    const hiddenTabs = [...state.hiddenTabs, ...state.tabs].filter(
      ({ path, isSideBarPage }) => isSideBarPage && !tabs.some((openTab) => openTab.path === path),
    )
    const earlierPaths = state.recentPaths.filter(
      (path) => path !== page.path && tabs.some((each) => each.path === path),
    )
    return { ...state, tabs, hiddenTabs, activePath: page.path, recentPaths: [...earlierPaths, page.path] }
  })
}

/** Removes the `dialog` parameter, so that the dialog does not reopen when the user returns to the tab. */
function removeDialogParam(href: string): string {
  return href.replace(/([?&])dialog=[^&]*&?/, '$1').replace(/[?&]$/, '')
}

/** Deactivates the active tab. Called when the URL matches no page. */
export function deactivateTab(): void {
  if (tabStore.get().activePath !== null) updateTabs((state) => ({ ...state, activePath: null }))
}

export function openBackgroundTab(page: VisitedPage): void {
  updateTabs((state) => ({
    ...state,
    tabs: visitTab(state.tabs, { ...page, isPreview: false }, state.activePath),
    hiddenTabs: state.hiddenTabs.filter(({ path }) => path !== page.path),
  }))
}

export function keepTabOpen(path: string): void {
  updateTabs((state) => ({ ...state, tabs: makeTabPermanent(state.tabs, path) }))
}

/**
 * Closes a tab. If the tab was active, returns the tab to show next, or null if no tabs remain. If it was not active,
 * returns undefined.
 */
export function closeOpenTab(path: string): OpenTab | null | undefined {
  const state = tabStore.get()
  const tab = state.tabs.find((openTab) => openTab.path === path)
  if (tab === undefined) return undefined
  const { tabs, nextTab } = closeTab(state.tabs, path)
  updateTabs(() => ({ ...state, tabs, closedTabs: [...state.closedTabs, tab].slice(-MAX_CLOSED_TABS) }))
  const previousTab = state.recentPaths
    .flatMap((recent) => tabs.filter((each) => each.path === recent))
    .at(-1)
  return state.activePath === path ? (previousTab ?? nextTab) : undefined
}

/** Removes the most recently closed tab from `closedTabs` and returns it, so that the caller can navigate to it. */
export function popClosedTab(): OpenTab | null {
  const { closedTabs } = tabStore.get()
  const tab = closedTabs.at(-1) ?? null
  updateTabs((state) => ({ ...state, closedTabs: closedTabs.slice(0, -1) }))
  return tab
}

const closeListeners = new Listeners<[path: string]>()

/** Calls `listener` with the path of every tab that closes, and of every detail page that is replaced. */
export const onTabClosed = closeListeners.add

function updateTabs(update: (state: TabState) => TabState): void {
  const previousTabs = tabStore.get().tabs
  tabStore.update(update)
  const { connectionId, tabs, hiddenTabs } = tabStore.get()
  if (connectionId !== '') {
    writeStored(`tabs.${connectionId}`, tabs)
    writeStored(`hidden-tabs.${connectionId}`, hiddenTabs)
  }
  const openPaths = new Set([...tabs, ...hiddenTabs].map(({ path }) => path))
  for (const { path } of previousTabs) {
    if (!openPaths.has(path)) closeListeners.emit(path)
  }
}
