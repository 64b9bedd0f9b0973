/** Requests about the cluster as a whole. Those that would change it for other sequences are invalid or only validated. */
import { hash } from 'node:crypto'
import { addRaftVoter } from '#broker/protocol/generated/add-raft-voter'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { describeCluster } from '#broker/protocol/generated/describe-cluster'
import { describeQuorum } from '#broker/protocol/generated/describe-quorum'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { getTelemetrySubscriptions } from '#broker/protocol/generated/get-telemetry-subscriptions'
import { pushTelemetry } from '#broker/protocol/generated/push-telemetry'
import { removeRaftVoter } from '#broker/protocol/generated/remove-raft-voter'
import { saslAuthenticate } from '#broker/protocol/generated/sasl-authenticate'
import { saslHandshake } from '#broker/protocol/generated/sasl-handshake'
import { unregisterBroker } from '#broker/protocol/generated/unregister-broker'
import { unregisterController } from '#broker/protocol/generated/unregister-controller'
import { updateFeatures } from '#broker/protocol/generated/update-features'
import { UNKNOWN_ID, ZERO_ID } from '../request-shapes.ts'
import type { Action, Sequence, Theme } from '../sequence.ts'
import { createMetadataActions } from './metadata-actions.ts'

const UNKNOWN_NODE_ID = 99

export const cluster: Theme = (s) => {
  const { read } = createMetadataActions(s)
  const findKey = () => s.name(s.pick(['group', 'txn', `group:${UNKNOWN_ID}:0`]))
  const voter = { clusterId: null, voterId: UNKNOWN_NODE_ID, voterDirectoryId: UNKNOWN_ID }
  const updateFeature = () => {
    const version = s.versionOf(updateFeatures)
    const feature =
      version === 0
        ? 'no.version'
        : s.pick(['group.version', 'transaction.version', 'share.version', 'no.version'])
    const featureUpdates = [
      { feature, maxVersionLevel: s.pick([0, 1, 2, 9]), upgradeType: s.pick([1, 2, 3]) },
    ]
    return s.ask(
      updateFeatures,
      { timeoutMs: 20_000, featureUpdates, validateOnly: true },
      { version, keep: ['validateOnly'] },
    )
  }
  return Promise.resolve([
    read(apiVersions, () => ({
      clientSoftwareName: s.mostly('comparison', 'a b'),
      clientSoftwareVersion: '1.0',
    })),
    read(describeCluster, () => ({
      includeClusterAuthorizedOperations: s.chance(0.5),
      includeFencedBrokers: s.chance(0.5),
    })),
    {
      ...read(findCoordinator, () => ({
        key: findKey(),
        keyType: s.below(3),
        coordinatorKeys: s.some(findKey),
      })),
      weight: 3,
    },
    read(describeQuorum, () => ({
      topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
    })),
    { api: updateFeatures, run: updateFeature },
    read(unregisterBroker, () => ({ brokerId: UNKNOWN_NODE_ID }), { keep: 'all' }),
    read(unregisterController, () => ({ controllerId: UNKNOWN_NODE_ID }), { keep: 'all' }),
    read(addRaftVoter, () => ({ ...voter, timeoutMs: 1_000 }), { keep: 'all' }),
    read(removeRaftVoter, () => voter, { keep: 'all' }),
    read(saslHandshake, () => ({ mechanism: 'PLAIN' }), { user: 'anonymous' }),
    read(saslAuthenticate, () => ({ authBytes: Buffer.from('late') }), { user: 'anonymous' }),
    ...createTelemetryActions(s),
  ])
}

/** A sequence is much shorter than the push interval, so every second request is throttled. */
function createTelemetryActions(s: Sequence): Action[] {
  const pickInstanceId = () => hash('md5', s.name(s.pick(['a', 'b', 'c'])), 'base64url')
  const subscriptionIds = new Map<string, number>()
  const subscribe = async () => {
    const { response } = await s.ask(
      getTelemetrySubscriptions,
      { clientInstanceId: s.mostly(pickInstanceId(), ZERO_ID) },
      { keep: 'all' },
    )
    if (response?.errorCode === 0) subscriptionIds.set(response.clientInstanceId, response.subscriptionId)
  }
  const push = () => {
    const clientInstanceId = pickInstanceId()
    const subscriptionId = subscriptionIds.get(clientInstanceId) ?? 1
    return s.ask(
      pushTelemetry,
      { clientInstanceId, subscriptionId, terminating: s.chance(0.2) },
      { keep: ['clientInstanceId'] },
    )
  }
  return [
    { api: getTelemetrySubscriptions, weight: 2, run: subscribe },
    { api: pushTelemetry, weight: 2, run: push },
  ]
}
