import { array, bytes, clampedInt64, int32, message, string, struct } from '../schema-dsl.ts'

/** A classic group with its members. */
export const groupMetadataValue = message({
  name: 'GroupMetadataValue',
  doc: 'A classic group with its members.',
  versions: '0-4',
  flexible: '4+',
  notes: {
    1: 'Adds the rebalance timeout.',
    2: 'Adds the time of the last state change.',
    3: 'Adds static members.',
  },
  fields: {
    protocolType: string('0+', 'The protocol type, for example consumer or connect.'),
    generation: int32('0+', 'The generation.'),
    protocol: string('0+', 'The protocol that the coordinator selected.', { nullable: '0+' }),
    leader: string('0+', 'Member id of the group leader.', { nullable: '0+' }),
    currentStateTimestamp: clampedInt64(
      '2+',
      'Time of the last state change, in ms since 1970, or -1 if it is unknown.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    members: array(
      struct({
        memberId: string('0+', 'The member id.'),
        groupInstanceId: string('3+', 'The static member id (group.instance.id), or null.', {
          nullable: '3+',
          default: null,
          ignorable: true,
        }),
        clientId: string('0+', 'Client id of the member.'),
        clientHost: string('0+', 'Network address of the member.'),
        rebalanceTimeout: int32('1+', 'Maximum time for members to rejoin during a rebalance, in ms.', {
          ignorable: true,
        }),
        sessionTimeout: int32(
          '0+',
          'Session timeout, in ms. The coordinator removes a member that sends no heartbeat within this time.',
        ),
        subscription: bytes('0+', 'Metadata of the member, such as its subscription.'),
        assignment: bytes('0+', 'Assignment of the member.'),
      }),
      '0+',
      'The members.',
    ),
  },
})
