import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the topics matching a regex subscription (KIP-848). */
export const consumerGroupRegularExpressionKey = message({
  name: 'ConsumerGroupRegularExpressionKey',
  doc: 'Key of the record that stores the topics matching a regex subscription (KIP-848).',
  versions: '16',
  flexible: 'none',
  fields: {
    groupId: string('16', 'The group id.'),
    regularExpression: string('16', 'The regular expression.'),
  },
})
