/** Reads everything that a sequence can have changed, and removes it. */

import type { AnyApiCodec } from '#broker/protocol/codec'
import { consumerGroupDescribe } from '#broker/protocol/generated/consumer-group-describe'
import { deleteAcls } from '#broker/protocol/generated/delete-acls'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { describeClientQuotas } from '#broker/protocol/generated/describe-client-quotas'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { describeDelegationToken } from '#broker/protocol/generated/describe-delegation-token'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { describeProducers } from '#broker/protocol/generated/describe-producers'
import { describeShareGroupOffsets } from '#broker/protocol/generated/describe-share-group-offsets'
import { describeTransactions } from '#broker/protocol/generated/describe-transactions'
import { describeUserScramCredentials } from '#broker/protocol/generated/describe-user-scram-credentials'
import { fetch } from '#broker/protocol/generated/fetch'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { metadata } from '#broker/protocol/generated/metadata'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { shareGroupDescribe } from '#broker/protocol/generated/share-group-describe'
import { streamsGroupDescribe } from '#broker/protocol/generated/streams-group-describe'
import { GROUPS, PARTITION_COUNT, TIMEOUT_MS, TRANSACTIONAL_IDS } from './fixtures.ts'
import { MAX_INT32, type Message } from './request-shapes.ts'
import type { Sequence } from './sequence.ts'

/** Matches every ACL. */
export const ANY_ACL = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
}

/** Adds the state of the cluster to the transcript. */
export async function readState(s: Sequence): Promise<void> {
  const read = (api: AnyApiCodec, request: Message, brokerId = s.coordinators.group) =>
    s.ask(api, request, { version: api.maxVersion, user: 'root', keep: 'all', brokerId })
  const topics = await listOwnTopics(s)
  const groupIds = [...GROUPS, 'unknown'].map((name) => s.name(name))
  await read(metadata, { topics: null })
  await read(describeConfigs, {
    resources: [
      ...topics.map(({ name }) => ({ resourceType: 2, resourceName: name, configurationKeys: null })),
      ...[32, 16].map((resourceType) => ({
        resourceType,
        resourceName: s.name('group'),
        configurationKeys: null,
      })),
    ],
  })
  for (const { name, topicId } of topics.filter((topic) => topic.name?.startsWith(s.name('placed')))) {
    for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
      const brokerId = s.leaderOf(partition)
      const earliest = {
        replicaId: -1,
        topics: [{ name, partitions: [{ partitionIndex: partition, timestamp: -2 }] }],
      }
      const fetchOffset = (await s.call(listOffsets, earliest, { brokerId })).topics[0]?.partitions[0]?.offset
      const partitions = [{ partition, fetchOffset, partitionMaxBytes: MAX_INT32 }]
      await read(fetch, { topics: [{ topicId, partitions }] }, brokerId)
      await read(describeProducers, { topics: [{ name, partitionIndexes: [partition] }] }, brokerId)
    }
  }
  await read(listGroups, {})
  await read(describeGroups, { groups: groupIds })
  for (const api of [consumerGroupDescribe, shareGroupDescribe, streamsGroupDescribe])
    await read(api, { groupIds })
  for (const api of [offsetFetch, describeShareGroupOffsets])
    await read(api, { groups: groupIds.map((groupId) => ({ groupId, topics: null })) })
  const transactionalIds = [...TRANSACTIONAL_IDS, 'unknown'].map((name) => s.name(name))
  await read(describeTransactions, { transactionalIds }, s.coordinators.transaction)
  await read(describeAcls, ANY_ACL)
  await read(describeClientQuotas, {})
  await read(describeUserScramCredentials, { users: null })
  await read(describeDelegationToken, { owners: null })
}

/** Deletes the topics and ACLs, which would slow down later sequences. */
export async function cleanUp(s: Sequence): Promise<void> {
  const topics = (await listOwnTopics(s)).map(({ name }) => ({ name }))
  await s.call(deleteTopics, { topics, timeoutMs: TIMEOUT_MS })
  const { resources } = await s.call(describeAcls, ANY_ACL)
  const filters = resources
    .filter(({ resourceName }) => resourceName.startsWith(s.prefix))
    .map(({ resourceName }) => ({ ...ANY_ACL, resourceNameFilter: resourceName }))
  if (filters.length > 0) await s.call(deleteAcls, { filters })
}

async function listOwnTopics(s: Sequence) {
  const { topics } = await s.call(metadata, { topics: null })
  return topics
    .filter(({ name }) => name?.startsWith(s.prefix))
    .sort((left, right) => String(left.name).localeCompare(String(right.name)))
}
