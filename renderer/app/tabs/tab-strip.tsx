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
import { MiddleText } from '../../ui/middle-text.tsx'
import { pageAt, pageNamed } from '../features.ts'
import './tab-strip.css'

/**
 * The tabs of the open pages. A tab with an italic name is a preview: opening another resource, such as a topic,
 * replaces it. Double-clicking its name makes the tab permanent.
 */
export function TabStrip() {
  const { tabs, activePath, connectionId } = useStore(tabStore)
  const [menu, setMenu] = useState<{ at: { x: number; y: number }; tab: OpenTab } | null>(null)
  const router = useRouter()
  const openPage = useOpenPage()
  useTrackVisitedPages()
  const show = (tab: OpenTab) => router.history.push(tab.href)
  const closeAndShowNext = (tab: OpenTab) => {
    const next = closeOpenTab(tab.path)
    if (next === null) openPage(routes.overview(connectionId))
    else if (next !== undefined) show(next)
  }
  return (
    <div className="tab-strip" role="navigation" aria-label="Open pages">
      <ul>
        {tabs.map((tab) => (
          <Tab
            key={tab.path}
            tab={tab}
            isActive={tab.path === activePath}
            onShow={() => show(tab)}
            onClose={() => closeAndShowNext(tab)}
            onMenu={(at) => setMenu({ at, tab })}
          />
        ))}
      </ul>
      <ContextMenu
        at={menu?.at ?? null}
        label="Tab"
        entries={menu === null ? [] : tabEntries(menu.tab, tabs, closeAndShowNext)}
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
  const element = useRef<HTMLLIElement>(null)
  const page = pageNamed(tab.page)
  const title = page?.title(tab.params) ?? tab.path
  useEffect(() => {
    if (isActive) element.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isActive])
  return (
    <li
      ref={element}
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
          <MiddleText text={title} />
        </span>
      </button>
      <button type="button" className="page-tab-close" aria-label={`Close ${title}`} onClick={onClose}>
        <X size={12} aria-hidden="true" />
      </button>
    </li>
  )
}

/** Adds each visited page to the tabs. */
function useTrackVisitedPages(): void {
  const { pathPattern, params, href, path, isSettled } = useCurrentPage()
  useEffect(() => {
    const page = pageAt(pathPattern)
    if (page === undefined) return deactivateTab()
    if (!isSettled || page.route === pageRoutes.welcome) return
    visitPage({ page: page.route.name, params, href, path }, page.isObject === true)
  }, [pathPattern, params, href, path, isSettled])
}

function tabEntries(
  tab: OpenTab,
  tabs: readonly OpenTab[],
  closeAndShowNext: (tab: OpenTab) => void,
): readonly MenuEntry[] {
  const others = tabs.filter(({ path }) => path !== tab.path)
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
    { id: 'others', label: 'Close others', onSelect: () => others.forEach(closeAndShowNext) },
    { id: 'all', label: 'Close all', onSelect: () => [...others, tab].forEach(closeAndShowNext) },
  ]
}
