import { defaultParseSearch, useRouter } from '@tanstack/react-router'
import { ChevronDown, X } from 'lucide-react'
import { type CSSProperties, useEffect, useRef, useState } from 'react'
import { useClusterIds } from '../../domain/connection/cluster-ids.ts'
import { findLinkObstacle } from '../../domain/links/app-link.ts'
import { useCopyLink } from '../../domain/links/copy-link.tsx'
import { useStore } from '../../lib/create-store.ts'
import { cx } from '../../lib/cx.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import type { OpenTab } from '../../navigation/tab-model.ts'
import { closeOpenTab, deactivateTab, keepTabOpen, tabStore, visitPage } from '../../navigation/tab-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { ContextMenu, MenuButton, type MenuEntry } from '../../ui/menu.tsx'
import { Name } from '../../ui/name/name.tsx'
import { findPageByName, findPageByPath, navEntries } from '../features.ts'
import './tab-strip.css'

/**
 * The tabs of the open pages. A tab with an italic name is a preview: the next page of the same kind, such as
 * another topic or another page of the side bar, replaces it. Double-clicking the name of a preview tab makes the tab permanent.
 */
export function TabStrip() {
  const { tabs, activePath, connectionId } = useStore(tabStore)
  const [menu, setMenu] = useState<{ at: { x: number; y: number }; tab: OpenTab } | null>(null)
  const router = useRouter()
  const openPage = useOpenPage()
  const copyLinkEntry = useCopyLinkEntry(connectionId)
  const { listRef, isOverflowing } = useOverflow()
  useTrackVisitedPages(connectionId)
  const showTab = (tab: OpenTab) => router.history.push(tab.href)
  const closeAndShowNext = (tab: OpenTab) => {
    const nextTab = closeOpenTab(tab.path)
    if (nextTab === null) openPage(routes.overview(connectionId))
    else if (nextTab !== undefined) showTab(nextTab)
  }
  return (
    <div className="tab-strip" role="navigation" aria-label="Open pages">
      <ul ref={listRef}>
        {tabs.map((tab) => (
          <Tab
            key={tab.path}
            tab={tab}
            isActive={tab.path === activePath}
            onShow={() => showTab(tab)}
            onClose={() => closeAndShowNext(tab)}
            onMenu={(at) => setMenu({ at, tab })}
          />
        ))}
      </ul>
      {isOverflowing && (
        <MenuButton
          position="bottom-end"
          label="All tabs"
          entries={tabs.map((tab) => ({
            id: tab.path,
            label: titleOf(tab),
            icon: <span className="tab-list-icon">{findPageByName(tab.page)?.icon}</span>,
            onSelect: () => showTab(tab),
          }))}
        >
          <IconButton label="All tabs" icon={<ChevronDown size={14} />} />
        </MenuButton>
      )}
      <ContextMenu
        at={menu?.at ?? null}
        label="Tab"
        entries={
          menu === null
            ? []
            : tabMenuEntries(menu.tab, { tabs, linkEntry: copyLinkEntry(menu.tab) }, closeAndShowNext)
        }
        onClose={() => setMenu(null)}
      />
    </div>
  )
}

/** Tabs of one page with the same title get numbers. */
function titleOf(tab: OpenTab): string {
  const read = ({ page, params, path }: OpenTab) => findPageByName(page)?.title(params) ?? path
  const index = tabStore
    .get()
    .tabs.filter((each) => each.page === tab.page && read(each) === read(tab))
    .indexOf(tab)
  return index > 0 ? `${read(tab)} ${index + 1}` : read(tab)
}

/** Reports whether some tabs are out of view. */
function useOverflow() {
  const listRef = useRef<HTMLUListElement>(null)
  const [isOverflowing, setIsOverflowing] = useState(false)
  const { tabs } = useStore(tabStore)
  useEffect(() => {
    const list = listRef.current
    if (list === null || tabs.length === 0) return
    const observer = new ResizeObserver(() => {
      setIsOverflowing(list.scrollWidth > list.clientWidth)
      list.querySelector('.page-tab--active')?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    })
    observer.observe(list)
    return () => observer.disconnect()
  }, [tabs])
  return { listRef, isOverflowing }
}

interface TabProps {
  readonly tab: OpenTab
  readonly isActive: boolean
  readonly onShow: () => void
  readonly onClose: () => void
  readonly onMenu: (at: { x: number; y: number }) => void
}

function Tab({ tab, isActive, onShow, onClose, onMenu }: TabProps) {
  const elementRef = useRef<HTMLLIElement>(null)
  const page = findPageByName(tab.page)
  const title = titleOf(tab)
  const isResource = page?.isDetailPage === true
  useEffect(() => {
    if (isActive) elementRef.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isActive])
  return (
    <li
      ref={elementRef}
      className={cx(
        'page-tab',
        isResource && 'page-tab--resource',
        isActive && 'page-tab--active',
        tab.isPreview && 'page-tab--preview',
      )}
      // The cast is safe, because a style can also have custom properties.
      style={{ '--name-columns': title.length } as CSSProperties}
      onContextMenu={(event) => {
        event.preventDefault()
        onMenu({ x: event.clientX, y: event.clientY })
      }}
      onAuxClick={(event) => {
        if (event.button === 1) onClose()
      }}
    >
      <button
        type="button"
        className="page-tab-name"
        aria-current={isActive ? 'page' : undefined}
        title={title}
        onClick={onShow}
        onDoubleClick={() => keepTabOpen(tab.path)}
      >
        {page?.icon}
        {isResource ? <Name text={title} /> : <span className="truncate">{title}</span>}
      </button>
      <button type="button" className="page-tab-close" aria-label={`Close ${title}`} onClick={onClose}>
        <X size={12} aria-hidden="true" />
      </button>
    </li>
  )
}

/** Opens or activates a tab for each page that the user visits. */
function useTrackVisitedPages(connectionId: string): void {
  const { pathPattern, params, href, path, isSettled } = useCurrentPage()
  useEffect(() => {
    const page = findPageByPath(pathPattern)
    if (page === undefined) return deactivateTab()
    if (!isSettled || page.route === pageRoutes.welcome) return
    const isSideBarPage = navEntries.some(({ target }) => target('').route === page.route)
    const kind = page.isDetailPage === true ? 'detail' : isSideBarPage ? 'side-bar' : 'other'
    visitPage({ page: page.route.name, params, href, path }, kind)
  }, [pathPattern, params, href, path, isSettled, connectionId])
}

function tabMenuEntries(
  tab: OpenTab,
  { tabs, linkEntry }: { readonly tabs: readonly OpenTab[]; readonly linkEntry: MenuEntry },
  closeAndShowNext: (tab: OpenTab) => void,
): readonly MenuEntry[] {
  const otherTabs = tabs.filter(({ path }) => path !== tab.path)
  return [
    {
      id: 'keep',
      label: 'Keep open',
      disabledReason: tab.isPreview ? null : 'This tab is already kept open.',
      onSelect: () => keepTabOpen(tab.path),
    },
    linkEntry,
    'divider',
    { id: 'close', label: 'Close', shortcut: 'mod+w', onSelect: () => closeAndShowNext(tab) },
    { id: 'others', label: 'Close others', onSelect: () => otherTabs.forEach(closeAndShowNext) },
    { id: 'all', label: 'Close all', onSelect: () => [...otherTabs, tab].forEach(closeAndShowNext) },
  ]
}

function useCopyLinkEntry(connectionId: string): (tab: OpenTab) => MenuEntry {
  const clusterId = useClusterIds().get(connectionId)?.clusterId ?? null
  const copyLink = useCopyLink()
  return ({ page, params, href, path }) => {
    const route = findPageByName(page)?.route ?? pageRoutes.overview
    const search = defaultParseSearch(/\?.*/.exec(href)?.[0] ?? '')
    return {
      id: 'copy',
      label: 'Copy link',
      disabledReason: findLinkObstacle(route.path, clusterId),
      onSelect: () => copyLink({ target: { route, params, search }, path }),
    }
  }
}
