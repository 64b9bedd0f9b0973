import { message, string } from '../../schema-dsl.ts'

/** Key of the record that stores the metadata of a share group. */
export const shareGroupMetadataKey = message({
  name: 'ShareGroupMetadataKey',
  doc: 'Key of the record that stores the metadata of a share group.',
  versions: '11',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
  },
})
