import { clampedInt64, int32, message } from '../../schema-dsl.ts'

/** A broker was unfenced. */
export const unfenceBrokerRecord = message({
  name: 'UnfenceBrokerRecord',
  doc: 'A broker was unfenced.',
  versions: '0',
  flexible: '0+',
  recordType: 8,
  fields: {
    id: int32('0+', 'The broker id.'),
    epoch: clampedInt64('0+', 'The broker epoch.'),
  },
})
