/**
 * Sets and removes client quotas. The response has a separate result for each entity. Source:
 * ClientQuotaControlManager.
 */

import { findDuplicates, isIpAddress } from '../../base/index.ts'
import type {
  AlterClientQuotasRequest,
  AlterClientQuotasRequestEntity,
  AlterClientQuotasResponseEntry,
} from '../../protocol/generated/alter-client-quotas.ts'
import { errorCode, KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { entityKey } from '../metadata/security.ts'
import { QUOTAS } from '../quota/quota-definitions.ts'
import { checkRecordCount, type Decision } from './decision.ts'

const ENTITY_TYPES: ReadonlySet<string> = new Set(['user', 'client-id', 'ip'])

const ANSWER_ORDER = ['ip', 'client-id', 'user']

/** The largest fraction that Kafka tolerates in a whole number. */
const MAX_ROUNDING_ERROR = 1e-6

type QuotaAlteration = AlterClientQuotasRequest['entries'][number]

/**
 * Applies AlterClientQuotas. If one operation for an entity is invalid, none of that entity's quotas change.
 * Kafka refuses a repeated entity, but applies its first entry. Loupe does not, because a refused request changes nothing.
 */
export function alterClientQuotas(
  image: ClusterImage,
  { entries, validateOnly }: AlterClientQuotasRequest,
): Decision<readonly AlterClientQuotasResponseEntry[]> {
  const records: MetadataRecord[] = []
  // As in Kafka, the last name of a repeated entity type applies.
  const alterations = entries.map(({ entity, ops }) => ({
    entity: [...new Map(entity.map((part) => [part.entityType, part])).values()],
    ops,
  }))
  const duplicateKeys = findDuplicates(alterations.map(({ entity }) => entityKey(entity)))
  const alterationsByKey = new Map(alterations.map((entry) => [entityKey(entry.entity), entry]))
  const response = [...alterationsByKey].map(([key, entry]) => {
    // Kafka answers in the order of a HashMap, and the tests of some clients rely on it.
    const entity = entry.entity.toSorted(
      (a, b) => ANSWER_ORDER.indexOf(a.entityType) - ANSWER_ORDER.indexOf(b.entityType),
    )
    try {
      if (duplicateKeys.has(key))
        throw invalidRequestError('The entity appears more than once in the request')
      checkEntity(entity)
      const alterationRecords = recordsForAlteration(image, entry)
      if (!validateOnly) records.push(...alterationRecords)
      return { errorCode: 0, errorMessage: null, entity }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return { errorCode: errorCode(error.errorName), errorMessage: error.message, entity }
    }
  })
  checkRecordCount(records.length)
  return { records, response }
}

/** @throws KafkaError. */
function recordsForAlteration(image: ClusterImage, { entity, ops }: QuotaAlteration): MetadataRecord[] {
  const isForIp = entity.some(({ entityType }) => entityType === 'ip')
  const currentQuotas = image.security.quotasOf(entity)?.values
  if (new Set(ops.map(({ key }) => key)).size < ops.length)
    throw invalidRequestError('A quota appears more than once')
  return ops.flatMap(({ key, value, remove }): MetadataRecord[] => {
    if (remove) {
      if (currentQuotas?.has(key) !== true) return []
      return [{ type: 'ClientQuotaRecord', entity, key, value: 0, remove }]
    }
    checkQuotaValue(key, value, isForIp)
    return currentQuotas?.get(key) === value
      ? []
      : [{ type: 'ClientQuotaRecord', entity, key, value, remove }]
  })
}

/** @throws KafkaError. */
function checkEntity(entity: readonly AlterClientQuotasRequestEntity[]): void {
  const entityTypes = new Set(entity.map(({ entityType }) => entityType))
  if (entityTypes.size === 0) throw invalidRequestError('Invalid empty client quota entity')
  if (entityTypes.has('ip') && entityTypes.size > 1)
    throw invalidRequestError('The entity type ip cannot be combined with user or client-id')
  for (const { entityType, entityName } of entity) {
    if (!ENTITY_TYPES.has(entityType))
      throw invalidRequestError(`Unhandled client quota entity type: ${entityType}`)
    if (entityName === '') throw invalidRequestError(`Empty ${entityType} not supported`)
    if (entityType === 'ip' && entityName !== null && !isIpAddress(entityName)) {
      throw invalidRequestError(`${entityName} is not a valid IP address`)
    }
  }
}

/** @throws KafkaError. */
function checkQuotaValue(key: string, value: number, isForIp: boolean): void {
  const quota = QUOTAS.get(key)
  if (quota === undefined || quota.isForIp !== isForIp)
    throw invalidRequestError(`Invalid configuration key ${key}`)
  if (!(value > 0)) throw invalidRequestError(`Quota ${key} must be greater than 0`)
  if (value > quota.max) throw invalidRequestError(`Quota ${key} must be at most ${quota.max}`)
  if (quota.isInteger && value % 1 > MAX_ROUNDING_ERROR)
    throw invalidRequestError(`${key} cannot be a fractional value.`)
}

function invalidRequestError(message: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', message)
}
