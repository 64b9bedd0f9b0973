import { api, array, bool, float64, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const alterClientQuotas = api({
  key: 49,
  name: 'AlterClientQuotas',
  doc: 'Sets and removes client quotas.',
  versions: '0-1',
  flexible: '1+',
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'INVALID_REQUEST', 'NOT_CONTROLLER'],
  request: {
    entries: array(
      struct({
        entity: array(
          struct({
            entityType: string('0+', 'Entity type: user, client-id or ip.'),
            entityName: string('0+', 'The entity name, or null for the default entity.', { nullable: '0+' }),
          }),
          '0+',
          'The entity to which the quota applies.',
        ),
        ops: array(
          struct({
            key: string('0+', 'The quota name, for example producer_byte_rate.'),
            value: float64('0+', 'The new quota value. Its unit depends on the quota.'),
            remove: bool('0+', 'Whether to remove the quota. If true, the value is ignored.'),
          }),
          '0+',
          'The quota changes.',
        ),
      }),
      '0+',
      'The quota changes of each entity.',
      { name: 'Entry' },
    ),
    validateOnly: bool('0+', 'Whether to validate the request without making changes.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    entries: array(
      struct({
        errorCode: errorCode('0+', 'the entity'),
        errorMessage: errorMessage('0+'),
        entity: array(
          struct({
            entityType: string('0+', 'Entity type.'),
            entityName: string('0+', 'The entity name, or null for the default entity.', { nullable: '0+' }),
          }),
          '0+',
          'The entity to which the quota applies.',
        ),
      }),
      '0+',
      'The result for each entity.',
      { name: 'Entry' },
    ),
  },
})
