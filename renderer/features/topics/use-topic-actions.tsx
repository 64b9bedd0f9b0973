import {
  ArrowRightLeft,
  Copy,
  CopyPlus,
  Eraser,
  FileText,
  Layers,
  MailWarning,
  Settings2,
  SplitSquareHorizontal,
  Trash2,
  Upload,
  Users,
  Workflow,
} from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { TopicSummary } from '#contract/kafka/topics'
import { findRecordDeletionProblem } from '#logic/changes/record-deletion'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { DeleteRecordsDialog } from '../../domain/topics/delete-records-dialog.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { AddPartitionsDialog } from './dialogs/add-partitions-dialog.tsx'
import { ChangeConfigDialog } from './dialogs/change-config-dialog.tsx'
import { CreateTopicDialog } from './dialogs/create-topic-dialog.tsx'
import { DeleteTopicsDialog } from './dialogs/delete-topics-dialog.tsx'

/** Identifies the dialog that is open and the topics that it acts on. */
type ActiveDialog =
  | { readonly dialog: 'delete' | 'config'; readonly names: readonly string[] }
  | { readonly dialog: 'emptyAll'; readonly topics: readonly TargetTopic[] }
  | {
      readonly dialog: 'empty' | 'addPartitions' | 'clone'
      readonly name: string
      readonly topicId: string | null
      readonly partitionCount: number
      readonly replicationFactor: number
    }

type MenuBuilder = (topic: TargetTopic, cleanupPolicy: string | null) => readonly MenuEntry[]

export interface TopicActions {
  /**
   * Builds the context menu for a row of the topic list: links to the tabs of the topic page, and the topic actions.
   */
  readonly rowMenuItems: MenuBuilder
  /** Builds the menu of the topic page, which contains only the topic actions. */
  readonly actionMenuItems: MenuBuilder
  readonly openDeleteDialog: (names: readonly string[]) => void
  readonly openEmptyDialog: (topics: readonly TargetTopic[]) => void
  /** Opens the dialog that changes a config of several topics. */
  readonly openConfigDialog: (names: readonly string[]) => void
  readonly dialogs: ReactNode
}

type TargetTopic = Pick<
  TopicSummary,
  'name' | 'topicId' | 'partitionCount' | 'replicationFactor' | 'isInternal'
>

/** Provides the menus and dialogs for topics. */
export function useTopicActions(onDeleted?: () => void): TopicActions {
  const [activeDialog, setActiveDialog] = useState<ActiveDialog | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const openCopy = useOpenCopy()
  const { readOnlyReason } = useGuardedAction()
  const closeDialog = () => setActiveDialog(null)
  const openDeleteDialog = (names: readonly string[]) => setActiveDialog({ dialog: 'delete', names })

  const tabLinkEntries = ({ name }: TargetTopic): readonly MenuEntry[] =>
    TABS.map(({ tab, label, icon }) => ({
      id: tab,
      label,
      icon,
      onSelect: () => openPage(routes.topic(connectionId, name, { tab })),
    }))
  const actionMenuItems = (topic: TargetTopic, cleanupPolicy: string | null): readonly MenuEntry[] => {
    const copyEntry: MenuEntry = {
      id: 'copy',
      label: 'Copy name',
      icon: <Copy size={14} />,
      shortcut: 'mod+c',
      onSelect: () => void copyText(topic.name),
    }
    const copyRecordsEntry: MenuEntry = {
      id: 'copyRecords',
      label: 'Copy records…',
      icon: <ArrowRightLeft size={14} />,
      onSelect: () => openCopy({ topic: topic.name }),
    }
    const deadLettersEntry: MenuEntry = {
      id: 'deadLetters',
      label: 'Show as dead letters',
      icon: <MailWarning size={14} />,
      onSelect: () => openPage(routes.deadLetters(connectionId, topic.name)),
    }
    const streamEntry: MenuEntry = {
      id: 'stream',
      label: 'Create a stream…',
      icon: <Workflow size={14} />,
      onSelect: () => openPage(routes.newStream(connectionId, topic.name)),
    }
    if (readOnlyReason !== null)
      return [
        copyEntry,
        deadLettersEntry,
        copyRecordsEntry,
        streamEntry,
        'divider',
        { caption: readOnlyReason },
      ]
    const createDialogOpener = (dialog: 'empty' | 'addPartitions' | 'clone') => () =>
      setActiveDialog({ dialog, ...topic })
    const internalTopicReason = topic.isInternal ? 'Kafka stores its own state in this topic.' : null
    return [
      copyEntry,
      deadLettersEntry,
      copyRecordsEntry,
      streamEntry,
      {
        id: 'import',
        label: 'Import a file…',
        icon: <Upload size={14} />,
        onSelect: () => openCopy({ sourceType: 'file', targetTopic: topic.name }),
      },
      {
        id: 'clone',
        label: 'Create similar topic…',
        icon: <CopyPlus size={14} />,
        onSelect: createDialogOpener('clone'),
      },
      {
        id: 'add',
        label: 'Add partitions…',
        icon: <SplitSquareHorizontal size={14} />,
        disabledReason: internalTopicReason,
        onSelect: createDialogOpener('addPartitions'),
      },
      'divider',
      {
        id: 'empty',
        label: 'Delete all records…',
        icon: <Eraser size={14} />,
        isDanger: true,
        disabledReason: internalTopicReason ?? findRecordDeletionProblem(cleanupPolicy),
        onSelect: createDialogOpener('empty'),
      },
      {
        id: 'delete',
        label: 'Delete topic…',
        icon: <Trash2 size={14} />,
        isDanger: true,
        disabledReason: internalTopicReason,
        onSelect: () => openDeleteDialog([topic.name]),
      },
    ]
  }
  return {
    rowMenuItems: (topic, cleanupPolicy) => [
      ...tabLinkEntries(topic),
      'divider',
      ...actionMenuItems(topic, cleanupPolicy),
    ],
    actionMenuItems,
    openDeleteDialog,
    openEmptyDialog: (topics) => setActiveDialog({ dialog: 'emptyAll', topics }),
    openConfigDialog: (names) => setActiveDialog({ dialog: 'config', names }),
    dialogs: <TopicDialogs activeDialog={activeDialog} onClose={closeDialog} onDeleted={onDeleted} />,
  }
}

const TABS = [
  { tab: 'messages', label: 'Messages', icon: <FileText size={14} /> },
  { tab: 'partitions', label: 'Partitions', icon: <Layers size={14} /> },
  { tab: 'configuration', label: 'Configuration', icon: <Settings2 size={14} /> },
  { tab: 'consumers', label: 'Consumers', icon: <Users size={14} /> },
] as const

export function TopicDialogs({
  activeDialog,
  onClose,
  onDeleted,
}: {
  readonly activeDialog: ActiveDialog | null
  readonly onClose: () => void
  readonly onDeleted: (() => void) | undefined
}) {
  if (activeDialog === null) return null
  switch (activeDialog.dialog) {
    case 'delete':
      return (
        <DeleteTopicsDialog
          names={activeDialog.names}
          onClose={onClose}
          {...(onDeleted === undefined ? {} : { onDeleted })}
        />
      )
    case 'config':
      return <ChangeConfigDialog topics={activeDialog.names} onClose={onClose} />
    case 'empty':
    case 'emptyAll': {
      const topics = activeDialog.dialog === 'emptyAll' ? activeDialog.topics : [activeDialog]
      const deletions = topics.map(({ name, topicId }) => ({
        topic: name,
        topicId,
        partition: null,
        beforeOffset: null,
      }))
      return <DeleteRecordsDialog deletions={deletions} onClose={onClose} />
    }
    case 'addPartitions':
      return (
        <AddPartitionsDialog
          name={activeDialog.name}
          partitionCount={activeDialog.partitionCount}
          onClose={onClose}
        />
      )
    case 'clone':
      return <CreateTopicDialog template={activeDialog} onClose={onClose} />
  }
}
