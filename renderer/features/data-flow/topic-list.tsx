import { formatCompact, matchesFilter, plural } from '#broker/data'
import { foldTree } from '../../domain/lists/fold-tree.ts'
import { NameTree, type TreeRow } from '../../domain/lists/name-tree.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import type { FlowView } from './use-flow-view.ts'

const MAX_URGENT_TOPICS = 5
const NO_IDS: readonly string[] = []

/** The topics of a large cluster. The map shows the neighbours of the one that the user chooses here. */
export function TopicList({ view }: { readonly view: FlowView }) {
  const [toggledIds, setToggledIds] = usePageState('toggledFolders', NO_IDS)
  const searchText = view.typedText.trim()
  const topics = view.rankedTopics.filter(({ node }) => matchesFilter(node.name, searchText))
  const idByName = new Map(topics.map(({ node }) => [node.name, node.id]))
  const toRow = (name: string, depth: number, section: string): TreeRow => ({
    id: `${section} ${name}`,
    depth,
    kind: 'name',
    isChoice: true,
    isCurrent: idByName.get(name) === view.centreId,
    label: name,
    getActions: () => [
      { id: 'show', label: 'Show its neighbours', onSelect: () => view.centreOn(idByName.get(name) ?? '') },
    ],
  })
  const urgentRows = topics
    .filter(({ node, lag }) => node.problem !== undefined || lag > 0)
    .slice(0, MAX_URGENT_TOPICS)
    .map(({ node, lag }) => ({ ...toRow(node.name, 0, 'urgent'), detail: lag > 0 ? formatCompact(lag) : '' }))
  const caption = (label: string): TreeRow => ({ id: label, depth: 0, kind: 'message', label })
  const rows = [
    ...(urgentRows.length > 0 ? [caption('Problems and highest lag'), ...urgentRows] : []),
    caption(plural(topics.length, searchText === '' ? 'topic' : 'matching topic')),
    ...foldTree([...idByName.keys()].sort(), {
      id: 'all',
      depth: 0,
      isOpen: (id, isOpenByDefault) => toggledIds.includes(id) !== (isOpenByDefault || searchText !== ''),
      toRows: (name, depth) => [toRow(name, depth, 'all')],
    }),
  ]
  return (
    <NameTree
      label="Topics"
      rows={rows}
      onToggle={(id) =>
        setToggledIds(
          toggledIds.includes(id) ? toggledIds.filter((each) => each !== id) : [...toggledIds, id],
        )
      }
    />
  )
}
