import { useQuery } from '@tanstack/react-query'
import { memo } from 'react'
import { matchesFilter } from '#broker/data'
import { useClient } from '../../bridge/client-context.tsx'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { NameTree, type TreeRow } from '../../domain/lists/name-tree.tsx'
import { asStringList, asText } from '../../lib/local-store.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { TabPanel, Tabs } from '../../ui/layout/tabs.tsx'
import { sqlQueries } from './queries.ts'
import { newQueryLink, queryLink, takeClosedDraft, useClosedDrafts } from './query-tabs.ts'
import { type TableActions, TablesTree } from './tables-tree.tsx'

/** The id of the “Closed drafts” folder. It is not a valid query name, so it cannot collide with a saved query. */
const DRAFTS_FOLDER_ID = '~drafts'
const MAX_DRAFT_LABEL_LENGTH = 200

/**
 * Lists the tables and the saved queries. The list of topics can be long, so the component is memoized. Otherwise it
 * would render on every keystroke in the editor.
 */
export const SidePanel = memo(function SidePanel(actions: TableActions) {
  const [tab, setTab] = usePageState('side', 'tables', asText)
  const [text, setText] = usePageState('sideFilter', '', asText)
  const savedQueries = useQuery(sqlQueries.saved(useClient())).data
  const savedQueryNames = savedQueries?.map(({ name }) => name) ?? []
  const filter = text.trim().toLowerCase()
  const label = tab === 'tables' ? 'Find a table or column' : 'Find a query'
  return (
    <div className="sql-side sql-column">
      <div className="sql-bar">
        <Tabs
          id="sql-side"
          label="Tables and queries"
          value={tab}
          onChange={setTab}
          options={[
            { value: 'tables', label: 'Tables' },
            { value: 'saved', label: 'Saved', count: savedQueries?.length },
          ]}
        />
      </div>
      <div className="sql-filter">
        <FilterBox label={label} placeholder={label} width="100%" value={text} onChange={setText} />
      </div>
      <TabPanel id="sql-side" value={tab}>
        {tab === 'tables' ? (
          <TablesTree filter={filter} {...actions} />
        ) : (
          <SavedQueryTree
            filter={filter}
            names={savedQueryNames.filter((name) => matchesFilter(name, filter))}
          />
        )}
      </TabPanel>
    </div>
  )
})

function SavedQueryTree({ names, filter }: { readonly names: readonly string[]; readonly filter: string }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [closedFolders, setClosedFolders] = usePageState<readonly string[]>('closedFolders', [], asStringList)
  const confirmDeletion = useDeletionConfirmation()
  const drafts = useClosedDrafts().filter(({ state }) => matchesFilter(state.draft ?? '', filter))
  if (names.length + drafts.length === 0)
    return <EmptyState title="No queries">Save a query to keep it as a .sql file.</EmptyState>
  const rows = new Map<string, TreeRow>()
  for (const name of names) {
    const pathSegments = name.split('/')
    const getActions = () => [
      { id: 'open', label: 'Open', onSelect: () => openPage(queryLink(connectionId, name)) },
    ]
    for (const [depth, label] of pathSegments.entries()) {
      const id = depth === pathSegments.length - 1 ? name : `${pathSegments.slice(0, depth + 1).join('/')}/`
      rows.set(id, {
        id,
        depth,
        label,
        ...(id === name ? { kind: 'link', getActions } : { isOpen: !closedFolders.includes(id) }),
      })
      if (closedFolders.includes(id)) break
    }
  }
  const isOpen = !closedFolders.includes(DRAFTS_FOLDER_ID)
  if (drafts.length > 0)
    rows.set(DRAFTS_FOLDER_ID, { id: DRAFTS_FOLDER_ID, depth: 0, label: 'Closed drafts', isOpen })
  for (const draft of isOpen ? drafts : []) {
    const hint = (draft.state.draft ?? '').trim().slice(0, MAX_DRAFT_LABEL_LENGTH)
    const getActions = () => [
      {
        id: 'open',
        label: 'Open',
        onSelect: () => openPage(newQueryLink(connectionId, takeClosedDraft(draft))),
      },
      {
        id: 'delete',
        label: 'Delete the draft…',
        isDanger: true,
        onSelect: () =>
          confirmDeletion({ title: 'Delete the draft', description: hint }, () => takeClosedDraft(draft)),
      },
    ]
    rows.set(draft.id, {
      id: draft.id,
      depth: 1,
      label: /^--\s*(.+)/.exec(hint)?.[1] ?? hint,
      hint,
      kind: 'link',
      getActions,
    })
  }
  return (
    <NameTree
      label="Saved queries"
      rows={[...rows.values()]}
      onToggle={(id) =>
        setClosedFolders(
          closedFolders.includes(id)
            ? closedFolders.filter((folderId) => folderId !== id)
            : [...closedFolders, id],
        )
      }
    />
  )
}
