import { useState } from 'react'
import { plural } from '#broker/data'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { fillPlaceholders } from '#contract/kafka/config-files'
import { splitIntoBatches } from '#logic/changes/change-batches'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { TextArea, TextField } from '../../ui/fields/text-field.tsx'

/** A field for one line would drop the line breaks of PEM. */
const PEM_VARIABLE = /_(CRT|PEM|KEY)$/

/** Stages changes, after it has asked for the passwords that their placeholders stand for. */
export function StageChangesButton(props: {
  readonly changes: readonly ClusterChange[]
  readonly disabledReason: string | null
  /** Runs first, and throws if the changes are outdated. */
  readonly check?: () => Promise<void>
}) {
  const [firstBatch = []] = splitIntoBatches(props.changes.map((change) => ({ change })))
  const changes = firstBatch.map(({ change }) => change)
  const { stage } = useStagedChanges()
  const { readOnlyReason } = useGuardedAction()
  const [secrets, setSecrets] = useState<Readonly<Record<string, string>> | null>(null)
  const readSecret = (variable: string) => {
    if (secrets?.[variable]) return secrets[variable]
    throw new AppError('invalid-input', `Enter ${variable}.`)
  }
  const staging = useAction({
    run: async ({ client }) => {
      const filledChanges = changes.map((change) => fillPlaceholders(change, readSecret))
      await props.check?.()
      await stage(client, filledChanges)
    },
    onSuccess: () => setSecrets(null),
  })
  const start = () => {
    const blanks: Record<string, string> = {}
    for (const change of changes) fillPlaceholders(change, (variable) => (blanks[variable] = ''))
    if (Object.keys(blanks).length > 0) setSecrets(blanks)
    else staging.mutate()
  }
  const close = () => {
    setSecrets(null)
    staging.reset()
  }
  return (
    <>
      <Button
        variant="primary"
        isBusy={staging.isPending}
        disabledReason={readOnlyReason ?? props.disabledReason}
        onClick={start}
      >
        Stage {props.changes.length > changes.length && 'the first '}
        {changes.length === 0 ? 'changes' : plural(changes.length, 'change')}
      </Button>
      {(secrets !== null || staging.isError) && (
        <ConfirmDialog
          name="configuration/stage-changes"
          title="Stage changes"
          confirmLabel="Stage"
          {...mutationProps(staging)}
          onCancel={close}
          onConfirm={() => staging.mutate()}
        >
          {secrets !== null && (
            <p className="secondary">
              The changes need these passwords. Loupe does not write them to any YAML file.
            </p>
          )}
          {Object.entries(secrets ?? {}).map(([label, value], index) => {
            const field = {
              label,
              value,
              autoFocus: index === 0,
              onChange: (text: string) => setSecrets({ ...secrets, [label]: text }),
            }
            return PEM_VARIABLE.test(label) ? (
              <TextArea key={label} isData {...field} />
            ) : (
              <TextField key={label} isSecret {...field} />
            )
          })}
        </ConfirmDialog>
      )}
    </>
  )
}
