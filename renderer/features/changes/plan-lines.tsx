import { X } from 'lucide-react'
import { useStore } from '../../lib/create-store.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { Checkbox } from '../../ui/text-field.tsx'
import { ChangeLine } from './change-line.tsx'
import { editableValue } from './change-value.ts'
import { EditValue } from './edit-value.tsx'
import { editedTargetStore, type PlanLine, useUnstage } from './queries.ts'

export interface PlanLinesProps {
  readonly lines: readonly PlanLine[]
  /** The selected, valid changes that Apply will send. */
  readonly ready: readonly PlanLine[]
  readonly onTick: (target: string, isTicked: boolean) => void
}

/** The staged changes. Each value can be edited in its line. */
export function PlanLines({ lines, ready, onTick }: PlanLinesProps) {
  const unstage = useUnstage()
  const editedTarget = useStore(editedTargetStore)
  return (
    <ul className="changes-lines">
      {lines.map((line) => {
        const { change, preview } = line
        const { target, problem } = preview
        const name = `${preview.property} of ${preview.objectName}`
        const isEdited = editedTarget === target && editableValue(change) !== null
        return (
          <ChangeLine
            key={target}
            preview={preview}
            isMuted={problem !== null && !isEdited}
            leading={
              <Checkbox
                ariaLabel={`Apply ${preview.action} on ${preview.objectName}`}
                isChecked={ready.includes(line)}
                onChange={(isTicked) => onTick(target, isTicked)}
              />
            }
            editor={
              isEdited && (
                <EditValue change={change} label={name} onClose={() => editedTargetStore.set(null)} />
              )
            }
            note={problem ?? preview.consequence}
            tone={problem !== null ? 'bad' : preview.isPermanent ? 'notice' : null}
          >
            {editableValue(change) !== null && !isEdited && (
              <Button
                isSmall
                variant="quiet"
                aria-label={`Edit ${name}`}
                onClick={() => editedTargetStore.set(target)}
              >
                Edit
              </Button>
            )}
            <IconButton
              isSmall
              label={`Remove ${preview.action} on ${preview.objectName}`}
              icon={<X size={13} />}
              onClick={() => unstage.mutate([target])}
            />
          </ChangeLine>
        )
      })}
    </ul>
  )
}
