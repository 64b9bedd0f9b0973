import { clampedInt64, int32, message } from '../../schema-dsl.ts'

/** A broker was fenced. */
export const fenceBrokerRecord = message({
  name: 'FenceBrokerRecord',
  doc: 'A broker was fenced.',
  versions: '0',
  flexible: '0+',
  recordType: 7,
  fields: {
    id: int32('0+', 'The broker id.'),
    epoch: clampedInt64('0+', 'The broker epoch.'),
  },
})
