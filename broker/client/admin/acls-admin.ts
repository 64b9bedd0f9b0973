/** Describes, creates and deletes ACLs. */

import { createAcls as createAclsApi } from '../../protocol/generated/create-acls.ts'
import { deleteAcls as deleteAclsApi } from '../../protocol/generated/delete-acls.ts'
import { describeAcls as describeAclsApi } from '../../protocol/generated/describe-acls.ts'
import { KafkaError } from '../../protocol/index.ts'
import { type Acl, PATTERN } from '../../security/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'

/** Filter value that matches every resource type, operation and permission. */
const ANY = 1

/** Returns all ACLs of the cluster. Rejects with SECURITY_DISABLED if the cluster has no authorizer. */
export function describeAcls(core: ClientCore, scope: CallScope): Promise<Acl[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(
        describeAclsApi,
        () => ({
          resourceTypeFilter: ANY,
          resourceNameFilter: null,
          patternTypeFilter: PATTERN.ANY,
          principalFilter: null,
          hostFilter: null,
          operation: ANY,
          permissionType: ANY,
        }),
        { broker: 'any', scope },
      )
      throwIfError(response.errorCode, response.errorMessage, 'Describe')
      return response.resources.flatMap(({ resourceType, resourceName, patternType, acls }) =>
        acls.map(({ principal, host, operation, permissionType }) => ({
          resourceType,
          resourceName,
          patternType,
          principal,
          host,
          operation,
          permissionType,
        })),
      )
    },
  })
}

/**
 * Creates ACLs. Returns one result per ACL: an error, or null on success. Safe to retry, because creating an ACL that
 * already exists succeeds.
 */
export function createAcls(
  core: ClientCore,
  acls: readonly Acl[],
  scope: CallScope,
): Promise<(KafkaError | null)[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const { results } = await core.request(
        createAclsApi,
        () => ({
          creations: acls.map(({ patternType, ...acl }) => ({ ...acl, resourcePatternType: patternType })),
        }),
        { broker: 'any', scope },
      )
      return acls.map((_, index) => toItemError(results[index]))
    },
  })
}

/**
 * Deletes ACLs. Returns one result per ACL: an error, or null on success. Safe to retry, because deleting an ACL that
 * does not exist succeeds.
 */
export function deleteAcls(
  core: ClientCore,
  acls: readonly Acl[],
  scope: CallScope,
): Promise<(KafkaError | null)[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const { filterResults } = await core.request(
        deleteAclsApi,
        () => ({
          filters: acls.map((acl) => ({
            resourceTypeFilter: acl.resourceType,
            resourceNameFilter: acl.resourceName,
            patternTypeFilter: acl.patternType,
            principalFilter: acl.principal,
            hostFilter: acl.host,
            operation: acl.operation,
            permissionType: acl.permissionType,
          })),
        }),
        { broker: 'any', scope },
      )
      return acls.map((_, index) => {
        const result = filterResults[index]
        return toItemError(result?.matchingAcls.find(({ errorCode }) => errorCode !== 0) ?? result)
      })
    },
  })
}

function toItemError(
  result: { readonly errorCode: number; readonly errorMessage: string | null } | undefined,
): KafkaError | null {
  return result === undefined
    ? new KafkaError('UNKNOWN_SERVER_ERROR', "The broker's response has no result for this item")
    : errorFromCode(result.errorCode, result.errorMessage, 'Alter')
}
