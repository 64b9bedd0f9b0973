import { array, bytes, int32, message, string, struct } from '../schema-dsl.ts'

/** The metadata of a group member (KIP-848). */
export const consumerGroupMemberMetadataValue = message({
  name: 'ConsumerGroupMemberMetadataValue',
  doc: 'The metadata of a group member (KIP-848).',
  versions: '0',
  flexible: '0+',
  fields: {
    instanceId: string('0+', 'The static member id (group.instance.id), or null.', { nullable: '0+' }),
    rackId: string('0+', 'Rack of the member, or null.', { nullable: '0+' }),
    clientId: string('0+', 'Client id of the member.'),
    clientHost: string('0+', 'Network address of the member.'),
    subscribedTopicNames: array(string(), '0+', 'Names of the subscribed topics.'),
    subscribedTopicRegex: string('0+', 'Regular expression for the subscribed topics, or null.', {
      nullable: '0+',
    }),
    rebalanceTimeoutMs: int32('0+', 'Maximum time for the member to revoke partitions, in ms.', {
      default: -1,
    }),
    serverAssignor: string('0+', 'Name of the requested assignor, or null.', { nullable: '0+' }),
    classicMemberMetadata: struct(
      {
        sessionTimeoutMs: int32(
          '0+',
          'Session timeout, in ms. The coordinator removes a member that sends no heartbeat within this time.',
        ),
        supportedProtocols: array(
          struct({
            name: string('0+', 'The protocol name.'),
            metadata: bytes('0+', "The member's metadata for this protocol."),
          }),
          '0+',
          'The protocols that the member sent in the JoinGroup request.',
          { name: 'ClassicProtocol' },
        ),
      },
      '0+',
      'Data of a member that uses the classic protocol. Null for other members.',
      { nullable: '0+', tag: 0, name: 'ClassicMemberMetadata' },
    ),
  },
})
