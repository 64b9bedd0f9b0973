import {
  Copy,
  CopyPlus,
  Eraser,
  FileText,
  Layers,
  Settings2,
  SplitSquareHorizontal,
  Trash2,
  Users,
} from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { TopicSummary } from '#contract/topics'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { AddPartitionsDialog } from './add-partitions-dialog.tsx'
import { ChangeConfigDialog } from './change-config-dialog.tsx'
import { CreateTopicDialog } from './create-topic-dialog.tsx'
import { DeleteTopicsDialog } from './delete-topics-dialog.tsx'
import { EmptyTopicDialog } from './empty-topic-dialog.tsx'

/** The open dialog and its topics. */
type OpenDialog =
  | { readonly dialog: 'delete' | 'config'; readonly names: readonly string[] }
  | {
      readonly dialog: 'empty' | 'addPartitions' | 'clone'
      readonly name: string
      readonly partitionCount: number
      readonly replicationFactor: number
    }

type MenuBuilder = (topic: TargetTopic, cleanupPolicy: string | null) => readonly MenuEntry[]

export interface TopicActions {
  /** The row menu: tab links and topic actions. */
  readonly menuOf: MenuBuilder
  /** The topic page menu: actions only. */
  readonly actionMenuItems: MenuBuilder
  readonly askDelete: (names: readonly string[]) => void
  /** Opens the dialog that changes a config of several topics. */
  readonly openConfigDialog: (names: readonly string[]) => void
  readonly dialogs: ReactNode
}

type TargetTopic = Pick<TopicSummary, 'name' | 'partitionCount' | 'replicationFactor' | 'isInternal'>

/** Provides the menus and dialogs for topics. */
export function useTopicActions(onDeleted?: () => void): TopicActions {
  const [open, setOpen] = useState<OpenDialog | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const close = () => setOpen(null)
  const askDelete = (names: readonly string[]) => setOpen({ dialog: 'delete', names })

  const linksOf = ({ name }: TargetTopic): readonly MenuEntry[] =>
    TABS.map(({ tab, label, icon }) => ({
      id: tab,
      label,
      icon,
      onSelect: () => openPage(routes.topic(connectionId, name, { tab })),
    }))
  const actionMenuItems = (topic: TargetTopic, cleanupPolicy: string | null): readonly MenuEntry[] => {
    const copy: MenuEntry = {
      id: 'copy',
      label: 'Copy name',
      icon: <Copy size={14} />,
      shortcut: 'mod+c',
      onSelect: () => void copyText(topic.name),
    }
    if (readOnlyReason !== null) return [copy, 'divider', { caption: readOnlyReason }]
    const show = (dialog: 'empty' | 'addPartitions' | 'clone') => () => setOpen({ dialog, ...topic })
    const internalReason = topic.isInternal ? 'Kafka stores its own state in this topic.' : null
    return [
      copy,
      { id: 'clone', label: 'Create similar topic…', icon: <CopyPlus size={14} />, onSelect: show('clone') },
      {
        id: 'add',
        label: 'Add partitions…',
        icon: <SplitSquareHorizontal size={14} />,
        disabledReason: internalReason,
        onSelect: show('addPartitions'),
      },
      'divider',
      {
        id: 'empty',
        label: 'Delete all records…',
        icon: <Eraser size={14} />,
        isDanger: true,
        disabledReason: internalReason ?? compactedReason(cleanupPolicy),
        onSelect: show('empty'),
      },
      {
        id: 'delete',
        label: 'Delete topic…',
        icon: <Trash2 size={14} />,
        isDanger: true,
        disabledReason: internalReason,
        onSelect: () => askDelete([topic.name]),
      },
    ]
  }
  return {
    menuOf: (topic, cleanupPolicy) => [
      ...linksOf(topic),
      'divider',
      ...actionMenuItems(topic, cleanupPolicy),
    ],
    actionMenuItems,
    askDelete,
    openConfigDialog: (names) => setOpen({ dialog: 'config', names }),
    dialogs: <TopicDialogs open={open} onClose={close} onDeleted={onDeleted} />,
  }
}

const TABS = [
  { tab: 'messages', label: 'Messages', icon: <FileText size={14} /> },
  { tab: 'partitions', label: 'Partitions', icon: <Layers size={14} /> },
  { tab: 'configuration', label: 'Configuration', icon: <Settings2 size={14} /> },
  { tab: 'consumers', label: 'Consumers', icon: <Users size={14} /> },
] as const

function compactedReason(cleanupPolicy: string | null): string | null {
  return cleanupPolicy !== null && !cleanupPolicy.includes('delete')
    ? 'Records can be deleted only if cleanup.policy includes delete.'
    : null
}

export function TopicDialogs({
  open,
  onClose,
  onDeleted,
}: {
  readonly open: OpenDialog | null
  readonly onClose: () => void
  readonly onDeleted: (() => void) | undefined
}) {
  if (open === null) return null
  switch (open.dialog) {
    case 'delete':
      return (
        <DeleteTopicsDialog
          names={open.names}
          onClose={onClose}
          {...(onDeleted === undefined ? {} : { onDeleted })}
        />
      )
    case 'config':
      return <ChangeConfigDialog topics={open.names} onClose={onClose} />
    case 'empty':
      return <EmptyTopicDialog name={open.name} partitionCount={open.partitionCount} onClose={onClose} />
    case 'addPartitions':
      return <AddPartitionsDialog name={open.name} partitionCount={open.partitionCount} onClose={onClose} />
    case 'clone':
      return <CreateTopicDialog like={open} onClose={onClose} />
  }
}
