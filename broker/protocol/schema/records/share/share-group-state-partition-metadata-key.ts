import { message, string } from '../../schema-dsl.ts'

/** Key of the record that lists which share partitions have a stored state. */
export const shareGroupStatePartitionMetadataKey = message({
  name: 'ShareGroupStatePartitionMetadataKey',
  doc: 'Key of the record that lists which share partitions have a stored state.',
  versions: '15',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
  },
})
