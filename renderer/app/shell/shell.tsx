/**
 * The layout of the main window: title bar, side bar, tabs, page, inspector and status bar. Handles the global keyboard
 * shortcuts and provides the current connection.
 */

import { Outlet } from '@tanstack/react-router'
import { type CSSProperties, useContext, useEffect, useState } from 'react'
import { useBackendConnection } from '../../bridge/client-context.tsx'
import { JobsProvider } from '../../domain/app-state/jobs-context.tsx'
import { GuardProvider } from '../../domain/changes/guarded-action.tsx'
import { StagedChangesProvider, useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import {
  ConnectionsProvider,
  useConnections,
  useRoundMs,
} from '../../domain/connection/connection-context.tsx'
import { connectionColor } from '../../domain/connection/environment.ts'
import { LoginPromptBanner } from '../../domain/connection/login-prompt-banner.tsx'
import { useOutage } from '../../domain/connection/use-outage.ts'
import { OffsetResetContext } from '../../domain/groups/offset-reset.ts'
import { CopiedLinkBanner } from '../../domain/links/copy-link.tsx'
import { NodeActionDialogHost } from '../../domain/local-cluster/node-action-dialog.tsx'
import { MessagesTabContext } from '../../domain/records/messages-tab.ts'
import { ReproduceDialogHost } from '../../domain/reproduce/reproduce-host.tsx'
import { ChangesPanel, useIsChangesPanelVisible } from '../../features/changes/index.tsx'
import { ConnectionDialogHost } from '../../features/connections/index.ts'
import { asBoolean, asText, readStored, writeStored } from '../../lib/local-store.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { pageRoutes } from '../../navigation/routes.ts'
import { loadTabs } from '../../navigation/tab-store.ts'
import { useScrollPositions } from '../../navigation/use-scroll-positions.ts'
import { InspectorPanel, useIsInspectorInShell } from '../../ui/layout/inspector-panel.tsx'
import { ScrollMemoryContext } from '../../ui/layout/scroll-memory.ts'
import { slotRefs, useInspector, useIsInspectorBelow } from '../../ui/layout/slots.tsx'
import { SplitPane } from '../../ui/layout/split-pane.tsx'
import { WholeNames } from '../../ui/name/whole-names.tsx'
import { OutageContext, RefreshContext, StaleContext } from '../../ui/stale-context.ts'
import { CommandPalette } from '../command-palette/command-palette.tsx'
import type { ShellActions } from '../command-palette/use-shell-commands.ts'
import { findPageByName, findPageByPath, messagesTab, offsetReset } from '../features.ts'
import { TabStrip } from '../tabs/tab-strip.tsx'
import { DemoSignals } from './demo-signals.ts'
import { DemoVisitorBanner } from './demo-visitor-banner.tsx'
import { DiagnosisDialog } from './diagnosis-dialog.tsx'
import { DisconnectedBanner } from './disconnected-banner.tsx'
import { focusPage, keepFocus } from './keep-focus.ts'
import { OpenRequestBanner } from './open-request-banner.tsx'
import { OutageBanner } from './outage-banner.tsx'
import { RestrictedBanner } from './restricted-banner.tsx'
import { ShortcutHelp } from './shortcut-help.tsx'
import { SideNav } from './side-nav.tsx'
import { StatusBar } from './status-bar.tsx'
import { StorageBanner } from './storage-banner.tsx'
import { TitleBar } from './title-bar.tsx'
import { ActionNotices } from './unattended-actions.tsx'
import { UncaughtErrorBanner } from './uncaught-error-banner.tsx'
import { useDoubleClickGuard } from './use-double-click-guard.ts'
import { useShellKeys } from './use-shell-keys.ts'
import './shell.css'

/** The storage key for the id of the most recently used connection. */
const LAST_CONNECTION_KEY = 'connection.last'

export function Shell() {
  const { params } = useCurrentPage()
  const [lastConnectionId, setLastConnectionId] = useState(
    () => readStored(LAST_CONNECTION_KEY, asText) ?? 'local',
  )
  const connectionId = params['connectionId'] ?? lastConnectionId
  // While the back end is disconnected, all displayed data may be stale.
  const isDisconnected = useBackendConnection().state === 'lost'
  loadTabs(connectionId, (name) => findPageByName(name) !== undefined)
  useEffect(() => {
    setLastConnectionId(connectionId)
    writeStored(LAST_CONNECTION_KEY, connectionId)
  }, [connectionId])
  return (
    <ConnectionsProvider currentId={connectionId} onSelect={setLastConnectionId}>
      <GuardProvider>
        <MessagesTabContext value={messagesTab}>
          <OffsetResetContext value={offsetReset}>
            <JobsProvider>
              <StagedChangesProvider>
                <StaleContext value={isDisconnected}>
                  <ShellLayout />
                </StaleContext>
              </StagedChangesProvider>
            </JobsProvider>
          </OffsetResetContext>
        </MessagesTabContext>
      </GuardProvider>
    </ConnectionsProvider>
  )
}

type Overlay = 'palette' | 'help' | 'diagnosis' | null

function ShellLayout() {
  const { current } = useConnections()
  const { pathPattern } = useCurrentPage()
  const [overlay, setOverlay] = useState<Overlay>(null)
  const [isNavCollapsed, setIsNavCollapsed] = useState(() => readStored('nav.folded', asBoolean) ?? false)
  const inspector = useInspector()
  const isInspectorOnRight = !useIsInspectorBelow()
  const isInspectorInShell = useIsInspectorInShell()
  const stagedChanges = useStagedChanges()
  const isChangesPanelVisible = useIsChangesPanelVisible()
  const toggleSideBar = () => {
    setIsNavCollapsed(!isNavCollapsed)
    writeStored('nav.folded', !isNavCollapsed)
  }
  const shellActions: ShellActions = {
    openHelp: () => setOverlay('help'),
    toggleSideBar,
    toggleInspector: inspector.toggle,
    toggleChangesPanel: () => stagedChanges.setOpen(!stagedChanges.isOpen),
  }
  useShellKeys({
    ...shellActions,
    openPalette: () => setOverlay('palette'),
    getCloseInspectorAction: () => {
      const isDialogOrMenuOpen = document.querySelector('[role="dialog"], [role="menu"]') !== null
      return inspector.isOpen && inspector.hasPageContent && !isDialogOrMenuOpen
        ? () => inspector.setOpen(false)
        : null
    },
  })
  const scrollPositions = useScrollPositions()
  useFocusAfterPageChange()
  useEffect(keepFocus, [])
  useDoubleClickGuard()
  const connectionName = current?.name
  useEffect(() => {
    document.title = connectionName === undefined ? 'Loupe' : `${connectionName} – Loupe`
  }, [connectionName])
  const isProduction = current?.environment === 'production'
  useProductionColor(isProduction ? connectionColor(current) : null)
  const outage = useOutage()
  const roundMs = useRoundMs()
  const isConnectionPage = findPageByPath(pathPattern) !== undefined && pathPattern.startsWith('/c/')
  const isDisconnected = useContext(StaleContext)
  const displayedOutage = isConnectionPage && !isDisconnected ? outage : null
  const hasOutage = isDisconnected || displayedOutage !== null
  return (
    <div
      className="shell"
      data-production={isProduction}
      data-nav={isNavCollapsed ? 'folded' : 'open'}
      style={connectionColorStyle(connectionColor(current))}
    >
      <a className="skip-link" href="#main" onClick={skipToMain}>
        Skip to content
      </a>
      <TitleBar onOpenPalette={() => setOverlay('palette')} onOpenHelp={() => setOverlay('help')} />
      <SideNav isCollapsed={isNavCollapsed} onToggleCollapse={toggleSideBar} />
      <div className="shell-center">
        <DisconnectedBanner />
        <StorageBanner />
        <LoginPromptBanner />
        <UncaughtErrorBanner />
        <ActionNotices />
        <OpenRequestBanner />
        <CopiedLinkBanner />
        <DemoVisitorBanner />
        {displayedOutage !== null && (
          <OutageBanner outage={displayedOutage} onDiagnose={() => setOverlay('diagnosis')} />
        )}
        {pathPattern !== pageRoutes.welcome.path && <TabStrip />}
        <SplitPane
          storageKey="changes"
          label="Resize staged changes"
          sidePosition="bottom"
          initialSize={330}
          minSize={140}
          maxSize={800}
          main={
            <SplitPane
              storageKey={isInspectorOnRight ? 'inspector' : 'inspector.bottom'}
              label="Resize inspector"
              sidePosition={isInspectorOnRight ? 'right' : 'bottom'}
              initialSize={isInspectorOnRight ? 380 : 280}
              minSize={isInspectorOnRight ? 280 : 140}
              maxSize={760}
              main={
                <main className="shell-main" id="main" tabIndex={-1}>
                  <OutageContext value={hasOutage}>
                    <StaleContext value={hasOutage}>
                      <ScrollMemoryContext value={scrollPositions}>
                        <RestrictedBanner />
                        <RefreshContext value={roundMs}>
                          <Outlet />
                        </RefreshContext>
                      </ScrollMemoryContext>
                    </StaleContext>
                  </OutageContext>
                </main>
              }
              side={isInspectorInShell ? <InspectorPanel /> : null}
            />
          }
          side={isChangesPanelVisible ? <ChangesPanel /> : null}
        />
      </div>
      <StatusBar summaryRef={slotRefs.status} />
      <CommandPalette
        isOpen={overlay === 'palette'}
        onClose={() => setOverlay(null)}
        shellActions={shellActions}
      />
      <ShortcutHelp isOpen={overlay === 'help'} onClose={() => setOverlay(null)} />
      {/* Rendered outside the outage banner, so that the dialog stays open when the outage ends. */}
      {overlay === 'diagnosis' && <DiagnosisDialog onClose={() => setOverlay(null)} />}
      <ConnectionDialogHost />
      <NodeActionDialogHost />
      <ReproduceDialogHost />
      <DemoSignals />
      <WholeNames />
    </div>
  )
}

/**
 * If nothing has focus after navigation, focuses the new page's table, or the page itself.
 */
function useFocusAfterPageChange(): void {
  const { path } = useCurrentPage()
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const isNothingFocused = document.activeElement === null || document.activeElement === document.body
      if (isNothingFocused && path !== '') focusPage()
    })
    return () => cancelAnimationFrame(frame)
  }, [path])
}

/**
 * Sets a production connection's colour on the document root, so that dialogs, which render outside the shell, inherit
 * it.
 */
function useProductionColor(color: string | null): void {
  useEffect(() => {
    const { style } = document.documentElement
    if (color === null) style.removeProperty('--frame-color')
    else style.setProperty('--frame-color', color)
    if (color !== null) style.setProperty('--frame-text', 'var(--on-cat)')
    return () => {
      style.removeProperty('--frame-color')
      style.removeProperty('--frame-text')
    }
  }, [color])
}

function connectionColorStyle(color: string): CSSProperties {
  return { '--connection-color': color } as CSSProperties
}

function skipToMain(event: React.MouseEvent): void {
  event.preventDefault()
  document.getElementById('main')?.focus()
}
