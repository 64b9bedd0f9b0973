import { Copy, GitCompareArrows, History, PencilLine, Scale, Trash2 } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { CompatibilityLevel, SchemaVersion, SubjectDetails } from '#contract/schemas'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { CompatibilityDialog, type CompatibilityDialogProps } from './compatibility-dialog.tsx'
import { DeleteDialog, type DeleteDialogProps } from './delete-dialog.tsx'
import { RestoreDialog, type RestoreDialogProps } from './restore-dialog.tsx'

type Open =
  | ({ readonly dialog: 'compatibility' } & Omit<CompatibilityDialogProps, 'onClose'>)
  | ({ readonly dialog: 'delete' } & Omit<DeleteDialogProps, 'onClose'>)
  | ({ readonly dialog: 'restore' } & Omit<RestoreDialogProps, 'onClose'>)

export interface SubjectActions {
  /** The row menu: tab links and subject actions. */
  readonly menuOf: (details: SubjectDetails) => readonly MenuEntry[]
  /** The subject page menu: actions only. */
  readonly actionMenuItems: (details: SubjectDetails) => readonly MenuEntry[]
  readonly versionMenuOf: (details: SubjectDetails, version: SchemaVersion) => readonly MenuEntry[]
  readonly askLevel: (subjects: readonly SubjectDetails[]) => void
  readonly askDefaultLevel: (level: CompatibilityLevel) => void
  readonly askDelete: (subjects: readonly SubjectDetails[]) => void
  readonly dialogs: ReactNode
}

/** Provides the menus and dialogs for subjects. `onDeleted` is called after a deletion on the subject page. */
export function useSubjectActions(onDeleted?: (isPermanent: boolean) => void): SubjectActions {
  const [open, setOpen] = useState<Open | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const askDelete = (subjects: readonly SubjectDetails[], version: DeleteDialogProps['version'] = null) =>
    setOpen({ dialog: 'delete', subjects, version, onDeleted })
  const askLevel = (subjects: readonly SubjectDetails[]) =>
    setOpen({ dialog: 'compatibility', ...commonLevel(subjects) })
  const restore = (subject: string, version: number | null): MenuEntry => ({
    id: 'restore',
    label: version === null ? 'Restore…' : 'Restore version…',
    icon: <History size={14} />,
    onSelect: () => setOpen({ dialog: 'restore', subject, version }),
  })
  const unlessReadOnly = (entries: readonly MenuEntry[]): readonly MenuEntry[] =>
    readOnlyReason === null ? entries : [{ caption: readOnlyReason }]
  const actionMenuItems: SubjectActions['actionMenuItems'] = (details) => [
    copyEntry('Copy name', details.subject),
    'divider',
    ...unlessReadOnly([
      ...(details.isDeleted ? [restore(details.subject, null)] : []),
      {
        id: 'level',
        label: 'Change compatibility…',
        icon: <Scale size={14} />,
        onSelect: () => askLevel([details]),
      },
      deleteEntry(details.isDeleted ? 'Delete permanently…' : 'Delete subject…', () => askDelete([details])),
    ]),
  ]
  const linkTo = (tab: 'versions' | 'evolve', label: string, icon: ReactNode) => (subject: string) => ({
    id: tab,
    label,
    icon,
    onSelect: () => openPage(routes.schema(connectionId, subject, { tab })),
  })
  return {
    menuOf: (details) => [
      linkTo('versions', 'Compare versions', <GitCompareArrows size={14} />)(details.subject),
      linkTo('evolve', 'Evolve', <PencilLine size={14} />)(details.subject),
      'divider',
      ...actionMenuItems(details),
    ],
    actionMenuItems,
    versionMenuOf: (details, version) => [
      copyEntry('Copy schema', version.text),
      'divider',
      ...unlessReadOnly([
        ...(version.isDeleted ? [restore(details.subject, version.version)] : []),
        deleteEntry(version.isDeleted ? 'Delete version permanently…' : 'Delete version…', () =>
          askDelete([details], version),
        ),
      ]),
    ],
    askLevel,
    askDefaultLevel: (level) =>
      setOpen({ dialog: 'compatibility', subjects: null, level, isInherited: false }),
    askDelete: (subjects) => askDelete(subjects),
    dialogs: open !== null && <OpenDialog open={open} onClose={() => setOpen(null)} />,
  }
}

function copyEntry(label: string, text: string): MenuEntry {
  return { id: 'copy', label, icon: <Copy size={14} />, onSelect: () => void copyText(text) }
}

function deleteEntry(label: string, onSelect: () => void): MenuEntry {
  return { id: 'delete', label, icon: <Trash2 size={14} />, isDanger: true, onSelect }
}

/** The level is null if the subjects have different levels. */
function commonLevel(subjects: readonly SubjectDetails[]): Omit<CompatibilityDialogProps, 'onClose'> {
  const levels = new Set(subjects.map(({ compatibility }) => compatibility))
  const [level = null] = levels
  return {
    subjects: subjects.map(({ subject }) => subject),
    level: levels.size === 1 ? level : null,
    isInherited: subjects.every(({ isCompatibilityInherited }) => isCompatibilityInherited),
  }
}

function OpenDialog({ open, onClose }: { readonly open: Open; readonly onClose: () => void }) {
  switch (open.dialog) {
    case 'compatibility':
      return <CompatibilityDialog {...open} onClose={onClose} />
    case 'delete':
      return <DeleteDialog {...open} onClose={onClose} />
    case 'restore':
      return <RestoreDialog {...open} onClose={onClose} />
  }
}
