import { useState } from 'react'
import type { MaskingRules } from '#contract/app/settings'
import { addDefaultRules, DEFAULT_MASKING_RULES } from '#contract/types/default-masking'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useMasking } from '../../domain/records/use-masking.ts'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Switch, TextArea } from '../../ui/fields/text-field.tsx'

export function MaskingControls() {
  const { isMasking, toggle } = useMasking()
  const [isEditing, setIsEditing] = useState(false)
  return (
    <div className="row">
      <Button isSmall onClick={() => setIsEditing(true)}>
        Rules…
      </Button>
      <Switch ariaLabel="Mask sensitive data" isChecked={isMasking} onChange={toggle} />
      {isEditing && <RulesDialog onClose={() => setIsEditing(false)} />}
    </div>
  )
}

function RulesDialog({ onClose }: { readonly onClose: () => void }) {
  const { maskingRules } = useSettings().settings
  const [fields, setFields] = useState(maskingRules.fields.join('\n'))
  const [patterns, setPatterns] = useState(maskingRules.patterns.join('\n'))
  const rules = { fields: parseRules(fields, /[,\n]/), patterns: parseRules(patterns, /\n/) }
  const missingCount = (['fields', 'patterns'] as const).flatMap((list) =>
    DEFAULT_MASKING_RULES[list].filter((rule) => !rules[list].includes(rule)),
  ).length
  const show = (next: MaskingRules) => {
    setFields(next.fields.join('\n'))
    setPatterns(next.patterns.join('\n'))
  }
  const saveMutation = useAction({
    run: ({ client }) => client.settings.update({ maskingRules: rules }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="settings/masking-rules"
      title="Masking rules"
      confirmLabel="Save"
      width={720}
      {...mutationProps(saveMutation)}
      onCancel={onClose}
      onConfirm={() => saveMutation.mutate()}
    >
      {missingCount > 0 && (
        <div className="row">
          <span className="fill secondary">Your rules are missing {missingCount} of the default rules.</span>
          <Button isSmall onClick={() => show(addDefaultRules(rules))}>
            Use the defaults, and keep my own rules
          </Button>
        </div>
      )}
      <TextArea
        label="Fields and headers"
        help="Names or paths, such as email or card.number, on separate lines or with commas. Each matches at any nesting level. * stands for any text, ~ for whole words, and (a|b) for either word. ! exempts a field, as in !event_name. Add your own rules at the end."
        isData
        autoFocus
        rows={10}
        keepsLines
        value={fields}
        onChange={setFields}
      />
      <TextArea
        label="Patterns"
        help="One regular expression per line, or one of the checks {email}, {card-number}, {iban}, {jwt}, {private-key} and {url-password}. Every match in a key, value or header is hidden."
        isData
        rows={6}
        keepsLines
        value={patterns}
        onChange={setPatterns}
      />
      <p className="secondary">
        Binary data is hidden completely. Filters still search the original records.
      </p>
    </ConfirmDialog>
  )
}

function parseRules(text: string, separator: RegExp): string[] {
  return text
    .split(separator)
    .map((rule) => rule.trim())
    .filter((rule) => rule !== '')
}
