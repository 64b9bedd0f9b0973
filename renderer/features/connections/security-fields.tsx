import { useQuery } from '@tanstack/react-query'
import {
  type ConnectionSecurity,
  LOGIN_LABELS,
  SaslMechanism,
  SecurityProtocol,
} from '#contract/app/connections'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Switch, TextField } from '../../ui/fields/text-field.tsx'
import { AwsFields } from './aws-fields.tsx'
import { PinnedCertificateList } from './certificate-trust.tsx'
import { OauthFields } from './oauth-fields.tsx'
import { type FieldGroupProps, SecretField, type SecurityFieldsProps } from './secret-field.tsx'

const PROTOCOL_LABELS: Readonly<Record<SecurityProtocol, string>> = {
  PLAINTEXT: 'None (PLAINTEXT)',
  SSL: 'TLS (SSL)',
  SASL_PLAINTEXT: 'Login without TLS (SASL_PLAINTEXT)',
  SASL_SSL: 'Login with TLS (SASL_SSL)',
}

/** The fields for TLS and SASL. Only the fields of the selected protocol are visible. */
export function SecurityFields(props: SecurityFieldsProps) {
  const { security } = props.draft
  const updateSecurity = (changedFields: Partial<ConnectionSecurity>) =>
    props.onChange({ security: { ...security, ...changedFields } })
  return (
    <>
      <SelectField<SecurityProtocol>
        label="Security"
        value={security.protocol}
        options={SecurityProtocol.options.map((value) => ({ value, label: PROTOCOL_LABELS[value] }))}
        onChange={(protocol) => updateSecurity({ protocol })}
      />
      {security.protocol.startsWith('SASL') && <SaslFields {...props} onSecurityChange={updateSecurity} />}
      {(security.protocol.endsWith('SSL') || /\bhttps:/i.test(props.draft.schemaRegistry ?? '')) && (
        <TlsFields {...props} onSecurityChange={updateSecurity} />
      )}
      <PinnedCertificateList
        pins={security.pinnedCertificates}
        onChange={(pinnedCertificates) => updateSecurity({ pinnedCertificates })}
      />
    </>
  )
}

function SaslFields(props: FieldGroupProps) {
  const { draft, problems, onSecurityChange } = props
  const { mechanism, username } = draft.security
  const { data: logins } = useQuery(contractQuery(useClient(), 'system.logins', {}))
  const mechanisms = SaslMechanism.options.filter(
    (value) => value !== 'GSSAPI' || value === mechanism || logins?.hasKerberos !== false,
  )
  return (
    <>
      <SelectField<SaslMechanism>
        label="SASL mechanism"
        value={mechanism}
        options={mechanisms.map((value) => ({ value, label: value }))}
        onChange={(next) => onSecurityChange({ mechanism: next })}
      />
      {mechanism === 'OAUTHBEARER' && <OauthFields {...props} />}
      {mechanism === 'AWS_MSK_IAM' && <AwsFields {...props} />}
      {mechanism === 'GSSAPI' && (
        <TextField
          label="Kerberos service name"
          help={
            logins?.hasKerberos === false
              ? 'This installation of Loupe does not support Kerberos.'
              : 'Loupe uses your current Kerberos ticket. To get a ticket, run kinit.'
          }
          placeholder="kafka"
          value={draft.security.serviceName ?? ''}
          onChange={(value) => onSecurityChange({ serviceName: value.trim() })}
          isData
        />
      )}
      {mechanism !== 'GSSAPI' &&
        mechanism !== 'AWS_MSK_IAM' &&
        mechanism !== 'OAUTHBEARER' &&
        !draft.security.kubernetes?.user && (
          <div className="form-columns">
            <TextField
              label={LOGIN_LABELS[mechanism][0]}
              value={username}
              onChange={(value) => onSecurityChange({ username: value })}
              error={problems.username}
              isData
            />
            <SecretField {...props} name="password" label={LOGIN_LABELS[mechanism][1]} />
          </div>
        )}
    </>
  )
}

function TlsFields(props: FieldGroupProps) {
  const { draft, problems, onSecurityChange } = props
  const { trustStore, keyStore, keyFile = '', checksHostName } = draft.security
  const hasPastedKey = Boolean(draft.secrets.clientKey ?? props.savedSecrets.includes('clientKey'))
  const hasStrimziKey = draft.security.protocol === 'SSL' && draft.security.kubernetes?.user
  return (
    <>
      <div className="form-columns">
        <TextField
          label="Trusted certificates"
          value={trustStore}
          onChange={(value) => onSecurityChange({ trustStore: value })}
          placeholder={draft.security.kubernetes?.cluster ? 'From Strimzi' : 'Those of this machine'}
          help="Path of a PEM, PKCS #12 or JKS file"
          error={problems.trustStore}
          isData
        />
        <SecretField {...props} name="trustStorePassword" label="Trust store password" />
      </div>
      <div className="form-columns">
        <TextField
          label="Client certificate"
          value={keyStore}
          onChange={(value) => onSecurityChange({ keyStore: value })}
          placeholder={hasStrimziKey ? 'From Strimzi' : hasPastedKey ? 'Pasted certificate' : 'None'}
          help="Path of a PEM, PKCS #12 or JKS file"
          error={problems.keyStore}
          isData
        />
        <SecretField {...props} name="keyStorePassword" label="Key store password" />
      </div>
      {keyStore !== '' && (
        <TextField
          label="Client key"
          value={keyFile}
          onChange={(value) => onSecurityChange({ keyFile: value })}
          placeholder="Included in the certificate file"
          error={problems.keyFile}
          isData
        />
      )}
      <Switch
        isChecked={checksHostName}
        onChange={(isChecked) => onSecurityChange({ checksHostName: isChecked })}
        label="Check the host name in the certificate"
      />
    </>
  )
}
