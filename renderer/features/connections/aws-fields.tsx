import { LOGIN_LABELS } from '#contract/app/connections'
import { TextField } from '../../ui/fields/text-field.tsx'
import { type FieldGroupProps, SecretField } from './secret-field.tsx'

type AwsSetting =
  'region' | 'username' | `aws${'Profile' | 'RoleArn' | 'RoleSessionName' | 'ExternalId' | 'StsRegion'}`

/** The fields of AWS_MSK_IAM. A profile hides the access key, which it replaces. */
export function AwsFields(props: FieldGroupProps) {
  const { draft, problems, onSecurityChange } = props
  const { awsProfile = '', awsRoleArn = '', username, region } = draft.security
  const bind = (name: AwsSetting) => ({
    value: draft.security[name] ?? '',
    onChange: (value: string) =>
      onSecurityChange({ [name]: name === 'awsProfile' ? value.trimStart() : value.trim() }),
    error: problems[name],
    isData: true,
  })
  const [keyIdLabel, secretKeyLabel] = LOGIN_LABELS.AWS_MSK_IAM
  return (
    <>
      <div className="form-columns">
        <TextField label="AWS region" placeholder="eu-central-1" {...bind('region')} />
        <TextField
          label="AWS profile"
          placeholder={username === '' ? 'Default credentials' : 'None'}
          help="For SSO, run aws sso login first"
          {...bind('awsProfile')}
        />
      </div>
      {awsProfile === '' && (
        <div className="form-columns">
          <TextField label={keyIdLabel} placeholder="Default credentials" {...bind('username')} />
          <SecretField {...props} name="password" label={secretKeyLabel} />
        </div>
      )}
      {awsProfile === '' && username !== '' && (
        <SecretField {...props} name="sessionToken" label="Session token (if temporary)" />
      )}
      <TextField label="Role to assume (ARN)" placeholder="None" {...bind('awsRoleArn')} />
      {awsRoleArn !== '' && (
        <>
          <div className="form-columns">
            <TextField label="Role session name" placeholder="loupe" {...bind('awsRoleSessionName')} />
            <TextField label="External ID" placeholder="None" {...bind('awsExternalId')} />
          </div>
          <TextField label="STS region" placeholder={region} {...bind('awsStsRegion')} />
        </>
      )}
    </>
  )
}
