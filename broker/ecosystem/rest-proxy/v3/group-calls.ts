/** Consumer groups, their members and their lag in v3. */

import {
  type GroupDescription,
  type GroupMemberDescription,
  type TopicPartition,
  throwFirstError,
} from '../../../client/index.ts'
import { type ApiCall, type CallContext, jsonCall } from '../api-call.ts'
import { readOffsets } from '../read-cluster.ts'
import { CLUSTER, findCluster, orNotFound, type Resource } from './resource.ts'

const GROUP = `${CLUSTER}/consumer-groups/{group}` as const
const MEMBER = `${GROUP}/consumers/{consumer}` as const
const PLACE = '{topic}/partitions/{partition}'

interface Group {
  readonly cluster: Resource
  readonly resource: Resource
  readonly description: GroupDescription
}

/** The calls. */
export const GROUP_CALLS: readonly ApiCall[] = [
  jsonCall(`GET ${CLUSTER}/consumer-groups`, { summary: 'List the consumer groups' }, async (context) => {
    const cluster = await findCluster(context)
    const { admin } = context.caller.client
    const { groups, failedBrokers } = await admin.listGroups()
    throwFirstError(failedBrokers)
    const ids = groups
      .filter(({ protocolType }) => protocolType === 'consumer' || protocolType === '')
      .map(({ groupId }) => groupId)
    const described = (await admin.describeGroups(ids.toSorted())).filter(exists)
    return cluster.list(
      'KafkaConsumerGroup',
      'consumer-groups',
      throwFirstError(described).map((description) => describeGroup(toGroup(cluster, description))),
    )
  }),
  jsonCall(`GET ${GROUP}`, { summary: 'Describe a group' }, async (context) =>
    describeGroup(await findGroup(context)),
  ),
  jsonCall(`GET ${GROUP}/consumers`, { summary: 'List the members of a group' }, async (context) => {
    const group = await findGroup(context)
    return group.resource.list(
      'KafkaConsumer',
      'consumers',
      group.description.members.map((member) => describeMember(group, member)),
    )
  }),
  jsonCall(`GET ${MEMBER}`, { summary: 'Describe a member' }, async (context) =>
    describeMember(...(await findMember(context))),
  ),
  jsonCall(`GET ${MEMBER}/assignments`, { summary: 'List the partitions of a member' }, async (context) => {
    const [group, member] = await findMember(context)
    return group.resource.child('consumers', member.memberId).list(
      'KafkaConsumerAssignment',
      'assignments',
      placesOf(member).map((place) => describeAssignment(group, member, place)),
    )
  }),
  jsonCall(
    `GET ${MEMBER}/assignments/${PLACE}`,
    { summary: 'Describe one partition of a member' },
    async (context) => {
      const [group, member] = await findMember(context)
      return describeAssignment(group, member, findPlace(context, placesOf(member)))
    },
  ),
  jsonCall(`GET ${GROUP}/lags`, { summary: 'List the lag of each partition' }, async (context) => {
    const group = await findGroup(context)
    return group.resource.list(
      'KafkaConsumerLag',
      'lags',
      (await readLags(context, group)).map((lag) => describeLag(group, lag)),
    )
  }),
  jsonCall(`GET ${GROUP}/lags/${PLACE}`, { summary: 'Get the lag of one partition' }, async (context) => {
    const group = await findGroup(context)
    return describeLag(group, findPlace(context, await readLags(context, group)))
  }),
  jsonCall(`GET ${GROUP}/lag-summary`, { summary: 'Get the total and the highest lag' }, async (context) => {
    const group = await findGroup(context)
    const lags = await readLags(context, group)
    const { topic, partition, lag, member } = orNotFound(
      lags.toSorted((first, second) => second.lag - first.lag)[0],
      'committed offset in this group',
    )
    const fields = {
      consumer_group_id: group.description.groupId,
      max_lag_consumer_id: member?.memberId ?? '',
      max_lag_instance_id: member?.instanceId ?? null,
      max_lag_client_id: member?.clientId ?? '',
      max_lag_topic_name: topic,
      max_lag_partition_id: partition,
      max_lag: lag,
      total_lag: lags.reduce((total, item) => total + item.lag, 0),
      max_lag_consumer: member ? group.resource.child('consumers', member.memberId).link() : null,
      max_lag_partition: group.cluster.child('topics', topic).child('partitions', partition).link(),
    }
    return group.resource.describe('KafkaConsumerGroupLagSummary', fields, 'lag-summary')
  }),
]

function exists({ state, error }: GroupDescription): boolean {
  return state !== 'Dead' && error?.errorName !== 'GROUP_ID_NOT_FOUND'
}

function toGroup(cluster: Resource, description: GroupDescription): Group {
  return { cluster, description, resource: cluster.child('consumer-groups', description.groupId) }
}

async function findGroup(context: CallContext): Promise<Group> {
  const cluster = await findCluster(context)
  const id = context.request.param('group')
  const [description] = throwFirstError(
    (await context.caller.client.admin.describeGroups([id])).filter(exists),
  )
  return toGroup(cluster, orNotFound(description, `group ${id}`))
}

async function findMember(context: CallContext): Promise<[Group, GroupMemberDescription]> {
  const group = await findGroup(context)
  const id = context.request.param('consumer')
  return [
    group,
    orNotFound(
      group.description.members.find(({ memberId }) => memberId === id),
      `consumer ${id} in this group`,
    ),
  ]
}

function findPlace<Place extends TopicPartition>({ request }: CallContext, places: readonly Place[]): Place {
  const [name, number] = [request.param('topic'), request.param('partition')]
  return orNotFound(
    places.find(({ topic, partition }) => topic === name && String(partition) === number),
    `partition ${name}-${number} here`,
  )
}

function placesOf({ assignment }: GroupMemberDescription): TopicPartition[] {
  return assignment.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })))
}

function pathOf({ topic, partition }: TopicPartition): string {
  return `${topic}/partitions/${partition}`
}

async function readLags(context: CallContext, { description }: Group) {
  const [offsets] = throwFirstError(await context.caller.client.admin.listGroupOffsets([description.groupId]))
  const committed = throwFirstError(offsets?.partitions ?? []).filter(({ offset }) => offset >= 0)
  const endOffsets = await readOffsets(context, committed, 'end')
  const members = new Map(
    description.members.flatMap((member) => placesOf(member).map((place) => [pathOf(place), member])),
  )
  return committed.map(({ topic, partition, offset }, index) => {
    const endOffset = endOffsets[index] ?? 0
    return {
      topic,
      partition,
      offset: Number(offset),
      endOffset,
      lag: Math.max(0, endOffset - Number(offset)),
      member: members.get(pathOf({ topic, partition })),
    }
  })
}

function describeGroup({ cluster, resource, description }: Group): object {
  return resource.describe('KafkaConsumerGroup', {
    consumer_group_id: description.groupId,
    is_simple: description.protocolType === '',
    partition_assignor: description.protocolName,
    state: description.state.replaceAll(/\B[A-Z]/g, '_$&').toUpperCase(),
    type: description.kind.toUpperCase(),
    coordinator: cluster.child('brokers', description.coordinatorId).link(),
    consumers: resource.link('consumers'),
    lag_summary: resource.link('lag-summary'),
  })
}

function identify({ description }: Group, member: GroupMemberDescription | undefined): object {
  return {
    consumer_group_id: description.groupId,
    consumer_id: member?.memberId ?? '',
    instance_id: member?.instanceId ?? null,
    client_id: member?.clientId ?? '',
  }
}

function describeMember(group: Group, member: GroupMemberDescription): object {
  const resource = group.resource.child('consumers', member.memberId)
  return resource.describe('KafkaConsumer', {
    ...identify(group, member),
    assignments: resource.link('assignments'),
  })
}

function describeAssignment(
  group: Group,
  { memberId }: GroupMemberDescription,
  place: TopicPartition,
): object {
  return group.resource
    .child('consumers', memberId)
    .child('assignments', place.topic)
    .child('partitions', place.partition)
    .describe('KafkaConsumerAssignment', {
      consumer_group_id: group.description.groupId,
      consumer_id: memberId,
      topic_name: place.topic,
      partition_id: place.partition,
      partition: group.cluster.link(`topics/${pathOf(place)}`),
      lag: group.resource.link(`lags/${pathOf(place)}`),
    })
}

function describeLag(
  group: Group,
  { topic, partition, offset, endOffset, lag, member }: Awaited<ReturnType<typeof readLags>>[number],
): object {
  return group.resource
    .child('lags', topic)
    .child('partitions', partition)
    .describe('KafkaConsumerLag', {
      ...identify(group, member),
      topic_name: topic,
      partition_id: partition,
      current_offset: offset,
      log_end_offset: endOffset,
      lag,
    })
}
