import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { SecretField, type SecurityFieldsProps } from './secret-field.tsx'

const LOGINS = [
  { value: 'password', label: 'None, a password or a fixed token' },
  { value: 'client', label: 'OAuth with its own client' },
  { value: 'brokers', label: 'OAuth with the same token as the brokers' },
] as const

/** The login of the schema registry or of Kafka Connect. */
export function ServiceLoginFields(
  props: SecurityFieldsProps & { readonly service: 'registry' | 'connect' },
) {
  const { service, problems, onChange } = props
  const { security } = props.draft
  const title = service === 'registry' ? 'Registry' : 'Connect'
  const oauth = security[`${service}Oauth`]
  const setOauth = (next: typeof oauth) => onChange({ security: { ...security, [`${service}Oauth`]: next } })
  const bind = (name: Exclude<keyof NonNullable<typeof oauth>, 'source'>) => ({
    value: oauth?.[name] ?? '',
    onChange: (value: string) => setOauth(oauth && { ...oauth, [name]: value }),
    isData: true,
  })
  return (
    <>
      <SelectField
        label={`${title} login`}
        value={oauth?.source ?? 'password'}
        options={LOGINS}
        error={problems[`${service}Oauth`]}
        onChange={(source) => setOauth(source === 'password' ? undefined : { ...oauth, source })}
      />
      {oauth?.source === 'client' && (
        <div className="form-columns">
          <TextField label={`${title} token endpoint`} {...bind('tokenUrl')} />
          <TextField label={`${title} scope`} placeholder="None" {...bind('scope')} />
        </div>
      )}
      {oauth?.source !== 'brokers' && (
        <div className="form-columns">
          <TextField
            label={`${title} ${oauth ? 'client ID' : 'user name'}`}
            value={security[`${service}Username`] ?? ''}
            onChange={(value) => onChange({ security: { ...security, [`${service}Username`]: value } })}
            placeholder="None"
            isData
          />
          <SecretField
            {...props}
            name={`${service}Password`}
            label={`${title} ${oauth ? 'client secret' : 'password or token'}`}
          />
        </div>
      )}
      {oauth && service === 'registry' && (
        <div className="form-columns">
          <TextField label="Logical cluster" placeholder="For Confluent Cloud" {...bind('logicalCluster')} />
          <TextField label="Identity pool" placeholder="For Confluent Cloud" {...bind('identityPool')} />
        </div>
      )}
    </>
  )
}
