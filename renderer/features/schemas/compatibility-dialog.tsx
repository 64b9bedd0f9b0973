import { useState } from 'react'
import type { CompatibilityLevel } from '#contract/kafka/schemas'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { LEVEL_EXPLANATIONS, LEVEL_LABELS, LEVELS_IN_DISPLAY_ORDER } from './schema-text.ts'
import { SubjectNames } from './subject-names.tsx'

export interface CompatibilityDialogProps {
  /** The subjects to change, or null to change the registry's default level. */
  readonly subjects: readonly string[] | null
  /** The effective compatibility level. Null if the subjects have different levels. */
  readonly level: CompatibilityLevel | null
  /** True if all subjects use the registry's default level. */
  readonly isInherited: boolean
  readonly onClose: () => void
}

type LevelChoice = CompatibilityLevel | 'DEFAULT' | null

/** Changes the compatibility level of subjects or of the registry. */
export function CompatibilityDialog({ subjects, level, isInherited, onClose }: CompatibilityDialogProps) {
  const currentLevel: LevelChoice = isInherited ? 'DEFAULT' : level
  const [selectedLevel, setSelectedLevel] = useState<LevelChoice>(currentLevel)
  const subjectsToChange =
    selectedLevel === currentLevel || selectedLevel === null ? [] : (subjects ?? [null])
  return (
    <ChangeDialog
      name="schemas/compatibility"
      title={subjects === null ? 'Default compatibility of the registry' : 'Change compatibility'}
      confirmLabel="Change"
      changes={subjectsToChange.map((subject) => ({
        type: 'schemaCompatibility',
        subject,
        level: selectedLevel === 'DEFAULT' ? null : selectedLevel,
      }))}
      onClose={onClose}
    >
      <p className="secondary">
        {subjects === null ? (
          'Applies to all subjects without a level of their own.'
        ) : (
          <>
            The registry rejects new versions of <SubjectNames subjects={subjects} /> that violate this
            compatibility level.
          </>
        )}
      </p>
      <div className="level-options" role="radiogroup" aria-label="Compatibility level">
        {subjects !== null && (
          <LevelOption
            label="Default of the registry"
            explanation={
              isInherited && level !== null
                ? `The default is ${LEVEL_LABELS[level]}.`
                : 'Removes the subject’s own compatibility level.'
            }
            isChecked={selectedLevel === 'DEFAULT'}
            onSelect={() => setSelectedLevel('DEFAULT')}
          />
        )}
        {LEVELS_IN_DISPLAY_ORDER.map((option) => (
          <LevelOption
            key={option}
            label={LEVEL_LABELS[option]}
            explanation={LEVEL_EXPLANATIONS[option]}
            isChecked={selectedLevel === option}
            onSelect={() => setSelectedLevel(option)}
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
