import { X } from 'lucide-react'
import { describeEffect } from '../../domain/changes/describe-effect.ts'
import { useStore } from '../../lib/create-store.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { ChangeLine } from './change-line.tsx'
import { editableValue } from './change-value.ts'
import { editedTargetStore, type StagedLine, useUnstage } from './queries.ts'
import { ValueEditor } from './value-editor.tsx'

export interface StagedChangeListProps {
  readonly lines: readonly StagedLine[]
  /** The changes that are both selected and valid. The Apply button applies only these changes. */
  readonly readyLines: readonly StagedLine[]
  readonly onCheckedChange: (target: string, isChecked: boolean) => void
}

/** Lists the staged changes. The user can edit each value inline. */
export function StagedChangeList({ lines, readyLines, onCheckedChange }: StagedChangeListProps) {
  const unstage = useUnstage()
  const editedTarget = useStore(editedTargetStore)
  return (
    <ul className="changes-lines">
      {lines.map((line) => {
        const { change, preview } = line
        const { target, problem } = preview
        const name = `${preview.property} of ${preview.objectName}`
        const isBeingEdited = editedTarget === target && editableValue(change) !== null
        return (
          <ChangeLine
            key={target}
            preview={preview}
            isMuted={problem !== null && !isBeingEdited}
            leadingContent={
              <Checkbox
                ariaLabel={`Apply ${preview.action} on ${preview.objectName}`}
                isChecked={readyLines.includes(line)}
                onChange={(isChecked) => onCheckedChange(target, isChecked)}
              />
            }
            editor={
              isBeingEdited && (
                <ValueEditor change={change} label={name} onClose={() => editedTargetStore.set(null)} />
              )
            }
            note={problem ?? describeEffect(preview)}
            tone={
              problem !== null
                ? 'bad'
                : preview.isPermanent || preview.affects || preview.caveats.length > 0
                  ? 'notice'
                  : null
            }
          >
            {editableValue(change) !== null && !isBeingEdited && (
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
              onClick={() => unstage([target])}
            />
          </ChangeLine>
        )
      })}
    </ul>
  )
}
