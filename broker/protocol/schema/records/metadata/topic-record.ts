import { message, string, uuid } from '../../schema-dsl.ts'

/** A topic was created. */
export const topicRecord = message({
  name: 'TopicRecord',
  doc: 'A topic was created.',
  versions: '0',
  flexible: '0+',
  recordType: 2,
  fields: {
    name: string('0+', 'The topic name.'),
    topicId: uuid('0+', 'The topic id.'),
  },
})
