import { array, bool, float64, message, string, struct } from '../../schema-dsl.ts'

/** A client quota was set or removed. */
export const clientQuotaRecord = message({
  name: 'ClientQuotaRecord',
  doc: 'A client quota was set or removed.',
  versions: '0',
  flexible: '0+',
  recordType: 14,
  fields: {
    entity: array(
      struct({
        entityType: string('0+', 'Entity type: user, client-id or ip.'),
        entityName: string('0+', 'The entity name, or null for the default entity.', { nullable: '0+' }),
      }),
      '0+',
      'The entity to which the quota applies.',
    ),
    key: string('0+', 'The quota name, for example producer_byte_rate.'),
    value: float64('0+', 'The quota value. Its unit depends on the quota.'),
    remove: bool('0+', 'Whether the quota was removed.'),
  },
})
