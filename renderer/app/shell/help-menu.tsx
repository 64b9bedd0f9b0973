import { useWindowEvent } from '@mantine/hooks'
import { CircleHelp } from 'lucide-react'
import { linkToGuide } from '../../navigation/guide-link.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { findPageByPath } from '../features.ts'
import { findPageGuide } from './page-guides.ts'

export function HelpMenu({ onOpenShortcuts }: { readonly onOpenShortcuts: () => void }) {
  const { path, pathPattern, search } = useCurrentPage()
  const openPage = useOpenPage()
  const openGuide = () => {
    keepTabOpen(path) // the guide must not replace the page that it explains
    openPage(linkToGuide(findPageGuide(findPageByPath(pathPattern)?.route.name ?? '', search)))
  }
  useWindowEvent('keydown', (event) => {
    if (event.key !== 'F1' || event.defaultPrevented) return
    event.preventDefault()
    if (document.querySelector('.dialog-form') === null) openGuide()
  })
  return (
    <MenuButton
      position="bottom-end"
      label="Help"
      entries={[
        { id: 'guide', label: 'Guide for this page', shortcut: 'F1', onSelect: openGuide },
        { id: 'keys', label: 'Keyboard shortcuts', shortcut: '?', onSelect: onOpenShortcuts },
        'divider',
        { id: 'manual', label: 'Manual', onSelect: () => openPage(linkToGuide('README')) },
        { id: 'tutorial', label: 'Tutorial', onSelect: () => openPage(linkToGuide('tutorial')) },
        { id: 'welcome', label: 'Welcome', onSelect: () => openPage(routes.welcome()) },
      ]}
    >
      <IconButton label="Help" icon={<CircleHelp size={15} />} />
    </MenuButton>
  )
}
