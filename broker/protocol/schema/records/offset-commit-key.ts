import { int32, message, string } from '../schema-dsl.ts'

/** Key of a committed offset. */
export const offsetCommitKey = message({
  name: 'OffsetCommitKey',
  doc: 'Key of a committed offset.',
  versions: '0-1',
  flexible: 'none',
  fields: {
    group: string('0+', 'The group id.'),
    topic: string('0+', 'The topic name.'),
    partition: int32('0+', 'The partition index.'),
  },
})
