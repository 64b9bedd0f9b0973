import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useMasking } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Switch, TextArea } from '../../ui/text-field.tsx'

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
  const client = useClient()
  const { maskingRules } = useSettings().settings
  const [fields, setFields] = useState(maskingRules.fields.join(', '))
  const [patterns, setPatterns] = useState(maskingRules.patterns.join('\n'))
  const saveMutation = useMutation({
    mutationFn: () =>
      client.settings.update({
        maskingRules: { fields: parseRules(fields, /[,\n]/), patterns: parseRules(patterns, /\n/) },
      }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      title="Masking rules"
      confirmLabel="Save"
      isBusy={saveMutation.isPending}
      problem={saveMutation.isError ? errorMessage(saveMutation.error) : null}
      onCancel={onClose}
      onConfirm={() => saveMutation.mutate()}
    >
      <TextArea
        label="Fields and headers"
        help="Comma-separated names or paths, such as email or card.number. Each matches at any nesting level. Use * as a wildcard, and ! to exempt a field, as in !event_name."
        isData
        autoFocus
        rows={4}
        value={fields}
        onChange={setFields}
      />
      <TextArea
        label="Patterns"
        help="One regular expression per line. Every match in a key, value or header is hidden."
        isData
        rows={4}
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
