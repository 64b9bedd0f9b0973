/** Input fields for the offset reset strategies that copy offsets from another group, a snapshot or a file. */

import { useQuery } from '@tanstack/react-query'
import { FolderOpen, Save } from 'lucide-react'
import { useRef, useState } from 'react'
import { plural } from '#broker/data'
import { parseOffsetsFile } from '#logic/changes/offsets-file'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTextFile } from '../../domain/files/read-text-file.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { formatDateTime } from '../../lib/format-time.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import type { ResetDraft } from './draft.ts'

export interface SourceFieldProps {
  readonly groupId: string
  readonly draft: ResetDraft
  readonly onChange: (draft: ResetDraft) => void
}

export function SourceGroupField({ groupId, draft, onChange }: SourceFieldProps) {
  const { data } = useQuery(groupQueries.list(useClient(), useConnectionId()))
  const options = (data?.groups ?? [])
    .filter((group) => group.groupId !== groupId)
    .map((group) => ({ value: group.groupId, label: group.groupId }))
  return (
    <SelectField
      ariaLabel="Group"
      width={240}
      isSearchable
      value={draft.sourceGroupId ?? ''}
      options={[{ value: '', label: 'Select a group' }, ...options]}
      onChange={(id) => onChange({ ...draft, sourceGroupId: id === '' ? null : id, moved: [] })}
    />
  )
}

/** Lets the user choose a saved snapshot of the group's offsets, or load offsets from a file. */
export function SnapshotField({ groupId, draft, onChange }: SourceFieldProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const input = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const [notes, setNotes] = useState<readonly string[]>([])
  const { data, refetch } = useQuery({
    queryKey: [...groupQueries.all(connectionId), 'snapshots', groupId],
    queryFn: ({ signal }) => client.offsets.snapshots({ connectionId, groupId }, { signal }),
  })
  const saveSnapshotMutation = useAction({
    run: ({ client }) => client.offsets.saveSnapshot({ connectionId, groupId, reason: 'Saved by hand' }),
    onSuccess: () => refetch(),
  })
  const options = (data?.snapshots ?? []).map(({ id, savedAtMs, reason, partitionCount }) => ({
    value: id,
    label: `${formatDateTime(savedAtMs, timeZone).slice(0, -4)}  ${reason}, ${plural(partitionCount, 'partition')}`,
  }))
  // The offsets of an earlier file are dropped, so that they cannot be applied in place of the rejected file.
  const rejectFile = (message: string) => {
    setProblem(message)
    if (draft.file !== null) onChange({ ...draft, file: null, moved: [] })
  }
  const openFile = async (file: File) => {
    const parseResult = parseOffsetsFile(await readTextFile(file), groupId)
    if ('problem' in parseResult) return rejectFile(parseResult.problem)
    setProblem(null)
    setNotes(parseResult.notes)
    onChange({ ...draft, file: { name: file.name, offsets: [...parseResult.offsets] }, moved: [] })
  }
  const problemText =
    problem ??
    (saveSnapshotMutation.isError ? errorMessage(saveSnapshotMutation.error) : (data?.problem ?? null))
  const placeholder =
    draft.file?.name ??
    (options.length === 0 && data?.problem === null ? 'No saved offsets' : 'Select saved offsets')
  return (
    <>
      <div className="reset-snapshot">
        <SelectField
          ariaLabel="Saved offsets"
          value={draft.file === null ? (draft.snapshotId ?? '') : ''}
          options={[{ value: '', label: placeholder }, ...options]}
          onChange={(id) => {
            if (id !== '') onChange({ ...draft, snapshotId: id, file: null, moved: [] })
          }}
        />
      </div>
      <Button
        icon={<FolderOpen size={13} />}
        title="CSV with topic, partition and offset, or JSON"
        onClick={() => input.current?.click()}
      >
        Open file
      </Button>
      <IconButton
        label="Save the current offsets"
        icon={<Save size={14} />}
        onClick={() => saveSnapshotMutation.mutate()}
      />
      <input
        ref={input}
        type="file"
        hidden
        aria-label="File with offsets"
        accept=".csv,.tsv,.json,.txt"
        onChange={(event) => {
          const [file] = event.currentTarget.files ?? []
          event.currentTarget.value = '' // reset, so that choosing the same file again fires a change event
          if (file !== undefined) openFile(file).catch((error: unknown) => rejectFile(errorMessage(error)))
        }}
      />
      {problemText !== null && (
        <p className="reset-problem reset-file-notes" role="alert">
          {problemText}
        </p>
      )}
      {problemText === null && draft.file !== null && notes.length > 0 && (
        <div className="reset-problem reset-file-notes" role="status">
          {notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
        </div>
      )}
    </>
  )
}
