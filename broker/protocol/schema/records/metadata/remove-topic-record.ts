import { message, uuid } from '../../schema-dsl.ts'

/** A topic was deleted. */
export const removeTopicRecord = message({
  name: 'RemoveTopicRecord',
  doc: 'A topic was deleted.',
  versions: '0',
  flexible: '0+',
  recordType: 9,
  fields: { topicId: uuid('0+', 'The topic id.') },
})
