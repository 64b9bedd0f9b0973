import { ChevronDown, ChevronRight } from 'lucide-react'
import { useCallback, useMemo, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { asBoolean, asStringList, readStored, writeStored } from '../../lib/local-store.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { Name } from '../../ui/name/name.tsx'
import { topicColumns } from './columns.tsx'
import { isUnhealthy } from './topic-filter.ts'
import { foldTopics, isFolder, type ListRow, type TopicFolder } from './topic-folders.ts'
import type { TopicRow } from './topic-row.ts'

const STORAGE_KEY = 'topics.isFolded'
const INDENT_WIDTH = 16
const NO_PREFIXES: readonly string[] = []

/** The rows and columns of the topic list. While it is filtered, its folders are open unless the user closes them. */
export function useTopicFolders(topics: readonly TopicRow[], isFiltered: boolean) {
  const [isFolded, setFolded] = useState(() => readStored(STORAGE_KEY, asBoolean) ?? false)
  const [toggledPrefixes, setToggledPrefixes] = usePageState(
    isFiltered ? 'closedFolders' : 'openFolders',
    NO_PREFIXES,
    asStringList,
  )
  const toggle = useCallback(
    ({ prefix }: TopicFolder) =>
      setToggledPrefixes(
        toggledPrefixes.includes(prefix)
          ? toggledPrefixes.filter((other) => other !== prefix)
          : [...toggledPrefixes, prefix],
      ),
    [toggledPrefixes, setToggledPrefixes],
  )
  return {
    isFolded,
    setFolded: (next: boolean) => {
      setFolded(next)
      writeStored(STORAGE_KEY, next)
    },
    toggle,
    rows: useMemo(
      (): readonly ListRow[] =>
        isFolded ? foldTopics(topics, (prefix) => toggledPrefixes.includes(prefix) !== isFiltered) : topics,
      [isFolded, topics, toggledPrefixes, isFiltered],
    ),
    columns: useMemo(() => topicColumns.map((column) => toListColumn(column, toggle)), [toggle]),
  }
}

function toListColumn(topicColumn: Column<TopicRow>, toggle: (folder: TopicFolder) => void): Column<ListRow> {
  const { cell, sortBy, nameOf, plainValue: _, ...column } = topicColumn
  const renderFolder = (folder: TopicFolder) => {
    if (column.id === 'name') return <FolderName folder={folder} onToggle={() => toggle(folder)} />
    return (
      column.id === 'partitions' &&
      formatInteger(folder.topics.reduce((sum, { topic }) => sum + topic.partitionCount, 0))
    )
  }
  return {
    ...column,
    ...(nameOf && { nameOf: (row: ListRow) => (isFolder(row) ? null : indent(nameOf(row), row.depth)) }),
    ...(sortBy && { sortBy: (row: ListRow) => (isFolder(row) ? null : sortBy(row)) }),
    cell: (row) => (
      <>
        {column.id === 'name' && Boolean(row.depth) && (
          <span style={{ flex: `0 0 ${(row.depth ?? 0) * INDENT_WIDTH}px` }} />
        )}
        {isFolder(row) ? renderFolder(row) : cell(row)}
      </>
    ),
  }
}

/** An indent is at most as wide as three characters. */
function indent(name: string | null | undefined, depth = 0): string {
  return '   '.repeat(depth) + (name ?? '')
}

/** A closed folder must not hide a problem. */
function FolderName({ folder, onToggle }: { readonly folder: TopicFolder; readonly onToggle: () => void }) {
  const Chevron = folder.isOpen ? ChevronDown : ChevronRight
  const unhealthyCount = folder.topics.filter(({ topic }) => isUnhealthy(topic)).length
  return (
    <span className="row fill">
      <button
        type="button"
        className="row topic-folder"
        tabIndex={-1}
        aria-expanded={folder.isOpen}
        onClick={onToggle}
        onDoubleClick={(event) => event.stopPropagation()}
      >
        <Chevron size={12} aria-hidden="true" />
        <Name text={folder.prefix} />
      </button>
      <span className="muted nowrap">{plural(folder.topics.length, 'topic')}</span>
      {unhealthyCount > 0 && <StateDot tone="notice" label={`${formatInteger(unhealthyCount)} unhealthy`} />}
    </span>
  )
}
