import { api, array, bool, float64, int8, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeClientQuotas = api({
  key: 48,
  name: 'DescribeClientQuotas',
  doc: 'Returns the quotas that match a filter.',
  versions: '0-1',
  flexible: '1+',
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'INVALID_REQUEST', 'UNSUPPORTED_VERSION'],
  request: {
    components: array(
      struct({
        entityType: string('0+', 'Entity type: user, client-id or ip.'),
        matchType: int8('0+', 'Match type: 0 exact name, 1 default entity, 2 any name.'),
        match: string('0+', 'The entity name if the match type is 0, otherwise null.', { nullable: '0+' }),
      }),
      '0+',
      'The filter: one condition per entity type.',
    ),
    strict: bool('0+', 'Whether to return only entities that have exactly the entity types of the filter.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    entries: array(
      struct({
        entity: array(
          struct({
            entityType: string('0+', 'Entity type.'),
            entityName: string('0+', 'The entity name, or null for the default entity.', { nullable: '0+' }),
          }),
          '0+',
          'The entity to which the quota applies.',
        ),
        values: array(
          struct({
            key: string('0+', 'The quota name, for example producer_byte_rate.'),
            value: float64('0+', 'The quota value. Its unit depends on the quota.'),
          }),
          '0+',
          'The quotas.',
        ),
      }),
      '0+',
      'The quotas of each entity, or null if an error occurred.',
      { nullable: '0+', name: 'Entry' },
    ),
  },
})
