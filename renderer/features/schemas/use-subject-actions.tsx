import { Copy, GitCompareArrows, History, PencilLine, Scale, Trash2 } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { CompatibilityLevel, SchemaVersion, SubjectDetails } from '#contract/kafka/schemas'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { CompatibilityDialog, type CompatibilityDialogProps } from './compatibility-dialog.tsx'
import { DeleteDialog, type DeleteDialogProps } from './delete-dialog.tsx'
import { RestoreDialog, type RestoreDialogProps } from './restore-dialog.tsx'

type DialogState =
  | ({ readonly dialog: 'compatibility' } & Omit<CompatibilityDialogProps, 'onClose'>)
  | ({ readonly dialog: 'delete' } & Omit<DeleteDialogProps, 'onClose'>)
  | ({ readonly dialog: 'restore' } & Omit<RestoreDialogProps, 'onClose'>)

export interface SubjectActions {
  /** Returns the context menu for a row in the subject list: links to the subject's tabs, followed by its actions. */
  readonly rowMenuItems: (details: SubjectDetails) => readonly MenuEntry[]
  /** Returns the menu for the subject page, which contains only the actions. */
  readonly actionMenuItems: (details: SubjectDetails) => readonly MenuEntry[]
  readonly versionMenuItems: (details: SubjectDetails, version: SchemaVersion) => readonly MenuEntry[]
  readonly openLevelDialog: (subjects: readonly SubjectDetails[]) => void
  readonly openDefaultLevelDialog: (level: CompatibilityLevel) => void
  readonly openDeleteDialog: (subjects: readonly SubjectDetails[]) => void
  readonly dialogs: ReactNode
}

/** Provides the menus and dialogs for subjects. Calls `onDeleted` after a subject or version was deleted. */
export function useSubjectActions(onDeleted?: (isPermanent: boolean) => void): SubjectActions {
  const [dialogState, setDialogState] = useState<DialogState | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const openDeleteDialog = (
    subjects: readonly SubjectDetails[],
    version: DeleteDialogProps['version'] = null,
  ) => setDialogState({ dialog: 'delete', subjects, version, onDeleted })
  const openLevelDialog = (subjects: readonly SubjectDetails[]) =>
    setDialogState({ dialog: 'compatibility', ...createCompatibilityDialogProps(subjects) })
  const createRestoreEntry = (subject: string, version: number | null): MenuEntry => ({
    id: 'restore',
    label: version === null ? 'Restore…' : 'Restore version…',
    icon: <History size={14} />,
    onSelect: () => setDialogState({ dialog: 'restore', subject, version }),
  })
  const unlessReadOnly = (entries: readonly MenuEntry[]): readonly MenuEntry[] =>
    readOnlyReason === null ? entries : [{ caption: readOnlyReason }]
  const actionMenuItems: SubjectActions['actionMenuItems'] = (details) => [
    createCopyEntry('Copy name', details.subject),
    'divider',
    ...unlessReadOnly([
      ...(details.isDeleted ? [createRestoreEntry(details.subject, null)] : []),
      {
        id: 'level',
        label: 'Change compatibility…',
        icon: <Scale size={14} />,
        onSelect: () => openLevelDialog([details]),
      },
      createDeleteEntry(details.isDeleted ? 'Delete permanently…' : 'Delete subject…', () =>
        openDeleteDialog([details]),
      ),
    ]),
  ]
  const tabLinkEntry = (tab: 'versions' | 'evolve', label: string, icon: ReactNode) => (subject: string) => ({
    id: tab,
    label,
    icon,
    onSelect: () => openPage(routes.schema(connectionId, subject, { tab })),
  })
  return {
    rowMenuItems: (details) => [
      tabLinkEntry('versions', 'Compare versions', <GitCompareArrows size={14} />)(details.subject),
      tabLinkEntry('evolve', 'Evolve', <PencilLine size={14} />)(details.subject),
      'divider',
      ...actionMenuItems(details),
    ],
    actionMenuItems,
    versionMenuItems: (details, version) => [
      createCopyEntry('Copy schema', version.text),
      'divider',
      ...unlessReadOnly([
        ...(version.isDeleted ? [createRestoreEntry(details.subject, version.version)] : []),
        createDeleteEntry(version.isDeleted ? 'Delete version permanently…' : 'Delete version…', () =>
          openDeleteDialog([details], version),
        ),
      ]),
    ],
    openLevelDialog,
    openDefaultLevelDialog: (level) =>
      setDialogState({ dialog: 'compatibility', subjects: null, level, isInherited: false }),
    openDeleteDialog: (subjects) => openDeleteDialog(subjects),
    dialogs: dialogState !== null && (
      <ActiveDialog dialogState={dialogState} onClose={() => setDialogState(null)} />
    ),
  }
}

function createCopyEntry(label: string, text: string): MenuEntry {
  return { id: 'copy', label, icon: <Copy size={14} />, onSelect: () => void copyText(text) }
}

function createDeleteEntry(label: string, onSelect: () => void): MenuEntry {
  return { id: 'delete', label, icon: <Trash2 size={14} />, isDanger: true, onSelect }
}

/** Builds the props of the compatibility dialog. `level` is null if the subjects have different levels. */
function createCompatibilityDialogProps(
  subjects: readonly SubjectDetails[],
): Omit<CompatibilityDialogProps, 'onClose'> {
  const levels = new Set(subjects.map(({ compatibility }) => compatibility))
  const [level = null] = levels
  return {
    subjects: subjects.map(({ subject }) => subject),
    level: levels.size === 1 ? level : null,
    isInherited: subjects.every(({ isCompatibilityInherited }) => isCompatibilityInherited),
  }
}

function ActiveDialog({
  dialogState,
  onClose,
}: {
  readonly dialogState: DialogState
  readonly onClose: () => void
}) {
  switch (dialogState.dialog) {
    case 'compatibility':
      return <CompatibilityDialog {...dialogState} onClose={onClose} />
    case 'delete':
      return <DeleteDialog {...dialogState} onClose={onClose} />
    case 'restore':
      return <RestoreDialog {...dialogState} onClose={onClose} />
  }
}
