/** Pure functions that change the list of open tabs. */
import type { PageParams } from './routes.ts'

export interface OpenTab {
  /** The path without search parameters. There is at most one tab for each path. */
  readonly path: string
  /** The path with search parameters. */
  readonly href: string
  /** Name of the page, as in `PageRoute`. */
  readonly page: string
  readonly params: PageParams
  /** True for a preview tab, which the next page of its kind replaces. Becomes false when the user chooses "Keep open". */
  readonly isPreview: boolean
  /** True for a page that the side bar opens. These pages share one preview tab, and detail pages share another. */
  readonly isSideBarPage?: true
}

export type TabList = readonly OpenTab[]

/** Maximum number of tabs. If a new tab exceeds this limit, the first tab in the list is closed. */
export const MAX_TABS = 24

/**
 * Returns the tab list after the user navigates to `tab`. If a tab with the same path is open, its URL is updated.
 * Otherwise the new tab is inserted after the tab at `afterPath`. However, a new preview tab replaces an existing
 * preview tab of the same kind.
 */
export function visitTab(tabs: TabList, tab: OpenTab, afterPath: string | null): TabList {
  const index = tabs.findIndex(({ path }) => path === tab.path)
  const openTab = tabs[index]
  if (openTab !== undefined) {
    if (openTab.href === tab.href) return tabs
    return tabs.with(index, { ...openTab, href: tab.href })
  }
  const previewIndex = tab.isPreview
    ? tabs.findIndex(({ isPreview, isSideBarPage }) => isPreview && isSideBarPage === tab.isSideBarPage)
    : -1
  if (previewIndex >= 0) return tabs.with(previewIndex, tab)
  const afterIndex = tabs.findIndex(({ path }) => path === afterPath)
  const insertIndex = afterIndex < 0 ? tabs.length : afterIndex + 1
  return enforceTabLimit(tabs.toSpliced(insertIndex, 0, tab), tab.path)
}

/** Turns a preview tab into a permanent tab. */
export function makeTabPermanent(tabs: TabList, path: string): TabList {
  return tabs.map((tab) => (tab.path === path && tab.isPreview ? { ...tab, isPreview: false } : tab))
}

export interface CloseTabResult {
  readonly tabs: TabList
  /** The tab to show next; null if no tabs remain. */
  readonly nextTab: OpenTab | null
}

export function closeTab(tabs: TabList, path: string): CloseTabResult {
  const index = tabs.findIndex((tab) => tab.path === path)
  const remainingTabs = tabs.filter((tab) => tab.path !== path)
  return {
    tabs: remainingTabs,
    nextTab: remainingTabs[Math.min(Math.max(0, index), remainingTabs.length - 1)] ?? null,
  }
}

/** Parses the stored tabs. Ignores invalid values. */
export function parseTabs(value: unknown, isKnownPage: (name: string) => boolean): TabList {
  if (!Array.isArray(value)) return []
  return value.slice(0, MAX_TABS).flatMap((entry: unknown): TabList => {
    if (typeof entry !== 'object' || entry === null) return []
    const path: unknown = Reflect.get(entry, 'path')
    const href: unknown = Reflect.get(entry, 'href')
    const page: unknown = Reflect.get(entry, 'page')
    const params: unknown = Reflect.get(entry, 'params')
    if (
      typeof path !== 'string' ||
      typeof href !== 'string' ||
      typeof page !== 'string' ||
      !isKnownPage(page) ||
      !isParams(params)
    )
      return []
    const tab = { path, href, page, params, isPreview: Reflect.get(entry, 'isPreview') === true }
    return [Reflect.get(entry, 'isSideBarPage') === true ? { ...tab, isSideBarPage: true } : tab]
  })
}

function enforceTabLimit(tabs: TabList, keptPath: string): TabList {
  if (tabs.length <= MAX_TABS) return tabs
  const index = tabs.findIndex((tab) => tab.path !== keptPath)
  return tabs.toSpliced(index, 1)
}

function isParams(value: unknown): value is PageParams {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((param) => typeof param === 'string')
  )
}
