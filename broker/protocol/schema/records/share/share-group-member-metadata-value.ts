import { array, message, string } from '../../schema-dsl.ts'

/** A member of a share group. */
export const shareGroupMemberMetadataValue = message({
  name: 'ShareGroupMemberMetadataValue',
  doc: 'A member of a share group.',
  versions: '0',
  flexible: '0+',
  fields: {
    rackId: string('0+', 'Rack of the member, or null.', { nullable: '0+' }),
    clientId: string('0+', 'The client id.'),
    clientHost: string('0+', 'Network address of the member.'),
    subscribedTopicNames: array(string(), '0+', 'Names of the subscribed topics.'),
  },
})
