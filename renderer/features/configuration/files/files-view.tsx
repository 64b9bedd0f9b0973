import { useCallbackRef } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { X } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useStore } from '../../../lib/create-store.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { FileEditor, type Jump } from './file-editor.tsx'
import { draftStore, listOutdatedEdits, mergeFiles, updateDraft } from './files-draft.ts'
import { findLine } from './find-line.ts'
import { PlanPane } from './plan-pane.tsx'
import { usePlan } from './use-plan.ts'

export function FilesView() {
  const { path, unsaved, activeId } = useStore(draftStore())
  const disk = useQuery({
    ...contractQuery(useClient(), 'configFiles.open', { path: path ?? '' }),
    enabled: path !== null,
    retry: false,
    staleTime: 0,
    refetchOnWindowFocus: true,
  })
  const files = useMemo(() => mergeFiles(disk.data ?? [], unsaved), [disk.data, unsaved])
  // A plan of only some of the files could prune what the others define.
  const reload = async () => (path === null ? [] : ((await disk.refetch({ throwOnError: true })).data ?? []))
  const planning = usePlan(files, async () => mergeFiles(await reload(), draftStore().get().unsaved))
  const planOpenedFiles = useCallbackRef(planning.start)
  useEffect(() => {
    if (path !== null && disk.isSuccess) planOpenedFiles()
  }, [path, disk.isSuccess, planOpenedFiles])
  const [jump, setJump] = useState<Jump | null>(null)
  const active = files.find(({ id }) => id === activeId) ?? files[0]
  const saved = disk.data?.find((file) => file.path === active?.id)
  const showLine = (message: string) => {
    for (const file of files) {
      const line = findLine(message, file)
      if (line === null) continue
      updateDraft({ activeId: file.id })
      setJump({ id: file.id, offset: line.start })
    }
  }
  const closePath = () => updateDraft({ path: null })
  return (
    <>
      {disk.isError && (
        <Notice role="alert">
          {errorMessage(disk.error)}
          <Button isSmall onClick={closePath}>
            Close it
          </Button>
        </Notice>
      )}
      {disk.isSuccess &&
        listOutdatedEdits(disk.data, unsaved).map((text) => <Notice key={text}>{text}</Notice>)}
      {active === undefined ? (
        <EmptyState title={disk.isLoading ? 'Reading the files…' : 'No files are open'}>
          Describe topics, schemas, users and connectors in YAML, and make this cluster match them. Open the
          files of a project, including files written for Strimzi, or start from an export of the cluster.
        </EmptyState>
      ) : (
        <SplitPane
          label="Resize plan"
          storageKey="configuration.plan"
          initialSize={420}
          minSize={340}
          maxSize={900}
          side={<PlanPane planning={planning} onShowLine={showLine} />}
          main={
            <div className="configuration-files">
              <nav aria-label="Files">
                {path !== null && (
                  <div className="configuration-bar">
                    <span className="truncate fill secondary" title={path}>
                      {disk.data?.[0]?.path === path ? 'File' : path.split(/[\\/]/).findLast(Boolean)}
                    </span>
                    <IconButton isSmall label={`Close ${path}`} icon={<X size={13} />} onClick={closePath} />
                  </div>
                )}
                {files.map(({ id, name }) => (
                  <button
                    key={id}
                    type="button"
                    className="configuration-line row"
                    title={name}
                    aria-current={id === active.id}
                    onClick={() => updateDraft({ activeId: id })}
                  >
                    <span className="truncate fill">{name}</span>
                    {unsaved.some((each) => each.id === id) && (
                      <span role="img" aria-label="not saved">
                        •
                      </span>
                    )}
                  </button>
                ))}
              </nav>
              <FileEditor
                file={active}
                savedText={saved?.text}
                plan={planning.isOutdated ? undefined : planning.plan}
                jump={jump}
                onReload={reload}
                onPlan={planning.start}
              />
            </div>
          }
        />
      )}
    </>
  )
}
