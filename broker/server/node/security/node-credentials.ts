/** The credentials that a node uses for its own connections, and the credentials of the configured users. */
import type { Runtime } from '../../../base/runtime/index.ts'
import { type ClientAccess, createSecuredNetwork } from '../../../client/index.ts'
import type { UserScramCredentialRecord } from '../../../protocol/generated/user-scram-credential-record.ts'
import { createScramCredential, SCRAM_MECHANISMS, type ScramName } from '../../../security/index.ts'
import { type ScramUser, usesSasl, usesTls } from '../../cluster/node-security.ts'
import { securitySettingsFrom } from '../../config/security-settings.ts'
import type { NodeOptions } from '../node-options.ts'
import { readTrustedCertificates } from './security-files.ts'

type Destination = 'interBroker' | 'controller'

/**
 * Returns the credentials with which the internal user connects to the inter-broker or controller listener, or null for
 * a cluster without security.
 */
export function nodeAccessFor(
  destination: Destination,
  { security, configs }: Pick<NodeOptions, 'security' | 'configs'>,
): ClientAccess | null {
  if (security === null) return null
  const settings = securitySettingsFrom({ static: configs, dynamicDefault: new Map(), dynamic: new Map() })
  const { protocol } = security[destination]
  const { username, password, tls } = security.internal
  return {
    sasl: usesSasl(protocol) ? { mechanism: 'PLAIN', username, password } : null,
    tls: usesTls(protocol)
      ? { trustedCertificates: readTrustedCertificates(settings), ...(tls && { pem: tls.pem }) }
      : null,
  }
}

/** Returns a runtime whose outgoing connections authenticate as the internal user. */
export function withCredentials(runtime: Runtime, destination: Destination, options: NodeOptions): Runtime {
  const access = nodeAccessFor(destination, options)
  return access === null ? runtime : { ...runtime, network: createSecuredNetwork(runtime, access) }
}

/**
 * Creates SCRAM credentials for the configured users. The salt is deterministic, so that the controller can distinguish
 * these credentials from credentials that a client has set with AlterUserScramCredentials.
 */
export async function createInitialCredentials({ security, clusterId }: NodeOptions) {
  const mechanisms = Object.keys(SCRAM_MECHANISMS) as ScramName[] // The cast is safe, because the keys of `SCRAM_MECHANISMS` are the mechanism names.
  const users = Object.entries(security?.users ?? {}).flatMap(([name, password]) =>
    mechanisms.map((mechanism) => ({ name, mechanism, password })),
  )
  return {
    initialCredentials: await createRecords(users, clusterId),
    bootstrapCredentials: await createRecords(security?.scramUsers ?? [], clusterId),
  }
}

async function createRecords(
  users: readonly ScramUser[],
  clusterId: string,
): Promise<readonly UserScramCredentialRecord[]> {
  const records: UserScramCredentialRecord[] = []
  for (const { name, mechanism, password } of users) {
    const credential = await createScramCredential(mechanism, password, Buffer.from(clusterId + name))
    records.push({ name, mechanism: SCRAM_MECHANISMS[mechanism].id, ...credential })
  }
  return records
}
