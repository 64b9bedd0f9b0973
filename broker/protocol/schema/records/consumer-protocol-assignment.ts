import { array, bytes, int32, message, string, struct } from '../schema-dsl.ts'

/** The assignment that the group leader creates for a consumer. */
export const consumerProtocolAssignment = message({
  name: 'ConsumerProtocolAssignment',
  doc: 'The assignment that the group leader creates for a consumer.',
  versions: '0-3',
  flexible: 'none',
  fields: {
    assignedPartitions: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The assigned partitions.',
    ),
    userData: bytes('0+', 'Additional data for the assignor, or null.', { nullable: '0+', default: null }),
  },
})
