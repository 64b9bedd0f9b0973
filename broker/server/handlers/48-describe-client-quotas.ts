import {
  type DescribeClientQuotasRequest,
  describeClientQuotas,
} from '../../protocol/generated/describe-client-quotas.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ClientQuotas } from '../metadata/security.ts'
import { brokerHandler } from './services.ts'

const MATCH_EXACT = 0
const MATCH_DEFAULT = 1
const MATCH_SPECIFIED = 2
/** The protocol defines no order, but tests of clients expect Kafka's: these keys, and `client-id` before `user`. */
const KEY_ORDER = ['consumer_byte_rate', 'request_percentage', 'producer_byte_rate']

/**
 * DescribeClientQuotas (key 48), v0-v1: returns the quotas of the entities that match all components of the filter.
 */
export const describeClientQuotasHandler = brokerHandler({
  api: describeClientQuotas,
  versions: { min: 0, max: 1 },
  handle(request, { services, session }) {
    session.requireCluster('DESCRIBE_CONFIGS')
    checkFilter(request)
    const entries = [...services.image.security.quotas]
      .filter(({ entity }) => matchesFilter(request, entity))
      .map(({ entity, values }) => ({
        entity: entity.toSorted((a, b) => a.entityType.localeCompare(b.entityType)),
        values: Array.from(values, ([key, value]) => ({ key, value })).sort(
          (a, b) => KEY_ORDER.indexOf(a.key) - KEY_ORDER.indexOf(b.key),
        ),
      }))
    return { errorCode: 0, errorMessage: null, entries }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, entries: null }),
})

/**
 * Returns true if the entity matches the filter. With `strict`, the entity must not have entity types that the filter
 * omits.
 */
function matchesFilter(
  { components, strict }: DescribeClientQuotasRequest,
  entity: ClientQuotas['entity'],
): boolean {
  if (strict && entity.length !== components.length) return false
  return components.every(({ entityType, matchType, match }) => {
    const entityComponent = entity.find((component) => component.entityType === entityType)
    if (entityComponent === undefined) return false
    if (matchType === MATCH_SPECIFIED) return true // as in Kafka, also for the default entity
    return entityComponent.entityName === (matchType === MATCH_DEFAULT ? null : match)
  })
}

/**
 * @throws KafkaError UNSUPPORTED_VERSION for an unknown entity type, or INVALID_REQUEST if the filter is invalid in any
 * other way.
 */
function checkFilter({ components }: DescribeClientQuotasRequest): void {
  const seenEntityTypes = new Set<string>()
  for (const { entityType, matchType, match } of components) {
    if (entityType === '') throw new KafkaError('INVALID_REQUEST', 'Invalid empty entity type')
    if (seenEntityTypes.has(entityType)) {
      throw new KafkaError(
        'INVALID_REQUEST',
        `Entity type ${entityType} appears more than once in the filter`,
      )
    }
    if (!['user', 'client-id', 'ip'].includes(entityType)) {
      throw new KafkaError('UNSUPPORTED_VERSION', `Unsupported entity type ${entityType}`)
    }
    if (![MATCH_EXACT, MATCH_DEFAULT, MATCH_SPECIFIED].includes(matchType)) {
      throw new KafkaError('INVALID_REQUEST', `Unknown match type ${matchType}`)
    }
    if ((matchType === MATCH_EXACT) !== (match !== null)) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'An exact match requires a name; other match types cannot have one',
      )
    }
    seenEntityTypes.add(entityType)
  }
  if (seenEntityTypes.has('ip') && seenEntityTypes.size > 1) {
    throw new KafkaError(
      'INVALID_REQUEST',
      'A filter with the entity type "ip" cannot contain other entity types',
    )
  }
}
