import { array, clampedInt64, message, string } from '../schema-dsl.ts'

/** The topics that match a regex subscription of a consumer group (KIP-848). */
export const consumerGroupRegularExpressionValue = message({
  name: 'ConsumerGroupRegularExpressionValue',
  doc: 'The topics that match a regex subscription of a consumer group (KIP-848).',
  versions: '0',
  flexible: '0+',
  fields: {
    topics: array(string(), '0+', 'The topics.'),
    version: clampedInt64('0+', 'The metadata offset at which the regular expression was resolved.'),
    timestamp: clampedInt64('0+', 'Time at which the regular expression was resolved, in ms since 1970.'),
  },
})
