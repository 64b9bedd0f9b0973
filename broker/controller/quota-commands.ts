/** Sets and removes client quotas. Each entity has its own result. Source: ClientQuotaControlManager. */
import { isIpAddress } from '../base/ip-address.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { QUOTAS } from '../quota/quota-definitions.ts'
import type {
  AlterClientQuotasRequest,
  AlterClientQuotasRequestEntity,
  AlterClientQuotasResponseEntry,
} from '../wire/generated/alter-client-quotas.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { Decision } from './decision.ts'

const ENTITY_TYPES: ReadonlySet<string> = new Set(['user', 'client-id', 'ip'])

type Entry = AlterClientQuotasRequest['entries'][number]

/** Applies AlterClientQuotas. If one operation for an entity is invalid, none of that entity's quotas change. */
export function alterClientQuotas(
  image: ClusterImage,
  { entries, validateOnly }: AlterClientQuotasRequest,
): Decision<readonly AlterClientQuotasResponseEntry[]> {
  const records: MetadataRecord[] = []
  const response = entries.map((entry) => {
    const entity = [...entry.entity]
    try {
      checkEntity(entity)
      const changes = recordsOf(image, entry)
      if (!validateOnly) records.push(...changes)
      return { errorCode: 0, errorMessage: null, entity }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return { errorCode: errorCode(error.errorName), errorMessage: error.message, entity }
    }
  })
  return { records, response }
}

/** @throws KafkaError. */
function recordsOf(image: ClusterImage, { entity, ops }: Entry): MetadataRecord[] {
  const isForIp = entity.some(({ entityType }) => entityType === 'ip')
  const current = image.security.quotasOf(entity)?.values
  if (new Set(ops.map(({ key }) => key)).size < ops.length) throw invalid('A quota appears more than once')
  return ops.flatMap(({ key, value, remove }): MetadataRecord[] => {
    if (remove) {
      if (current?.has(key) !== true) return []
      return [{ type: 'ClientQuotaRecord', entity, key, value: 0, remove }]
    }
    checkValue(key, value, isForIp)
    return current?.get(key) === value ? [] : [{ type: 'ClientQuotaRecord', entity, key, value, remove }]
  })
}

/** @throws KafkaError. */
function checkEntity(entity: readonly AlterClientQuotasRequestEntity[]): void {
  const types = new Set(entity.map(({ entityType }) => entityType))
  if (types.size === 0) throw invalid('Invalid empty client quota entity')
  if (types.size < entity.length) throw invalid('An entity type appears more than once')
  if (types.has('ip') && types.size > 1) throw invalid('An ip cannot be combined with a user or client-id')
  for (const { entityType, entityName } of entity) {
    if (!ENTITY_TYPES.has(entityType)) throw invalid(`Unhandled client quota entity type: ${entityType}`)
    if (entityName === '') throw invalid(`Empty ${entityType} not supported`)
    if (entityType === 'ip' && entityName !== null && !isIpAddress(entityName)) {
      throw invalid(`${entityName} is not a valid IP address`)
    }
  }
}

/** @throws KafkaError. */
function checkValue(key: string, value: number, isForIp: boolean): void {
  const quota = QUOTAS.get(key)
  if (quota === undefined || quota.isForIp !== isForIp) throw invalid(`Invalid configuration key ${key}`)
  if (!(value > 0)) throw invalid(`Quota ${key} must be greater than 0`)
  if (quota.isWhole && !Number.isInteger(value)) throw invalid(`${key} cannot be a fractional value.`)
}

function invalid(message: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', message)
}
