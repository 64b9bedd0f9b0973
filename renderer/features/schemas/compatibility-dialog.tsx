import { useState } from 'react'
import type { CompatibilityLevel } from '#contract/schemas'
import { ChangeDialog } from '../../domain/change-dialog.tsx'
import { LEVEL_EXPLANATIONS, LEVEL_LABELS, SHOWN_LEVELS } from './schema-text.ts'
import { Names } from './subject-names.tsx'

export interface CompatibilityDialogProps {
  /** Null for the default of the registry. */
  readonly subjects: readonly string[] | null
  /** The effective compatibility level. Null if the subjects have different levels. */
  readonly level: CompatibilityLevel | null
  /** True if all subjects use the default of the registry. */
  readonly isInherited: boolean
  readonly onClose: () => void
}

type Choice = CompatibilityLevel | 'DEFAULT' | null

/** Changes the compatibility level of subjects or of the registry. */
export function CompatibilityDialog({ subjects, level, isInherited, onClose }: CompatibilityDialogProps) {
  const current: Choice = isInherited ? 'DEFAULT' : level
  const [chosen, setChosen] = useState<Choice>(current)
  const targets = chosen === current || chosen === null ? [] : (subjects ?? [null])
  return (
    <ChangeDialog
      title={subjects === null ? 'Default compatibility of the registry' : 'Change compatibility'}
      confirmLabel="Change"
      changes={targets.map((subject) => ({
        type: 'schemaCompatibility',
        subject,
        level: chosen === 'DEFAULT' ? null : chosen,
      }))}
      onClose={onClose}
    >
      <p className="secondary">
        {subjects === null ? (
          'Applies to all subjects without a level of their own.'
        ) : (
          <>
            The registry refuses new versions of <Names subjects={subjects} /> that break this level.
          </>
        )}
      </p>
      <div className="level-options" role="radiogroup" aria-label="Compatibility level">
        {subjects !== null && (
          <LevelOption
            label="Default of the registry"
            explanation={
              isInherited && level !== null
                ? `${LEVEL_LABELS[level]} at present.`
                : 'Removes the level of the subject.'
            }
            isChecked={chosen === 'DEFAULT'}
            onSelect={() => setChosen('DEFAULT')}
          />
        )}
        {SHOWN_LEVELS.map((option) => (
          <LevelOption
            key={option}
            label={LEVEL_LABELS[option]}
            explanation={LEVEL_EXPLANATIONS[option]}
            isChecked={chosen === option}
            onSelect={() => setChosen(option)}
          />
        ))}
      </div>
    </ChangeDialog>
  )
}

interface LevelOptionProps {
  readonly label: string
  readonly explanation: string
  readonly isChecked: boolean
  readonly onSelect: () => void
}

function LevelOption({ label, explanation, isChecked, onSelect }: LevelOptionProps) {
  return (
    <label className="level-option">
      <input type="radio" name="compatibility-level" checked={isChecked} onChange={onSelect} />
      <span>
        {label}
        <span className="muted">{explanation}</span>
      </span>
    </label>
  )
}
