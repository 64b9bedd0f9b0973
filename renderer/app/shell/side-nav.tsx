import { useRouter } from '@tanstack/react-router'
import { ChevronsLeft, ChevronsRight } from 'lucide-react'
import { Fragment, type MouseEvent } from 'react'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import type { PageRoute } from '../../navigation/routes.ts'
import { tabStore } from '../../navigation/tab-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { Tooltip } from '../../ui/tooltip.tsx'
import { findPageByPath, type NavEntry, navEntries } from '../features.ts'
import { ProblemCount } from './problem-count.tsx'
import { StarredNav } from './starred-nav.tsx'

const SECTIONS: readonly { readonly id?: NavEntry['section']; readonly caption?: string }[] = [
  {},
  { id: 'cluster', caption: 'Cluster' },
  { id: 'processing', caption: 'Processing' },
  { id: 'global' },
]

export function SideNav({
  isCollapsed,
  onToggleCollapse,
}: {
  readonly isCollapsed: boolean
  readonly onToggleCollapse: () => void
}) {
  return (
    <nav className="side-nav" aria-label="Main">
      {SECTIONS.map(({ id, caption }) => {
        const items = navEntries.filter(({ section }) => section === id)
        if (items.length === 0) return null
        const hasCaption = caption !== undefined && !isCollapsed
        return (
          <Fragment key={id ?? 'top'}>
            {id === 'global' && <StarredNav isCollapsed={isCollapsed} />}
            <div role="group" aria-label={caption}>
              {hasCaption && (
                <div className="side-caption" aria-hidden="true">
                  {caption}
                </div>
              )}
              {!hasCaption && id !== undefined && <div className="side-line" />}
              <NavList items={items} isCollapsed={isCollapsed} />
            </div>
          </Fragment>
        )
      })}
      <div className="fill" />
      <div className="side-fold">
        <IconButton
          label={isCollapsed ? 'Expand side bar' : 'Collapse side bar'}
          shortcut="mod+b"
          icon={isCollapsed ? <ChevronsRight size={15} /> : <ChevronsLeft size={15} />}
          onClick={onToggleCollapse}
        />
      </div>
    </nav>
  )
}

function NavList({
  items,
  isCollapsed,
}: {
  readonly items: readonly NavEntry[]
  readonly isCollapsed: boolean
}) {
  const connectionId = useConnectionId()
  const page = findPageByPath(useCurrentPage().pathPattern)
  const router = useRouter()
  /**
   * If the page has been visited, returns to its last URL. Following the link would reset the tab's filter and
   * view settings.
   */
  const switchToExistingTab = (event: MouseEvent, { name }: PageRoute) => {
    const { tabs, hiddenTabs, activePath } = tabStore.get()
    const tab = [...tabs, ...hiddenTabs].find((openTab) => openTab.page === name)
    const hasModifier = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey
    if (tab === undefined || tab.path === activePath || hasModifier) return
    event.preventDefault()
    router.history.push(tab.href)
  }
  return (
    <ul>
      {items.map((item) => {
        const isCurrent = page !== undefined && item.pageNames.includes(page.route.name)
        const link = (
          <PageLink
            className="side-link"
            aria-label={isCollapsed ? item.label : undefined}
            aria-describedby={`side-badge-${item.order}`}
            aria-current={isCurrent ? 'page' : undefined}
            to={item.target(connectionId)}
            onClick={(event) => switchToExistingTab(event, item.target(connectionId).route)}
          >
            {item.icon}
            <span className="side-label truncate">{item.label}</span>
            <span className="side-badge" id={`side-badge-${item.order}`} aria-hidden="true">
              <ProblemCount pageNames={item.pageNames} />
              {item.Badge !== undefined && <item.Badge />}
            </span>
          </PageLink>
        )
        return <li key={item.label}>{isCollapsed ? <Tooltip label={item.label}>{link}</Tooltip> : link}</li>
      })}
    </ul>
  )
}
