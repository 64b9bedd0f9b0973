import { useRouter } from '@tanstack/react-router'
import { ChevronsLeft, ChevronsRight } from 'lucide-react'
import type { MouseEvent } from 'react'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import type { PageRoute } from '../../navigation/routes.ts'
import { tabStore } from '../../navigation/tab-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { Tooltip } from '../../ui/tooltip.tsx'
import { type NavEntry, navEntries, pageAt } from '../features.ts'

export function SideNav({ isFolded, onFold }: { readonly isFolded: boolean; readonly onFold: () => void }) {
  const global = navEntries.filter(({ isGlobal }) => isGlobal === true)
  const connectionEntries = navEntries.filter(({ isGlobal }) => isGlobal !== true)
  return (
    <nav className="side-nav" aria-label="Main">
      <NavList items={connectionEntries} isFolded={isFolded} />
      <div className="side-line" />
      <NavList items={global} isFolded={isFolded} />
      <div className="fill" />
      <div className="side-fold">
        <IconButton
          label={isFolded ? 'Expand side bar' : 'Collapse side bar'}
          shortcut="mod+b"
          icon={isFolded ? <ChevronsRight size={15} /> : <ChevronsLeft size={15} />}
          onClick={onFold}
        />
      </div>
    </nav>
  )
}

function NavList({ items, isFolded }: { readonly items: readonly NavEntry[]; readonly isFolded: boolean }) {
  const connectionId = useConnectionId()
  const page = pageAt(useCurrentPage().pathPattern)
  const router = useRouter()
  /** Switch to the open tab, because following the plain link would reset its filter and view. */
  const showOpenTab = (event: MouseEvent, { name }: PageRoute) => {
    const { tabs, activePath } = tabStore.get()
    const tab = tabs.find((open) => open.page === name)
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
            aria-label={item.label}
            aria-current={isCurrent ? 'page' : undefined}
            to={item.target(connectionId)}
            onClick={(event) => showOpenTab(event, item.target(connectionId).route)}
          >
            {item.icon}
            <span className="side-label truncate" aria-hidden="true">
              {item.label}
            </span>
            {item.Badge !== undefined && (
              <span className="side-badge" aria-hidden="true">
                <item.Badge />
              </span>
            )}
          </PageLink>
        )
        return <li key={item.label}>{isFolded ? <Tooltip label={item.label}>{link}</Tooltip> : link}</li>
      })}
    </ul>
  )
}
