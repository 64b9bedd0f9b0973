import { X } from 'lucide-react'
import { type KeyboardEvent, useRef, useState } from 'react'
import { plural } from '#broker/data'
import { getConfirmationText, isPermanentDeletion } from '#contract/kafka/changes'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { CliCommands } from './commands.tsx'
import { type StagedLine, useApplyStagedChanges, usePreviews, useUnstage } from './queries.ts'
import { StagedChangeList } from './staged-change-list.tsx'

const NO_LINES: readonly StagedLine[] = []

/** Shows the staged changes. The Apply button applies only the selected changes. */
export function StagedChangesView() {
  const { changes, setOpen } = useStagedChanges()
  const previewsQuery = usePreviews(changes)
  const lines = previewsQuery.data ?? NO_LINES
  const [uncheckedTargets, setUncheckedTargets] = useState<ReadonlySet<string>>(new Set())
  const unstage = useUnstage()
  const readyLines = lines.filter(
    ({ preview }) => preview.problem === null && !uncheckedTargets.has(preview.target),
  )
  const { apply, error, isBusy, nameField, disabledReason } = useApplyWithConfirmation(
    readyLines,
    previewsQuery.isPlaceholderData,
  )
  const setChecked = (target: string, isChecked: boolean) =>
    setUncheckedTargets(
      (current) =>
        new Set(
          isChecked ? [...current].filter((otherTarget) => otherTarget !== target) : [...current, target],
        ),
    )
  const hasDeletion = readyLines.some(({ change }) => isPermanentDeletion(change))
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void apply()
  }
  return (
    <div className="changes-body" onKeyDown={onKeyDown}>
      <header className="changes-header">
        <h2>{plural(isBusy ? lines.length : changes.length, 'staged change')}</h2>
        <span className="fill secondary truncate">
          {readyLines.length} ready{hasDeletion && readyLines.length > 1 && ', deletions are applied last'}
        </span>
        {nameField}
        <Button onClick={() => unstage(lines.map(({ preview }) => preview.target))}>Discard all</Button>
        <Button
          variant="primary"
          isBusy={isBusy}
          disabledReason={disabledReason}
          onClick={() => void apply()}
        >
          Apply {readyLines.length}
        </Button>
        <IconButton label="Close staged changes" icon={<X size={14} />} onClick={() => setOpen(false)} />
      </header>
      {(error ?? previewsQuery.error) !== null && (
        <p className="changes-problem" role="alert">
          {typeof error === 'string' ? error : errorMessage(error ?? previewsQuery.error)}
        </p>
      )}
      <StagedChangeList lines={lines} readyLines={readyLines} onCheckedChange={setChecked} />
      <CliCommands lines={readyLines} />
    </div>
  )
}

/**
 * Applies the selected changes. Asks for confirmation first if the protection mode of the connection requires it, or if
 * one of the changes deletes data permanently.
 */
function useApplyWithConfirmation(readyLines: readonly StagedLine[], isOutdated: boolean) {
  const { name, guard } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const applyMutation = useApplyStagedChanges()
  const [typedName, setTypedName] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const nameInputRef = useRef<HTMLInputElement>(null)
  const changes = readyLines.map(({ change }) => change)
  const objectName = getConfirmationText(changes, name)
  const needsTypedName =
    readyLines.length > 0 && (guard === 'typed' || readyLines.some(({ preview }) => preview.destroysData))
  // Outdated lines can include a change that was just edited or discarded.
  const disabledReason =
    readOnlyReason ??
    (isOutdated ? 'Checking the changes' : readyLines.length === 0 ? 'No change is ready' : null)
  const apply = async () => {
    if (disabledReason !== null || applyMutation.isPending) return
    if (needsTypedName && typedName !== objectName) {
      setProblem(`To apply, type ${objectName}.`)
      nameInputRef.current?.focus()
      return
    }
    setProblem(null)
    const answer = needsTypedName
      ? { confirmation: objectName }
      : await confirm({
          title: `Apply ${plural(readyLines.length, 'change')}`,
          description: `The changes will be applied to ${name}.`,
          confirmLabel: 'Apply',
          objectName,
        })
    if (answer === null) return
    applyMutation.mutate({ lines: readyLines, ...answer })
  }
  const nameField = needsTypedName && readOnlyReason === null && (
    <label className="changes-name">
      <span className="secondary">Type {objectName}</span>
      <TextField
        ariaLabel={`Type ${objectName} to apply`}
        isData
        inputRef={nameInputRef}
        value={typedName}
        onChange={(text) => {
          setTypedName(text)
          setProblem(null)
        }}
      />
    </label>
  )
  return {
    apply,
    nameField,
    disabledReason,
    isBusy: applyMutation.isPending,
    error: problem ?? applyMutation.error,
  }
}
