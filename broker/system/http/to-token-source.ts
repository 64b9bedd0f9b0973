import type { PinnedCertificate } from '../../base/runtime/index.ts'
import type { OauthFields, OauthSecrets } from '../../model/index.ts'
import type { TokenSource } from './token-source.ts'

/** A field that a login can lack. */
export type RequiredOauthField =
  'tokenUrl' | 'username' | 'password' | 'assertionFile' | 'grantUsername' | 'grantSecret'

/** Returns the source of tokens for an OAuth login. `fail` throws the error for a field that is missing. */
export function toTokenSource(
  fields: OauthFields &
    OauthSecrets & {
      readonly trustedCertificates?: string | undefined
      readonly pinnedCertificates?: readonly PinnedCertificate[] | undefined
    },
  fail: (field: RequiredOauthField) => never,
): TokenSource {
  const {
    tokenSource = 'client',
    scope = '',
    audience,
    grantType,
    trustedCertificates,
    pinnedCertificates,
  } = fields
  const need = (name: RequiredOauthField) => fields[name] || fail(name)
  const needCredential = () =>
    fields.grantSecret && !fields.assertionFile
      ? { file: '', text: fields.grantSecret }
      : { file: need('assertionFile'), text: '' }
  if (tokenSource === 'token') return { storedToken: needCredential() }
  const createEndpoint = () => ({
    tokenUrl: need('tokenUrl'),
    scope,
    ...(audience && { audience }),
    ...(grantType && { grantType }),
    ...(trustedCertificates && { trustedCertificates }),
    ...(pinnedCertificates && { pinnedCertificates }),
  })
  if (tokenSource === 'client' || tokenSource === 'password' || tokenSource === 'refresh-token')
    return {
      clientId: need('username'),
      clientSecret: tokenSource === 'client' ? need('password') : (fields.password ?? ''),
      ...(fields.isSecretEncoded !== undefined && { isSecretEncoded: fields.isSecretEncoded }),
      ...(tokenSource === 'password' && {
        user: { username: need('grantUsername'), password: need('grantSecret') },
      }),
      ...(tokenSource === 'refresh-token' && { refreshToken: needCredential() }),
      ...createEndpoint(),
    }
  const { file, text } = needCredential()
  const claims = { iss: fields.assertionIssuer, sub: fields.assertionSubject, aud: fields.assertionAudience }
  return {
    ...createEndpoint(),
    assertionFile: file,
    assertionText: text,
    templateFile: fields.assertionTemplate ?? '',
    passphrase: fields.assertionPassphrase ?? '',
    claims: Object.fromEntries(
      Object.entries(claims).flatMap(([name, value]) => (value ? [[name, value]] : [])),
    ),
    lifetimeSeconds: fields.assertionLifetimeSeconds,
    notBeforeSeconds: fields.assertionNotBeforeSeconds,
    hasId: fields.hasAssertionId,
    ...(tokenSource === 'client-assertion' && {
      asClient: { clientId: fields.username ?? '', assertionType: fields.assertionType },
    }),
  }
}
