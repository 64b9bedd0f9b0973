/**
 * Creates error responses for requests that change ACLs, SCRAM credentials and quotas. Every entry in the request
 * receives the same error.
 */
import type {
  AlterClientQuotasRequest,
  AlterClientQuotasResponseInput,
} from '../../protocol/generated/alter-client-quotas.ts'
import type {
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponseInput,
} from '../../protocol/generated/alter-user-scram-credentials.ts'
import type { CreateAclsRequest, CreateAclsResponseInput } from '../../protocol/generated/create-acls.ts'
import type { DeleteAclsRequest, DeleteAclsResponseInput } from '../../protocol/generated/delete-acls.ts'
import type { KafkaError } from '../../protocol/index.ts'
import { errorFields } from './failures.ts'

/** Creates the error response of CreateAcls. */
export function failCreateAcls(error: KafkaError, { creations }: CreateAclsRequest): CreateAclsResponseInput {
  return { results: creations.map(() => errorFields(error)) }
}

/** Creates the error response of DeleteAcls. */
export function failDeleteAcls(error: KafkaError, { filters }: DeleteAclsRequest): DeleteAclsResponseInput {
  return { filterResults: filters.map(() => ({ ...errorFields(error), matchingAcls: [] })) }
}

/** Creates the error response of AlterClientQuotas. */
export function failAlterClientQuotas(
  error: KafkaError,
  { entries }: AlterClientQuotasRequest,
): AlterClientQuotasResponseInput {
  return { entries: entries.map(({ entity }) => ({ ...errorFields(error), entity })) }
}

/** Creates the error response of AlterUserScramCredentials. */
export function failAlterScramCredentials(
  error: KafkaError,
  { deletions, upsertions }: AlterUserScramCredentialsRequest,
): AlterUserScramCredentialsResponseInput {
  const users = new Set([...deletions, ...upsertions].map(({ name }) => name))
  return { results: Array.from(users, (user) => ({ user, ...errorFields(error) })) }
}
