/** ACLs and the authorizer, SASL mechanisms, certificates and key stores. Callers pass in the state of the cluster. */

export { AccessControl, type AuditEvent, type AuditListener } from './access-control.ts'
export {
  type Acl,
  ALL_OPERATIONS,
  CLUSTER_RESOURCE_NAME,
  findAclProblem,
  isValidFilter,
  matchesFilter,
  OPERATION,
  type Operation,
  PATTERN,
  PERMISSION,
  RESOURCE,
  type ResourceType,
  WILDCARD,
} from './acl.ts'
export { type AccessDecision, Authorizer, type AuthorizerSettings, type Requester } from './authorizer.ts'
export { type CertificateWithKey, createAuthority, createCertificate, toKeyStore } from './certificates.ts'
export { isTokenValid, parsePrincipal, scramUserForToken, tokenHmac } from './delegation-tokens.ts'
export { toDistinguishedName } from './distinguished-name.ts'
export { parseNameRules } from './kerberos/name-rules.ts'
export { readKeytab, type ServiceKey } from './kerberos/read-keytab.ts'
export {
  KeyStoreError,
  type KeyStoreFile,
  markAsTrustAnchors,
  readKeyStore,
  readTrustStore,
} from './key-store.ts'
export { type PrincipalMapping, parsePrincipalMapping } from './principal-mapping.ts'
export { SaslAuthentication, type SaslSettings } from './sasl/authentication.ts'
export { gssapiMechanism } from './sasl/gssapi.ts'
export type { SaslMechanism, SaslMechanisms } from './sasl/mechanism.ts'
export { oauthBearerMechanism, type TokenKeys } from './sasl/oauthbearer.ts'
export { plainMechanism } from './sasl/plain.ts'
export { readPlainUsers } from './sasl/plain-users.ts'
export {
  createScramCredential,
  deriveScramKeys,
  type FindScramUser,
  SCRAM_ITERATIONS,
  SCRAM_MECHANISMS,
  type ScramName,
  saltPassword,
  scramMechanism,
  scramNameById,
} from './sasl/scram.ts'
export { toTrustStore } from './trust-store.ts'
