import { int8, message, string } from '../../schema-dsl.ts'

/** A config has changed. */
export const configRecord = message({
  name: 'ConfigRecord',
  doc: 'A config has changed.',
  versions: '0',
  flexible: '0+',
  recordType: 4,
  fields: {
    resourceType: int8('0+', 'Resource type: 2 topic, 4 broker, 16 client metrics, 32 group.'),
    resourceName: string('0+', 'The resource name.'),
    name: string('0+', 'The config name.'),
    value: string('0+', 'The config value, or null if the config was removed.', { nullable: '0+' }),
  },
})
