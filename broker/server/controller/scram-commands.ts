/** Sets and removes SCRAM credentials. The response has one result for each user. Source: ScramControlManager. */

import type {
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponseResult,
} from '../../protocol/generated/alter-user-scram-credentials.ts'
import { errorCode, KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { deriveScramKeys, SCRAM_ITERATIONS, scramNameById } from '../../security/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { Decision } from './decision.ts'

type CredentialChanges = Pick<AlterUserScramCredentialsRequest, 'deletions' | 'upsertions'>

/** Applies AlterUserScramCredentials. A request can change at most one credential per user. */
export function alterScramCredentials(
  image: ClusterImage,
  { deletions, upsertions }: CredentialChanges,
): Decision<readonly AlterUserScramCredentialsResponseResult[]> {
  const changes = [
    ...deletions.map((deletion) => ({
      user: deletion.name,
      buildRecord: () => buildDeletionRecord(image, deletion),
    })),
    ...upsertions.map((upsertion) => ({
      user: upsertion.name,
      buildRecord: () => buildUpsertionRecord(upsertion),
    })),
  ]
  const records: MetadataRecord[] = []
  const emptyUsers = new Set(
    upsertions.flatMap(({ name, saltedPassword }) => (saltedPassword.length === 0 ? name : [])),
  )
  const changesByUser = Map.groupBy(changes, ({ user }) => user)
  const response = [...changesByUser].map(([user, userChanges]) => {
    try {
      // As in Kafka, a mistake in the first change is reported before the repetition.
      const userRecords = userChanges.slice(0, 1).map(({ buildRecord }) => buildRecord())
      if (userChanges.length > 1) {
        throw new KafkaError(
          'DUPLICATE_RESOURCE',
          'A user credential cannot be altered twice in the same request',
        )
      }
      // Kafka fails at an empty password only when it derives the keys, which is after the repetition.
      if (emptyUsers.has(user))
        throw new KafkaError('UNACCEPTABLE_CREDENTIAL', 'The salted password is empty')
      records.push(...userRecords)
      return { user, errorCode: 0, errorMessage: null }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return { user, errorCode: errorCode(error.errorName), errorMessage: error.message }
    }
  })
  return { records, response }
}

/** @throws KafkaError. */
function buildDeletionRecord(
  image: ClusterImage,
  { name, mechanism }: CredentialChanges['deletions'][number],
): MetadataRecord {
  validateUserAndGetMechanismName(name, mechanism)
  if (image.security.credential({ name, mechanism }) === undefined) {
    throw new KafkaError('RESOURCE_NOT_FOUND', 'Attempt to delete a user credential that does not exist')
  }
  return { type: 'RemoveUserScramCredentialRecord', name, mechanism }
}

/** @throws KafkaError. */
function buildUpsertionRecord(upsertion: CredentialChanges['upsertions'][number]): MetadataRecord {
  const { name, mechanism, iterations, salt, saltedPassword } = upsertion
  const mechanismName = validateUserAndGetMechanismName(name, mechanism)
  if (iterations < SCRAM_ITERATIONS.min) throw new KafkaError('UNACCEPTABLE_CREDENTIAL', 'Too few iterations')
  if (iterations > SCRAM_ITERATIONS.max)
    throw new KafkaError('UNACCEPTABLE_CREDENTIAL', 'Too many iterations')
  return {
    type: 'UserScramCredentialRecord',
    name,
    mechanism,
    salt,
    iterations,
    ...deriveScramKeys(mechanismName, saltedPassword),
  }
}

/** @throws KafkaError. */
function validateUserAndGetMechanismName(name: string, mechanism: number) {
  if (name === '') throw new KafkaError('UNACCEPTABLE_CREDENTIAL', 'Username must not be empty')
  const mechanismName = scramNameById(mechanism)
  if (mechanismName === null) throw new KafkaError('UNSUPPORTED_SASL_MECHANISM', 'Unknown SCRAM mechanism')
  return mechanismName
}
