import { array, bytes, int32, message, string, struct } from '../schema-dsl.ts'

/** The subscription that a consumer sends to the group leader. */
export const consumerProtocolSubscription = message({
  name: 'ConsumerProtocolSubscription',
  doc: 'The subscription that a consumer sends to the group leader.',
  versions: '0-3',
  flexible: 'none',
  notes: {
    1: 'Adds the owned partitions (KIP-429).',
    2: 'Adds the generation (KIP-792).',
    3: 'Adds the rack (KIP-881).',
  },
  fields: {
    topics: array(string(), '0+', 'Names of the subscribed topics.'),
    userData: bytes('0+', 'Additional data for the assignor, or null.', { nullable: '0+', default: null }),
    ownedPartitions: array(
      struct({
        topic: string('1+', 'The topic name.'),
        partitions: array(int32(), '1+', 'The partitions.'),
      }),
      '1+',
      'The partitions that the consumer owns.',
      { ignorable: true },
    ),
    generationId: int32(
      '2+',
      'The generation in which the consumer owned these partitions, or -1 if there is none.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    rackId: string('3+', 'Rack of the member, or null.', { nullable: '3+', default: null, ignorable: true }),
  },
})
