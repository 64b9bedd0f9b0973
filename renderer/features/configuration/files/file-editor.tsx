import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import { listMessages } from '#contract/caveat'
import type { ConfigPlan } from '#contract/kafka/config-files'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle } from '../../../ui/code-editor/code-editor-props.ts'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { draftStore, editFile, mayContainSecret, type OpenFile } from './files-draft.ts'
import { findLine } from './find-line.ts'
import { suggestYaml } from './suggest-yaml.ts'

const CHECK_DEBOUNCE_MS = 500
const MAX_MARKS = 50

/** A request to put the cursor into a file. */
export interface Jump {
  readonly id: string
  readonly offset: number
}

interface FileEditorProps {
  readonly file: OpenFile
  readonly savedText: string | undefined
  /** A current plan knows more mistakes than the check of one file. */
  readonly plan: ConfigPlan | undefined
  readonly jump: Jump | null
  readonly onReload: () => Promise<readonly { readonly path: string; readonly hash: string }[]>
  readonly onPlan: () => void
}

export function FileEditor({ file, savedText, plan, jump, onReload, onPlan }: FileEditorProps) {
  const client = useClient()
  const editor = useRef<CodeEditorHandle>(null)
  const [isDiscarding, setIsDiscarding] = useState(false)
  const { data: completions = {} } = useQuery({
    ...contractQuery(client, 'configFiles.completions', {}),
    staleTime: Infinity,
  })
  const [{ name, text }] = useDebouncedValue(file, CHECK_DEBOUNCE_MS)
  const { data: check } = useQuery({
    ...contractQuery(client, 'configFiles.check', { name, text }),
    gcTime: 0,
  })
  const hasSecret = useMemo(() => mayContainSecret(text), [text])
  const toMarks = (messages: readonly string[] = []) =>
    messages
      .filter((each) => each.startsWith(`${file.name}:`))
      .slice(0, MAX_MARKS)
      .flatMap((each) => findLine(each, file) ?? [])
  const { problems, caveats = [] } = plan ?? (text === file.text ? check : undefined) ?? {}
  useEffect(() => {
    if (jump?.id === file.id) editor.current?.goTo(jump.offset)
  }, [jump, file.id])
  const save = useAction({
    run: async ({ client }, saved: OpenFile) => {
      if (saved.hash === null || savedText === undefined) return saveFile(saved.name, saved.text)
      await client.configFiles.save({ path: saved.id, hash: saved.hash, text: saved.text })
      const hash = (await onReload()).find(({ path }) => path === saved.id)?.hash ?? null
      // The user may have typed on meanwhile.
      const latest =
        draftStore()
          .get()
          .unsaved.find(({ id }) => id === saved.id) ?? saved
      editFile({ ...saved, hash }, latest.text === saved.text ? null : latest.text)
    },
  })
  const isSaved = file.text === savedText
  const disabledReason = isSaved ? 'The file has no edits.' : null
  const saveOnShortcut = (event: KeyboardEvent) => {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    if (!isSaved && !save.isPending) save.mutate(file)
  }
  const discard = () => {
    setIsDiscarding(false)
    save.reset()
    editFile(file, null)
    onReload().catch(() => {}) // the view shows the error
  }
  return (
    <div
      data-form="configuration/file-editor"
      className="configuration-editor"
      onKeyDownCapture={saveOnShortcut}
    >
      <div className="configuration-bar">
        <span className="fill">
          <Name text={file.name} />
        </span>
        <Button variant="quiet" disabledReason={disabledReason} onClick={() => setIsDiscarding(true)}>
          {savedText === undefined ? 'Close file' : 'Discard edits'}
        </Button>
        <Button isBusy={save.isPending} disabledReason={disabledReason} onClick={() => save.mutate(file)}>
          {savedText === undefined ? 'Save a copy' : 'Save'}
        </Button>
      </div>
      {save.isError && <Notice role="alert">{errorMessage(save.error)}</Notice>}
      {!isSaved && hasSecret && (
        <Notice>
          This text may contain a password, so Loupe does not store a draft of it. Save it before you quit.
        </Notice>
      )}
      <CodeEditor
        key={file.id}
        ref={editor}
        language="yaml"
        label="Configuration file"
        value={file.text}
        onChange={(next) => editFile(file, next === savedText ? null : next)}
        onSubmit={onPlan}
        problems={[
          ...toMarks(problems),
          ...toMarks(listMessages(caveats)).map((mark) => ({ ...mark, isWarning: true })),
        ]}
        showsInlineProblems
        suggest={(_line, caret, content) => suggestYaml(completions, caret, content)}
      />
      {isDiscarding && (
        <ConfirmDialog
          name="configuration/discard-draft"
          title={`Discard the draft of ${file.name}`}
          confirmLabel="Discard"
          isDanger
          onCancel={() => setIsDiscarding(false)}
          onConfirm={discard}
        >
          Your unsaved edits will be lost. The files on disk do not change.
        </ConfirmDialog>
      )}
    </div>
  )
}
