import { int32, message, string, uuid } from '../../schema-dsl.ts'

/** Key of the record that stores the complete state of a share partition. */
export const shareSnapshotKey = message({
  name: 'ShareSnapshotKey',
  doc: 'Key of the record that stores the complete state of a share partition.',
  versions: '0',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
    topicId: uuid('0+', 'The topic id.'),
    partition: int32('0+', 'The partition index.'),
  },
})
