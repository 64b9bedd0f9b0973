import { useQuery } from '@tanstack/react-query'
import type { ConnectionSecrets, ConnectionSecurity, SecretName } from '#contract/app/connections'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { TextField } from '../../ui/fields/text-field.tsx'
import type { ConnectionDraft, DraftProblems } from './connection-form.ts'

export interface SecurityFieldsProps {
  readonly draft: ConnectionDraft
  /** The secrets that are already stored. Their fields can stay empty. */
  readonly savedSecrets: readonly SecretName[]
  readonly problems: DraftProblems
  readonly onChange: (changedFields: Partial<ConnectionDraft>) => void
}

export type FieldGroupProps = SecurityFieldsProps & {
  readonly onSecurityChange: (changedFields: Partial<ConnectionSecurity>) => void
}

/** A password field. If the user leaves it empty, the saved secret is kept. */
export function SecretField({
  draft,
  savedSecrets,
  onChange,
  name,
  label,
}: SecurityFieldsProps & { readonly name: SecretName; readonly label: string }) {
  const { [name]: value = '', ...otherSecrets } = draft.secrets
  const { data: logins } = useQuery(contractQuery(useClient(), 'system.logins', {}))
  return (
    <TextField
      label={label}
      value={value}
      onChange={(next) => {
        const secrets: ConnectionSecrets = next === '' ? otherSecrets : { ...otherSecrets, [name]: next }
        onChange({ secrets })
      }}
      placeholder={savedSecrets.includes(name) ? 'Saved' : ''}
      help={
        value !== '' && logins?.hasKeychain === false
          ? 'No keychain is available, so a key file protects this secret.'
          : undefined
      }
      isData
      isSecret
    />
  )
}
