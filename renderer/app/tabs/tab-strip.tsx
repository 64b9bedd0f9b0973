import { useRouter } from '@tanstack/react-router'
import { X } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { copyText } from '../../lib/clipboard.ts'
import { useStore } from '../../lib/create-store.ts'
import { cx } from '../../lib/cx.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import type { OpenTab } from '../../navigation/tab-model.ts'
import { closeOpenTab, deactivateTab, keepTabOpen, tabStore, visitPage } from '../../navigation/tab-store.ts'
import { ContextMenu, type MenuEntry } from '../../ui/menu.tsx'
import { MiddleTruncatedText } from '../../ui/middle-truncated-text.tsx'
import { findPageByName, findPageByPath } from '../features.ts'
import './tab-strip.css'

/**
 * The tabs of the open pages. A tab with an italic name is a preview: opening another resource, such as a topic,
 * replaces it. Double-clicking the name of a preview tab makes the tab permanent.
 */
export function TabStrip() {
  const { tabs, activePath, connectionId } = useStore(tabStore)
  const [menu, setMenu] = useState<{ at: { x: number; y: number }; tab: OpenTab } | null>(null)
  const router = useRouter()
  const openPage = useOpenPage()
  useTrackVisitedPages()
  const showTab = (tab: OpenTab) => router.history.push(tab.href)
  const closeAndShowNext = (tab: OpenTab) => {
    const nextTab = closeOpenTab(tab.path)
    if (nextTab === null) openPage(routes.overview(connectionId))
    else if (nextTab !== undefined) showTab(nextTab)
  }
  return (
    <div className="tab-strip" role="navigation" aria-label="Open pages">
      <ul>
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
      <ContextMenu
        at={menu?.at ?? null}
        label="Tab"
        entries={menu === null ? [] : tabMenuEntries(menu.tab, tabs, closeAndShowNext)}
        onClose={() => setMenu(null)}
      />
    </div>
  )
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
  const title = page?.title(tab.params) ?? tab.path
  useEffect(() => {
    if (isActive) elementRef.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isActive])
  return (
    <li
      ref={elementRef}
      className={cx('page-tab', isActive && 'page-tab--active', tab.isPreview && 'page-tab--preview')}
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
        <span className="truncate">
          <MiddleTruncatedText text={title} />
        </span>
      </button>
      <button type="button" className="page-tab-close" aria-label={`Close ${title}`} onClick={onClose}>
        <X size={12} aria-hidden="true" />
      </button>
    </li>
  )
}

/** Opens or activates a tab for each page that the user visits. */
function useTrackVisitedPages(): void {
  const { pathPattern, params, href, path, isSettled } = useCurrentPage()
  useEffect(() => {
    const page = findPageByPath(pathPattern)
    if (page === undefined) return deactivateTab()
    if (!isSettled || page.route === pageRoutes.welcome) return
    visitPage({ page: page.route.name, params, href, path }, page.isDetailPage === true)
  }, [pathPattern, params, href, path, isSettled])
}

function tabMenuEntries(
  tab: OpenTab,
  tabs: readonly OpenTab[],
  closeAndShowNext: (tab: OpenTab) => void,
): readonly MenuEntry[] {
  const otherTabs = tabs.filter(({ path }) => path !== tab.path)
  return [
    {
      id: 'keep',
      label: 'Keep open',
      disabledReason: tab.isPreview ? null : 'This tab already stays open.',
      onSelect: () => keepTabOpen(tab.path),
    },
    { id: 'copy', label: 'Copy link', onSelect: () => void copyText(`#${tab.href}`) },
    'divider',
    { id: 'close', label: 'Close', shortcut: 'mod+w', onSelect: () => closeAndShowNext(tab) },
    { id: 'others', label: 'Close others', onSelect: () => otherTabs.forEach(closeAndShowNext) },
    { id: 'all', label: 'Close all', onSelect: () => [...otherTabs, tab].forEach(closeAndShowNext) },
  ]
}
