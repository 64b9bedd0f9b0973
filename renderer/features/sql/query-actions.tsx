import { useHotkeys } from '@mantine/hooks'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Ellipsis, History, Play, Save } from 'lucide-react'
import { useState } from 'react'
import type { AppClient } from '#contract'
import { SavedQueryName } from '#contract/kafka/sql'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { closeOpenTab } from '../../navigation/tab-store.ts'
import { Button, IconButton, NewButton } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { KeyHint } from '../../ui/key-hint.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { HistoryDialog } from './history-dialog.tsx'
import { sqlQueries } from './queries.ts'
import { changeQueryState, type Engine, newQueryLink, queryLink, readQueryState } from './query-tabs.ts'
import { useSqlMutation } from './use-sql-mutation.ts'

export interface QueryActionsProps {
  readonly path: string
  readonly text: string
  readonly savedName: string | undefined
  readonly runLabel: string
  readonly engine: Engine
  readonly onRun: () => void
  readonly onRunAll: () => void
}

export function QueryActions({
  path,
  text,
  savedName,
  runLabel,
  engine,
  onRun,
  onRunAll,
}: QueryActionsProps) {
  const client = useClient()
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const savedQueries = useQuery(sqlQueries.saved(client)).data ?? []
  const [dialog, setDialog] = useState<'history' | 'save' | 'delete' | 'snapshots' | null>(null)
  const [name, setName] = useState(savedName ?? '')
  const mutation = useSqlMutation(({ client }, task: (client: AppClient) => Promise<unknown>) =>
    task(client).then(() => setDialog(null)),
  )
  const problem = mutation.error && errorMessage(mutation.error)
  const closeDialog = () => {
    setDialog(null)
    mutation.reset()
  }
  const saveAs = async (client: AppClient, queryName: string) => {
    await client.sql.save({ name: queryName, text })
    await queryClient.refetchQueries(sqlQueries.saved(client))
    const state = readQueryState(path)
    // Clear the draft after saving. The tab then shows the saved file, including later changes by other programs.
    if (queryName === savedName) return changeQueryState(path, state.draft === text ? { draft: null } : {})
    if (savedName === undefined) {
      changeQueryState(path, { draft: null })
      closeOpenTab(path)
    }
    openPage(queryLink(connectionId, queryName, { ...state, draft: null }))
  }
  const save = () =>
    savedName === undefined
      ? setDialog('save')
      : mutation.mutate((client) => saveAs(client, savedName), { onError: () => setDialog('save') })
  const deleteSavedQuery = (client: AppClient) => {
    changeQueryState(path, { draft: text })
    return client.sql.save({ name: savedName ?? '', text: null })
  }
  useHotkeys(
    [
      ['mod+S', save],
      ['mod+Enter', onRun],
    ],
    [],
    true,
  )
  const emptyReason = text.trim() === '' ? 'Write a query first.' : null
  const newName = name.trim().replace(/\.sql$/, '')
  const nameProblem = SavedQueryName.safeParse(newName).error?.issues[0]?.message ?? null
  const isNameTaken = savedQueries.some(
    (savedQuery) => savedQuery.name.toLowerCase() === newName.toLowerCase(),
  )
  const confirmDialogProps = {
    isDanger: true,
    confirmLabel: 'Delete',
    isBusy: mutation.isPending,
    problem,
    onCancel: closeDialog,
  }
  return (
    <>
      <NewButton noun="query" onClick={() => openPage(newQueryLink(connectionId, { engine }))} />
      <Button variant="quiet" icon={<Save size={14} />} disabledReason={emptyReason} onClick={save}>
        Save
      </Button>
      {engine === 'snapshot' && (
        <Button variant="quiet" icon={<History size={14} />} onClick={() => setDialog('history')}>
          History
        </Button>
      )}
      <Button variant="primary" icon={<Play size={14} />} disabledReason={emptyReason} onClick={onRun}>
        {runLabel} <KeyHint keys="mod+Enter" />
      </Button>
      <MenuButton
        position="bottom-end"
        entries={[
          { id: 'all', label: 'Run all statements', disabledReason: emptyReason, onSelect: onRunAll },
          { id: 'save', label: 'Save as…', disabledReason: emptyReason, onSelect: () => setDialog('save') },
          'divider',
          ...(savedName === undefined
            ? []
            : [
                {
                  id: 'delete',
                  label: 'Delete the saved query…',
                  isDanger: true,
                  onSelect: () => setDialog('delete'),
                },
              ]),
          {
            id: 'snapshots',
            label: 'Delete all snapshots…',
            isDanger: true,
            onSelect: () => setDialog('snapshots'),
          },
        ]}
      >
        <IconButton label="More actions" icon={<Ellipsis size={16} />} />
      </MenuButton>
      {dialog === 'history' && <HistoryDialog onClose={closeDialog} />}
      {dialog === 'save' && (
        <Dialog
          name="sql/save-query"
          isOpen
          title="Save query"
          onClose={closeDialog}
          onSubmit={() => mutation.mutate((client) => saveAs(client, newName))}
          result={problem && <DialogProblem>{problem}</DialogProblem>}
          footer={
            <DialogFooter
              confirmLabel={isNameTaken ? 'Replace' : 'Save'}
              isDanger={isNameTaken}
              isBusy={mutation.isPending}
              disabledReason={nameProblem}
              onCancel={closeDialog}
            />
          }
        >
          <TextField
            autoFocus
            label="Name"
            placeholder="shop/Revenue per day"
            value={name}
            onChange={setName}
            error={/(^|\/)$/.test(name) ? null : nameProblem}
            help={isNameTaken ? 'A query with this name already exists.' : 'A slash creates a folder.'}
          />
        </Dialog>
      )}
      {dialog === 'delete' && (
        <ConfirmDialog
          name="sql/delete-the-saved-query"
          {...confirmDialogProps}
          title="Delete the saved query"
          onConfirm={() => mutation.mutate(deleteSavedQuery)}
        >
          Loupe deletes {savedName}.sql. The query text remains in this tab.
        </ConfirmDialog>
      )}
      {dialog === 'snapshots' && (
        <ConfirmDialog
          name="sql/delete-all-snapshots"
          {...confirmDialogProps}
          title="Delete all snapshots"
          onConfirm={() => mutation.mutate((client) => client.sql.deleteSnapshots({}))}
        >
          Loupe deletes the topic snapshots that are stored on this machine. The next query reads the topics
          from Kafka again.
        </ConfirmDialog>
      )}
    </>
  )
}
