/** Lets the user write without the write rules of a schema, such as an ENCRYPT rule, one name at a time. */
import { listChoices } from '#contract/errors'
import { Checkbox } from '../../ui/fields/text-field.tsx'

export interface IgnoreRulesProps {
  readonly names: readonly string[]
  readonly ignoredNames: readonly string[] | undefined
  readonly onChange: (ignoredNames: string[]) => void
}

export function IgnoreRules({ names, ignoredNames = [], onChange }: IgnoreRulesProps) {
  return [...new Set([...names, ...ignoredNames])]
    .sort()
    .map((name) => (
      <Checkbox
        key={name}
        label={`Ignore the rule ${name}`}
        help="Records are written without applying the rule. A field that the rule would encrypt is written in clear text."
        isChecked={ignoredNames.includes(name)}
        onChange={(isIgnored) =>
          onChange(isIgnored ? [...ignoredNames, name] : ignoredNames.filter((other) => other !== name))
        }
      />
    ))
}

/** Returns the rules for which the back end has refused a write. */
export function refusedRulesOf(error: unknown): string[] {
  return listChoices(error).flatMap(({ option, value }) => (option === 'ignoreRule' ? String(value) : []))
}
