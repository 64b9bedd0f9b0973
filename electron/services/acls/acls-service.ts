/** The `acls` service: lists the ACLs of a cluster, and checks permissions. */

import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { type Acl, type AclListing, aclKey, type ListedAcls } from '#contract/kafka/acls'
import {
  type ClusterAccess,
  fromKafkaAcl,
  readAuthorizerSettings,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import { computeAccessMatrix } from './access-matrix.ts'
import { decideAccess } from './decide-access.ts'

export function createAclsService(access: ClusterAccess): AppServices['acls'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing the ACLs', () => listAcls(access.client(connectionId), signal)),
    checkAccess: async ({ connectionId, question }, { signal }) =>
      decideAccess(await requireAcls(access.client(connectionId), signal), question),
    matrix: async ({ connectionId, question }, { signal }) =>
      computeAccessMatrix(await requireAcls(access.client(connectionId), signal), question),
  }
}

/** @throws AppError with code `unsupported` if the ACLs cannot be listed. */
async function requireAcls(client: KafkaClient, signal: AbortSignal): Promise<ListedAcls> {
  const listing = await withAppErrors('Reading the ACLs', () => listAcls(client, signal))
  if (listing.state === 'listed') return listing
  throw new AppError(
    'unsupported',
    listing.state === 'denied'
      ? 'The user of this connection is not authorized to list ACLs. The user needs the Describe permission on the cluster.'
      : 'This cluster has no authorizer, so all operations are allowed for every client.',
  )
}

async function listAcls(client: KafkaClient, signal: AbortSignal): Promise<AclListing> {
  try {
    const [kafkaAcls, settings] = await Promise.all([
      client.admin.describeAcls({ signal }),
      readAuthorizerSettings(client, signal),
    ])
    const acls = kafkaAcls.flatMap((acl) => fromKafkaAcl(acl) ?? [])
    const unknownCount = kafkaAcls.length - acls.length
    const reason = `ACLs of a type unknown to Loupe are omitted: ${unknownCount}.`
    return {
      state: 'listed',
      acls: sortAcls(acls),
      caveats: unknownCount === 0 ? [] : [incomplete('unreadable', reason, { subject: 'acls' })],
      ...settings,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    if (error.errorName === 'SECURITY_DISABLED') return { state: 'no-authorizer' }
    if (error.errorName === 'CLUSTER_AUTHORIZATION_FAILED') return { state: 'denied' }
    throw error
  }
}

function sortAcls(acls: readonly Acl[]): Acl[] {
  return acls
    .map((acl) => ({ acl, key: aclKey(acl) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ acl }) => acl)
}
