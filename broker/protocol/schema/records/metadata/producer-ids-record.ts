import { clampedInt64, int32, message } from '../../schema-dsl.ts'

/** A block of producer ids was allocated. */
export const producerIdsRecord = message({
  name: 'ProducerIdsRecord',
  doc: 'A block of producer ids was allocated.',
  versions: '0',
  flexible: '0+',
  recordType: 15,
  fields: {
    brokerId: int32('0+', 'Id of the broker that received the block.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.'),
    nextProducerId: clampedInt64('0+', 'First producer id after the block.'),
  },
})
