/** The menu of saved views: open, save, star, rename, export, import and delete. */
import { FileButton } from '@mantine/core'
import { hashKey } from '@tanstack/react-query'
import { Bookmark, Check, ChevronDown } from 'lucide-react'
import { useRef, useState } from 'react'
import { type SavedView } from '#contract/app/views'
import { formatViewFile, parseViewFile, toSavedSearch } from '#logic/records/view-file'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { readTextFile } from '../../../domain/files/read-text-file.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useChangeViews, useStars, useViews } from '../../../domain/views/use-views.ts'
import { saveFile } from '../../../lib/save-file.ts'
import { Button } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Dialog, DialogProblem } from '../../../ui/dialog.tsx'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import type { RecordTable } from '../table/use-record-table.ts'
import type { MessageBrowserState } from '../use-messages.ts'
import { NameViewDialog, type ViewToName } from './name-view-dialog.tsx'

export interface ViewsButtonProps {
  readonly topic: string
  readonly messages: MessageBrowserState
  readonly table: RecordTable
}

export function ViewsButton({ topic, messages, table }: ViewsButtonProps) {
  const { savedView, openView } = messages
  const { timeZone } = useSettings().settings
  const views = useViews().views.filter((view) => view.topic === topic)
  const changeViews = useChangeViews()
  const stars = useStars()
  const [viewToName, setViewToName] = useState<ViewToName | null>(null)
  const [isDeleting, setDeleting] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  const resetFile = useRef<() => void>(null)
  const search = toSavedSearch(messages.view, timeZone)
  const { formats, layout, sort } = messages
  const isEdited =
    savedView !== null &&
    !isDeepEqual(
      { ...savedView, search: toSavedSearch({ ...savedView.search, isLive: false }, timeZone) },
      { ...savedView, search, formats, layout, sort },
    )
  const capture = (name: string): SavedView => ({
    name,
    topic,
    search,
    formats,
    layout: {
      ...layout,
      mode: table.isTable ? 'table' : layout.mode,
      order: table.columns.map(({ id }) => id),
    },
    columns: table.visibleIds,
    sort: table.sort,
  })
  const onError = (error: unknown) => setProblem(errorMessage(error))
  const save = (view: SavedView) =>
    changeViews.mutate((service, connectionId) => service.save({ connectionId, view, replaces: view.name }), {
      onSuccess: () => messages.arrangeAs(view),
      onError,
    })
  const importFile = (file: File | null) => {
    resetFile.current?.()
    if (file !== null)
      readTextFile(file)
        .then((text) => setViewToName({ purpose: 'import', view: parseViewFile(text) }))
        .catch(onError)
  }
  const listOwnEntries = (view: SavedView): MenuEntry[] => {
    const star = { kind: 'view', topic, name: view.name } as const
    return [
      ...(isEdited ? [{ id: 'revert', label: 'Discard the edits', onSelect: () => openView(view) }] : []),
      {
        id: 'star',
        label: stars.isStarred(star) ? 'Remove the star' : 'Star this view',
        onSelect: () => stars.toggle(star),
      },
      { id: 'rename', label: 'Rename…', onSelect: () => setViewToName({ purpose: 'rename', view }) },
      {
        id: 'export',
        label: 'Export to a file',
        disabledReason: isEdited ? 'Save or discard the edits first.' : null,
        onSelect: () => saveFile(`${view.name}.loupe-view.json`, formatViewFile(view)),
      },
      { id: 'delete', label: 'Delete…', isDanger: true, onSelect: () => setDeleting(true) },
    ]
  }
  const listEntries = (chooseFile: () => void): MenuEntry[] => [
    ...[null, ...views].map((view) => ({
      id: `view:${view?.name ?? ''}`,
      label: view?.name ?? 'All records',
      detail: view === savedView && view !== null ? <Check size={13} aria-label="Open" /> : undefined,
      onSelect: () => openView(view),
    })),
    'divider',
    {
      id: 'new',
      label: 'Save as a new view…',
      onSelect: () => setViewToName({ purpose: 'save', view: capture('') }),
    },
    { id: 'import', label: 'Import a view…', onSelect: chooseFile },
    ...(savedView === null ? [] : ['divider' as const, ...listOwnEntries(savedView)]),
  ]
  return (
    <>
      <FileButton resetRef={resetFile} onChange={importFile} accept=".json">
        {({ onClick }) => (
          <MenuButton label="Views" entries={listEntries(onClick)}>
            <Button
              className="views-button"
              title="Saved views"
              icon={<Bookmark size={13} aria-hidden="true" />}
            >
              <span className="truncate">{savedView?.name ?? 'Views'}</span>
              {isEdited && <span className="muted">Edited</span>}
              <ChevronDown size={13} aria-hidden="true" />
            </Button>
          </MenuButton>
        )}
      </FileButton>
      {isEdited && (
        <Button
          isBusy={changeViews.isPending}
          onClick={(event) => {
            event.currentTarget.parentElement?.querySelector<HTMLElement>('.views-button')?.focus() // this button disappears
            save(capture(savedView.name))
          }}
        >
          Save
        </Button>
      )}
      {viewToName !== null && (
        <NameViewDialog
          {...viewToName}
          topic={topic}
          onSaved={(view) =>
            viewToName.purpose === 'import'
              ? openView(view)
              : messages.arrangeAs(
                  viewToName.purpose === 'rename' ? { ...view, formats, layout, sort } : view,
                )
          }
          onClose={() => setViewToName(null)}
        />
      )}
      {isDeleting && savedView !== null && (
        <ConfirmDialog
          name="messages/delete-view"
          title={`Delete the view ${savedView.name}?`}
          confirmLabel="Delete view"
          isDanger
          onCancel={() => setDeleting(false)}
          onConfirm={() => {
            setDeleting(false)
            changeViews.mutate(
              (service, connectionId) => service.remove({ connectionId, topic, name: savedView.name }),
              { onSuccess: () => openView(null), onError },
            )
          }}
        >
          The view’s filter, range and columns are deleted. The records are not affected.
        </ConfirmDialog>
      )}
      {problem !== null && (
        <Dialog
          name="messages/the-views-are-unchanged"
          isOpen
          isTextOnly
          title="The views are unchanged"
          onClose={() => setProblem(null)}
        >
          <DialogProblem>{problem}</DialogProblem>
        </Dialog>
      )}
    </>
  )
}

/** The order of properties differs between what the UI builds and what the back end returns. */
function isDeepEqual(left: unknown, right: unknown): boolean {
  return hashKey([left]) === hashKey([right])
}
