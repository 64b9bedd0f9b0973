import { X } from 'lucide-react'
import { type KeyboardEvent, useRef, useState } from 'react'
import { confirmationNameOf, isDeletion } from '#contract/changes'
import { useConnection } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { usePlan } from '../../domain/plan-context.tsx'
import { plural } from '../../lib/format-number.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { Commands } from './commands.tsx'
import { PlanLines } from './plan-lines.tsx'
import { type PlanLine, useApply, usePreviews, useUnstage } from './queries.ts'

const NO_LINES: readonly PlanLine[] = []

/** The staged changes. Apply includes only the selected changes. */
export function PlanView() {
  const { changes, setOpen } = usePlan()
  const previews = usePreviews(changes)
  const lines = previews.data ?? NO_LINES
  const [unticked, setUnticked] = useState<ReadonlySet<string>>(new Set())
  const unstage = useUnstage()
  const ready = lines.filter(({ preview }) => preview.problem === null && !unticked.has(preview.target))
  const { apply, error, isBusy, nameField, readOnlyReason } = useApplyPlan(ready)
  const toggle = (target: string, isTicked: boolean) =>
    setUnticked(
      (current) => new Set(isTicked ? [...current].filter((one) => one !== target) : [...current, target]),
    )
  const hasDeletion = ready.some(({ change }) => isDeletion(change))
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
          {ready.length} ready{hasDeletion && ready.length > 1 && ', deletions come last'}
        </span>
        {nameField}
        <Button onClick={() => unstage.mutate(lines.map(({ preview }) => preview.target))}>
          Discard all
        </Button>
        <Button
          variant="primary"
          isBusy={isBusy}
          disabledReason={readOnlyReason ?? (ready.length === 0 ? 'No change is ready' : null)}
          onClick={() => void apply()}
        >
          Apply {ready.length}
        </Button>
        <IconButton label="Close staged changes" icon={<X size={14} />} onClick={() => setOpen(false)} />
      </header>
      {(error ?? previews.error) !== null && (
        <p className="changes-problem" role="alert">
          {typeof error === 'string' ? error : errorMessage(error ?? previews.error)}
        </p>
      )}
      <PlanLines lines={lines} ready={ready} onTick={toggle} />
      <Commands lines={ready} />
    </div>
  )
}

/** Applies the selected changes. Asks for confirmation first if the connection mode or a deletion requires it. */
function useApplyPlan(ready: readonly PlanLine[]) {
  const { name, guard } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const application = useApply()
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const changes = ready.map(({ change }) => change)
  const objectName = confirmationNameOf(changes, name)
  const needsTypedName = ready.length > 0 && (guard === 'typed' || changes.some(isDeletion))
  const apply = async () => {
    if (ready.length === 0 || readOnlyReason !== null || application.isPending) return
    if (needsTypedName && typed !== objectName) {
      setProblem(`To apply, type ${objectName}.`)
      input.current?.focus()
      return
    }
    setProblem(null)
    const answer = needsTypedName
      ? { confirmation: objectName }
      : await confirm({
          title: `Apply ${plural(ready.length, 'change')}`,
          description: `The changes are made on ${name}.`,
          confirmLabel: 'Apply',
          objectName,
        })
    if (answer === null) return
    application.mutate({ lines: ready, ...answer })
  }
  const nameField = needsTypedName && readOnlyReason === null && (
    <label className="changes-name">
      <span className="secondary">Type {objectName}</span>
      <TextField
        ariaLabel={`Type ${objectName} to apply`}
        isData
        inputRef={input}
        value={typed}
        onChange={(text) => {
          setTyped(text)
          setProblem(null)
        }}
      />
    </label>
  )
  return {
    apply,
    nameField,
    readOnlyReason,
    isBusy: application.isPending,
    error: problem ?? application.error,
  }
}
