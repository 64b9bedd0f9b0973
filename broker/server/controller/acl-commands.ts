/**
 * Creates and deletes ACLs. The response has a separate result for each ACL and each filter in the request. Source:
 * AclControlManager.
 */
import type { KafkaRelease } from '../../model/index.ts'
import type { CreateAclsRequest, CreateAclsResponseResult } from '../../protocol/generated/create-acls.ts'
import type {
  DeleteAclsRequest,
  DeleteAclsResponseFilterResult,
} from '../../protocol/generated/delete-acls.ts'
import { errorCode, KafkaError, type MetadataRecord, type Uuid } from '../../protocol/index.ts'
import { type Acl, findAclProblem, isValidFilter, matchesFilter } from '../../security/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { findLevelProblem } from '../metadata/features.ts'
import { checkRecordCount, type Decision, MAX_RECORDS_PER_REQUEST } from './decision.ts'

const SUCCESS = { errorCode: 0, errorMessage: null }

/** Creates ACLs. An ACL that already exists is not created again. */
export function createAcls(
  image: ClusterImage,
  { creations }: Pick<CreateAclsRequest, 'creations'>,
  { newId, release }: { readonly newId: () => Uuid; readonly release: KafkaRelease },
): Decision<readonly CreateAclsResponseResult[]> {
  const records: MetadataRecord[] = []
  const existingAclKeys = new Set(Array.from(image.security.acls.values(), aclKey))
  const response = creations.map(({ resourcePatternType: patternType, ...creation }) => {
    const acl: Acl = { ...creation, patternType }
    const problem = findAclProblem(acl)
    if (problem !== null) return { errorCode: errorCode('INVALID_REQUEST'), errorMessage: problem }
    const levelProblem = acl.host.includes('/') ? findLevelProblem(image, release, 'A host range') : null
    if (levelProblem !== null)
      return { errorCode: errorCode('UNSUPPORTED_VERSION'), errorMessage: levelProblem }
    const key = aclKey(acl)
    if (!existingAclKeys.has(key)) records.push({ type: 'AccessControlEntryRecord', id: newId(), ...acl })
    existingAclKeys.add(key)
    return SUCCESS
  })
  checkRecordCount(records.length)
  return { records, response }
}

/** Deletes the ACLs that match any of the filters. */
export function deleteAcls(
  image: ClusterImage,
  { filters }: Pick<DeleteAclsRequest, 'filters'>,
): Decision<readonly DeleteAclsResponseFilterResult[]> {
  const deletedAclIds = new Set<Uuid>()
  const response = filters.map((filter) => {
    if (!isValidFilter(filter)) {
      const errorMessage =
        'The filter has an unknown resource type, pattern type, operation or permission type'
      return { errorCode: errorCode('INVALID_REQUEST'), errorMessage, matchingAcls: [] }
    }
    const matchingAcls = [...image.security.acls.values()].filter((acl) => matchesFilter(filter, acl))
    for (const { id } of matchingAcls) deletedAclIds.add(id)
    return { ...SUCCESS, matchingAcls: matchingAcls.map(({ id: _id, ...acl }) => ({ ...SUCCESS, ...acl })) }
  })
  if (deletedAclIds.size > MAX_RECORDS_PER_REQUEST)
    throw new KafkaError('INVALID_REQUEST', `One request can delete at most ${MAX_RECORDS_PER_REQUEST} ACLs`)
  return {
    records: Array.from(deletedAclIds, (id) => ({ type: 'RemoveAccessControlEntryRecord', id })),
    response,
  }
}

/** Returns a string that identifies an ACL by its content. */
function aclKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permissionType])
}
