import { useComputedColorScheme } from '@mantine/core'
import { useQueryClient } from '@tanstack/react-query'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import type { Command } from '../../navigation/feature.ts'
import { findListExport } from '../../ui/csv-export.ts'

/** Callbacks that open and close the panels and dialogs of the main window. */
export interface ShellActions {
  readonly openHelp: () => void
  readonly toggleSideBar: () => void
  readonly toggleInspector: () => void
  readonly toggleChangesPanel: () => void
}

/** Commands that control the window. All other commands come from the feature modules. */
export function useShellCommands(shellActions: ShellActions): readonly Command[] {
  const colorScheme = useComputedColorScheme('light')
  const { settings, update } = useSettings()
  const { changes } = useStagedChanges()
  const queryClient = useQueryClient()
  const otherTheme = colorScheme === 'dark' ? 'light' : 'dark'
  const otherDensity = settings.density === 'compact' ? 'comfortable' : 'compact'
  const exportList = findListExport()
  return [
    {
      id: 'refresh',
      title: 'Refresh all data',
      keywords: 'reload update',
      run: () => void queryClient.invalidateQueries(),
    },
    {
      id: 'export-csv',
      title: 'Export this list as CSV',
      keywords: 'download save table spreadsheet excel',
      disabledReason: exportList === null ? 'This page shows no list' : null,
      run: () => exportList?.(),
    },
    {
      id: 'plan',
      title: 'Show staged changes',
      keywords: 'apply plan pending commit discard',
      shortcut: 'mod+shift+p',
      disabledReason: changes.length === 0 ? 'Nothing is staged' : null,
      run: shellActions.toggleChangesPanel,
    },
    {
      id: 'connect',
      title: 'Add connection',
      keywords: 'new connect cluster bootstrap',
      run: () => openConnectionDialog(null),
    },
    {
      id: 'theme',
      title: `Use ${otherTheme} theme`,
      keywords: 'switch dark light mode appearance colours',
      run: () => void update({ theme: otherTheme }),
    },
    {
      id: 'density',
      title: `Use ${otherDensity} rows`,
      keywords: 'density compact comfortable height',
      run: () => void update({ density: otherDensity }),
    },
    {
      id: 'inspector',
      title: 'Open or close inspector',
      shortcut: 'mod+i',
      run: shellActions.toggleInspector,
    },
    { id: 'nav', title: 'Collapse or expand side bar', shortcut: 'mod+b', run: shellActions.toggleSideBar },
    {
      id: 'help',
      title: 'Show keyboard shortcuts',
      keywords: 'help keys',
      shortcut: '?',
      run: shellActions.openHelp,
    },
  ]
}
