import { type ConnectionSecurity, LOGIN_LABELS } from '#contract/connections'
import { GOOGLE_LOGIN } from '#contract/logic/token-presets'
import { SelectField } from '../../ui/select-field.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { type FieldGroupProps, SecretField } from './secret-field.tsx'

type TextSetting =
  | 'tokenUrl'
  | 'tokenCommand'
  | 'scope'
  | 'extensions'
  | 'username'
  | Extract<keyof ConnectionSecurity, `assertion${string}`>

const SOURCES = [
  { value: 'client', label: 'Client ID and secret' },
  { value: 'jwt-bearer', label: 'Signed assertion (jwt-bearer)' },
  { value: 'command', label: 'A command' },
  { value: 'google', label: 'A command, for Google Cloud' },
] as const

/** The fields of OAUTHBEARER. */
export function OauthFields(props: FieldGroupProps) {
  const { draft, problems, onSecurityChange } = props
  const { tokenSource: source = 'client' } = draft.security
  const hasEndpoint = source === 'client' || source === 'jwt-bearer'
  const bind = (name: TextSetting) => ({
    value: draft.security[name] ?? '',
    onChange: (value: string) => onSecurityChange({ [name]: name === 'tokenUrl' ? value.trim() : value }),
    error: problems[name],
    isData: true,
  })
  return (
    <>
      <SelectField
        label="Token from"
        value={source}
        options={SOURCES}
        onChange={(tokenSource) =>
          onSecurityChange(tokenSource === 'google' ? { ...GOOGLE_LOGIN, username: '' } : { tokenSource })
        }
      />
      {hasEndpoint ? (
        <TextField
          label="Token endpoint URL"
          placeholder="https://login.example.org/token"
          {...bind('tokenUrl')}
        />
      ) : (
        <TextField
          label="Token command"
          help="It prints a token, and runs again before that expires. Put no password in it."
          {...bind('tokenCommand')}
        />
      )}
      <div className="form-columns">
        {hasEndpoint && <TextField label="Scope" placeholder="None" {...bind('scope')} />}
        {source === 'google' && (
          <TextField label="Google account" placeholder="That of gcloud" {...bind('username')} />
        )}
        <TextField label="Extensions" placeholder="name=value" {...bind('extensions')} />
      </div>
      {source === 'client' && (
        <div className="form-columns">
          <TextField label={LOGIN_LABELS.OAUTHBEARER[0]} {...bind('username')} />
          <SecretField {...props} name="password" label={LOGIN_LABELS.OAUTHBEARER[1]} />
        </div>
      )}
      {source === 'jwt-bearer' && (
        <>
          <div className="form-columns">
            <TextField
              label="Private key or assertion"
              placeholder="Path of a PEM or JWT file"
              {...bind('assertionFile')}
            />
            <SecretField {...props} name="assertionPassphrase" label="Passphrase of the key" />
          </div>
          <div className="form-columns">
            <TextField label="Issuer" {...bind('assertionIssuer')} />
            <TextField label="Subject" {...bind('assertionSubject')} />
          </div>
          <div className="form-columns">
            <TextField label="Audience" {...bind('assertionAudience')} />
            <TextField label="Template file" placeholder="None" {...bind('assertionTemplate')} />
          </div>
        </>
      )}
    </>
  )
}
