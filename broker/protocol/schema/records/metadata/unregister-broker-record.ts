import { clampedInt64, int32, message } from '../../schema-dsl.ts'

/** The registration of a broker was removed. */
export const unregisterBrokerRecord = message({
  name: 'UnregisterBrokerRecord',
  doc: 'The registration of a broker was removed.',
  versions: '0',
  flexible: '0+',
  recordType: 1,
  fields: {
    brokerId: int32('0+', 'The broker id.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.'),
  },
})
