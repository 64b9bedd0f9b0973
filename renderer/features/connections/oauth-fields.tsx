import { LOGIN_LABELS } from '#contract/app/connections'
import { CREDENTIAL_LABELS, GOOGLE_LOGIN } from '#logic/connections/token-presets'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Switch, TextField } from '../../ui/fields/text-field.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { type FieldGroupProps, SecretField } from './secret-field.tsx'

type TextSetting =
  | 'tokenUrl'
  | 'tokenCommand'
  | 'scope'
  | 'extensions'
  | 'username'
  | 'audience'
  | 'grantType'
  | 'grantUsername'
  | 'tokenTrustStore'
  | `assertion${'File' | 'Template' | 'Issuer' | 'Subject' | 'Audience' | 'Type'}`

const SOURCES = [
  { value: 'client', label: 'Client ID and secret' },
  { value: 'client-assertion', label: 'Client ID and signed assertion' },
  { value: 'jwt-bearer', label: 'Signed assertion (jwt-bearer)' },
  { value: 'password', label: 'User name and password' },
  { value: 'refresh-token', label: 'A refresh token' },
  { value: 'token', label: 'An access token' },
  { value: 'command', label: 'A command' },
  { value: 'google', label: 'A command, for Google Cloud' },
] as const

function bindText({ draft, problems, onSecurityChange }: FieldGroupProps, name: TextSetting) {
  return {
    value: draft.security[name] ?? '',
    onChange: (value: string) => onSecurityChange({ [name]: name === 'tokenUrl' ? value.trim() : value }),
    error: problems[name],
    isData: true,
  }
}

/** The fields of OAUTHBEARER. */
export function OauthFields(props: FieldGroupProps) {
  const { draft, onSecurityChange } = props
  const { tokenSource: source = 'client' } = draft.security
  const isCommand = source === 'command' || source === 'google'
  const hasEndpoint = !isCommand && source !== 'token'
  const hasAssertion = source === 'client-assertion' || source === 'jwt-bearer'
  const credentialLabel = isCommand ? '' : CREDENTIAL_LABELS[source]
  const bind = (name: TextSetting) => bindText(props, name)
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
      {hasEndpoint && (
        <TextField
          label="Token endpoint URL"
          placeholder="https://login.example.org/token"
          {...bind('tokenUrl')}
        />
      )}
      {isCommand && (
        <TextField
          label="Token command"
          help="The command must print a token. Loupe runs it again before the token expires. Do not put a password in the command."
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
      {hasEndpoint && source !== 'jwt-bearer' && (
        <div className="form-columns">
          <TextField label={LOGIN_LABELS.OAUTHBEARER[0]} {...bind('username')} />
          {!hasAssertion && <SecretField {...props} name="password" label={LOGIN_LABELS.OAUTHBEARER[1]} />}
        </div>
      )}
      {source === 'password' && (
        <div className="form-columns">
          <TextField label="User name" {...bind('grantUsername')} />
          <SecretField {...props} name="grantSecret" label="Password" />
        </div>
      )}
      {credentialLabel !== '' && (
        <div className="form-columns">
          <TextField label={credentialLabel} placeholder="Path of a file" {...bind('assertionFile')} />
          <SecretField {...props} name="grantSecret" label="Or its text" />
        </div>
      )}
      {hasAssertion && (
        <>
          <SecretField {...props} name="assertionPassphrase" label="Passphrase of the key" />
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
      {hasEndpoint && (
        <Fold
          title="Token request"
          summary={draft.security.audience && `Audience ${draft.security.audience}`}
        >
          <RequestFields {...props} hasAssertion={hasAssertion} />
        </Fold>
      )}
    </>
  )
}

/** What only some providers need. */
function RequestFields({ hasAssertion, ...props }: FieldGroupProps & { readonly hasAssertion: boolean }) {
  const { draft, problems, onSecurityChange } = props
  const { isSecretEncoded = true, hasAssertionId = true } = draft.security
  const bindSeconds = (name: 'assertionLifetimeSeconds' | 'assertionNotBeforeSeconds') => ({
    value: draft.security[name] ?? null,
    min: 0,
    onChange: (seconds: number | null) => onSecurityChange({ [name]: seconds ?? undefined }),
    error: problems[name],
  })
  return (
    <div className="stack">
      <div className="form-columns">
        <TextField label="Audience of the token" placeholder="None" {...bindText(props, 'audience')} />
        <TextField label="Grant type" placeholder="That of the login" {...bindText(props, 'grantType')} />
      </div>
      <div className="form-columns">
        <TextField
          label="CA of the endpoint"
          placeholder="That of the brokers"
          {...bindText(props, 'tokenTrustStore')}
        />
        <SecretField {...props} name="tokenTrustStorePassword" label="Password of that file" />
      </div>
      {hasAssertion ? (
        <>
          <div className="form-columns">
            <NumberField
              label="Assertion valid for (seconds)"
              placeholder="300"
              {...bindSeconds('assertionLifetimeSeconds')}
            />
            <NumberField
              label="Valid since (seconds)"
              placeholder="60"
              {...bindSeconds('assertionNotBeforeSeconds')}
            />
          </div>
          <TextField label="Assertion type" placeholder="A JWT" {...bindText(props, 'assertionType')} />
          <Switch
            isChecked={hasAssertionId}
            onChange={(isOn) => onSecurityChange({ hasAssertionId: isOn })}
            label="Give each assertion an ID (jti)"
          />
        </>
      ) : (
        <Switch
          isChecked={isSecretEncoded}
          onChange={(isOn) => onSecurityChange({ isSecretEncoded: isOn })}
          label="URL-encode the ID and the secret"
        />
      )}
    </div>
  )
}
