/** Pure functions that change the list of open tabs. */
import type { PageParams } from './routes.ts'

export interface OpenTab {
  /** The path without search parameters. There is one tab per page or object. */
  readonly path: string
  /** The path with search parameters. */
  readonly href: string
  /** Name of the page, as in `PageRoute`. */
  readonly page: string
  readonly params: PageParams
  /** True for a preview tab, which the next detail page replaces. Becomes false when the user chooses "Keep open". */
  readonly isPreview: boolean
}

export type TabList = readonly OpenTab[]

/** Maximum number of tabs. Above this limit, a new tab closes the first tab of the list. */
export const MAX_TABS = 24

/** Updates the tab of the opened page. If the page has no tab, adds a tab after the tab with the path `afterPath`. */
export function visitTab(tabs: TabList, tab: OpenTab, afterPath: string | null): TabList {
  const index = tabs.findIndex(({ path }) => path === tab.path)
  const openTab = tabs[index]
  if (openTab !== undefined) {
    if (openTab.href === tab.href) return tabs
    return tabs.with(index, { ...openTab, href: tab.href })
  }
  const previewIndex = tab.isPreview ? tabs.findIndex(({ isPreview }) => isPreview) : -1
  if (previewIndex >= 0) return tabs.with(previewIndex, tab)
  const afterIndex = tabs.findIndex(({ path }) => path === afterPath)
  const insertIndex = afterIndex < 0 ? tabs.length : afterIndex + 1
  return withinLimit(tabs.toSpliced(insertIndex, 0, tab), tab.path)
}

/** Turns a preview tab into a permanent tab. */
export function keepTab(tabs: TabList, path: string): TabList {
  return tabs.map((tab) => (tab.path === path && tab.isPreview ? { ...tab, isPreview: false } : tab))
}

export interface ClosedTab {
  readonly tabs: TabList
  /** The tab to show next; null if no tab is left. */
  readonly next: OpenTab | null
}

export function closeTab(tabs: TabList, path: string): ClosedTab {
  const index = tabs.findIndex((tab) => tab.path === path)
  const remainingTabs = tabs.filter((tab) => tab.path !== path)
  return {
    tabs: remainingTabs,
    next: remainingTabs[Math.min(Math.max(0, index), remainingTabs.length - 1)] ?? null,
  }
}

/** Parses the stored tabs. Ignores invalid values. */
export function parseTabs(value: unknown, isPage: (name: string) => boolean): TabList {
  if (!Array.isArray(value)) return []
  return value.slice(0, MAX_TABS).flatMap((entry: unknown) => {
    if (typeof entry !== 'object' || entry === null) return []
    const path: unknown = Reflect.get(entry, 'path')
    const href: unknown = Reflect.get(entry, 'href')
    const page: unknown = Reflect.get(entry, 'page')
    const params: unknown = Reflect.get(entry, 'params')
    if (
      typeof path !== 'string' ||
      typeof href !== 'string' ||
      typeof page !== 'string' ||
      !isPage(page) ||
      !isParams(params)
    )
      return []
    return [{ path, href, page, params, isPreview: Reflect.get(entry, 'isPreview') === true }]
  })
}

function withinLimit(tabs: TabList, keptPath: string): TabList {
  if (tabs.length <= MAX_TABS) return tabs
  const index = tabs.findIndex((tab) => tab.path !== keptPath)
  return tabs.toSpliced(index, 1)
}

function isParams(value: unknown): value is PageParams {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((part) => typeof part === 'string')
  )
}
