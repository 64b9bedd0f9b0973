/** Sends the request versions that Kafka 4 has removed (KIP-896), so that the responses of two clusters can be compared. */

import assert from 'node:assert/strict'
import { isObject } from '#broker/base/objects'
import { errorCode } from '#broker/protocol'
import type { AnyApiCodec } from '#broker/protocol/codec'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { offsetForLeaderEpoch } from '#broker/protocol/generated/offset-for-leader-epoch'
import { listErrors } from './comparison/normalize.ts'
import { Peer, waitUntil } from './comparison/peer.ts'

const name = 'removed-versions'

/** A new topic or coordinator needs a moment. */
const NOT_READY = new Set<unknown>(
  (
    [
      'UNKNOWN_TOPIC_OR_PARTITION',
      'NOT_LEADER_OR_FOLLOWER',
      'LEADER_NOT_AVAILABLE',
      'COORDINATOR_NOT_AVAILABLE',
      'COORDINATOR_LOAD_IN_PROGRESS',
      'NOT_COORDINATOR',
    ] as const
  ).map(errorCode),
)

/** Returns the responses, none of which has an error. `addresses` are in the order of the broker ids. */
export async function askInRemovedVersions(addresses: readonly string[]): Promise<unknown[]> {
  const peer = new Peer({ plaintext: addresses, sasl: [] })
  const ask = async (api: AnyApiCodec, request: unknown, { version = 0, brokerId = 1 } = {}) => {
    let response: unknown
    await waitUntil(`${api.name} v${version} succeeds`, async () => {
      response = await peer.send(api, request, { user: 'anonymous', channel: '', version, brokerId })
      return !listErrors(response).some((code) => NOT_READY.has(code))
    })
    assert.deepEqual(listErrors(response), [], `${api.name} v${version}`)
    // As in the comparison with Kafka 4, the texts of errors may differ.
    return JSON.parse(
      JSON.stringify(response, (key, value: unknown) => (key === 'errorMessage' ? undefined : value)),
    ) as unknown
  }
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }]
  const configs = [{ name: 'retention.ms', value: '60000' }]
  const resource = { resourceType: 2, resourceName: name, configurationKeys: ['retention.ms'] }
  const inTopic = (partition: object) => ({
    replicaId: -1,
    topics: [{ name, topic: name, partitions: [{ partitionIndex: 0, partition: 0, ...partition }] }],
  })
  try {
    const coordinator = await ask(findCoordinator, { key: name })
    const group = { version: 1, brokerId: isObject(coordinator) ? Number(coordinator['nodeId']) : 1 }
    const topic = { name, numPartitions: -1, replicationFactor: -1, assignments, configs }
    return [
      await ask(createTopics, { topics: [topic] }),
      await ask(describeConfigs, { resources: [resource] }),
      await ask(describeConfigs, { resources: [{ ...resource, configurationKeys: ['segment.ms'] }] }),
      await ask(listOffsets, inTopic({ timestamp: -1 })),
      await ask(listOffsets, inTopic({ timestamp: -2 })),
      await ask(offsetForLeaderEpoch, inTopic({ leaderEpoch: 0 })),
      await ask(
        offsetCommit,
        { groupId: name, ...inTopic({ committedOffset: 7, committedMetadata: 'a' }) },
        group,
      ),
      await ask(offsetFetch, { groupId: name, topics: [{ name, partitionIndexes: [0] }] }, group),
      await ask(deleteTopics, { topicNames: [name], timeoutMs: 10_000 }),
    ]
  } finally {
    peer.close()
  }
}
