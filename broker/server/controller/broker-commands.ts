/**
 * Commands for broker registration, heartbeats and fencing. The functions are pure: their result depends only on the
 * metadata image and the request.
 */

import { CLEAN_WITHOUT_EPOCH } from '../../model/index.ts'
import type {
  BrokerHeartbeatRequest,
  BrokerHeartbeatResponseInput,
} from '../../protocol/generated/broker-heartbeat.ts'
import type { BrokerRegistrationRequest } from '../../protocol/generated/broker-registration.ts'
import { KafkaError, type MetadataRecord, type Uuid } from '../../protocol/index.ts'
import type { BrokerImage } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { Decision } from './decision.ts'
import {
  type ElectionPolicy,
  recordsForAvailableBroker,
  recordsForLostBroker,
  recordsForLostDirectories,
  recordsForUncleanBroker,
} from './elections.ts'

/** Values of `fenced` and `inControlledShutdown` in BrokerRegistrationChangeRecord. */
const SET_TO_TRUE = 1
const SET_TO_FALSE = -1
const UNCHANGED = 0

/**
 * Registers a new incarnation of a broker. The broker remains fenced until it has replayed its own registration. It
 * stays an eligible leader replica only if its last registered incarnation has stopped cleanly (KIP-966).
 * @throws KafkaError INCONSISTENT_CLUSTER_ID or DUPLICATE_BROKER_REGISTRATION if the registration is refused.
 */
export function registerBroker(
  image: ClusterImage,
  request: BrokerRegistrationRequest,
  context: {
    readonly clusterId: string
    readonly isPreviousIncarnationAlive: boolean
    readonly policy: ElectionPolicy
  },
): Decision<{ readonly brokerEpoch: number }> {
  if (request.clusterId !== context.clusterId) {
    throw new KafkaError(
      'INCONSISTENT_CLUSTER_ID',
      `Broker ${request.brokerId} belongs to cluster ${request.clusterId}, but this cluster is ${context.clusterId}`,
    )
  }
  const previousRegistration = image.brokers.get(request.brokerId)
  if (previousRegistration?.incarnationId === request.incarnationId) {
    return { records: [], response: { brokerEpoch: previousRegistration.brokerEpoch } }
  }
  if (
    previousRegistration !== undefined &&
    !previousRegistration.isFenced &&
    context.isPreviousIncarnationAlive
  ) {
    throw new KafkaError(
      'DUPLICATE_BROKER_REGISTRATION',
      `Another broker is running with id ${request.brokerId}`,
    )
  }
  const hasStoppedCleanly =
    previousRegistration !== undefined &&
    [previousRegistration.brokerEpoch, CLEAN_WITHOUT_EPOCH].includes(request.previousBrokerEpoch)
  const partitionChangeRecords = hasStoppedCleanly
    ? recordsForLostBroker(image, request.brokerId, context.policy)
    : recordsForUncleanBroker(image, request.brokerId, context.policy)
  const brokerEpoch = image.lastOffset + 1 + partitionChangeRecords.length
  return {
    records: [...partitionChangeRecords, registrationRecord(request, brokerEpoch)],
    response: { brokerEpoch },
  }
}

function registrationRecord(request: BrokerRegistrationRequest, brokerEpoch: number): MetadataRecord {
  return {
    type: 'RegisterBrokerRecord',
    brokerId: request.brokerId,
    isMigratingZkBroker: false,
    incarnationId: request.incarnationId,
    brokerEpoch,
    endPoints: request.listeners.map((listener) => ({
      name: listener.name,
      host: listener.host,
      port: listener.port,
      securityProtocol: listener.securityProtocol,
    })),
    features: request.features.map((feature) => ({
      name: feature.name,
      minSupportedVersion: feature.minSupportedVersion,
      maxSupportedVersion: feature.maxSupportedVersion,
    })),
    rack: request.rack,
    fenced: true,
    inControlledShutdown: false,
    logDirs: [...request.logDirs],
    cordonedLogDirs: null,
  }
}

/**
 * Handles a heartbeat. Unfences a broker that has replayed its registration. Starts a controlled shutdown if
 * `wantShutDown` is set, and fences the broker if `wantFence` is set. @throws KafkaError BROKER_ID_NOT_REGISTERED or
 * STALE_BROKER_EPOCH if the request does not match a current registration.
 */
export function handleBrokerHeartbeat(
  image: ClusterImage,
  request: BrokerHeartbeatRequest,
  policy: ElectionPolicy,
): Decision<BrokerHeartbeatResponseInput> {
  const broker = image.brokers.get(request.brokerId)
  if (broker === undefined) {
    throw new KafkaError('BROKER_ID_NOT_REGISTERED', `Broker ${request.brokerId} is not registered`)
  }
  if (broker.brokerEpoch !== request.brokerEpoch) {
    throw new KafkaError(
      'STALE_BROKER_EPOCH',
      `Broker ${request.brokerId} has been registered again in the meantime`,
    )
  }
  const isCaughtUp = request.currentMetadataOffset >= broker.brokerEpoch
  const buildResponse = (isFenced: boolean, shouldShutDown: boolean): BrokerHeartbeatResponseInput => ({
    throttleTimeMs: 0,
    errorCode: 0,
    isCaughtUp,
    isFenced,
    shouldShutDown,
  })
  const offlineDirectoryRecords = recordsForOfflineDirectories(
    image,
    { broker, offlineLogDirs: request.offlineLogDirs },
    policy,
  )
  // If log directories have failed, handle only that failure. If this heartbeat also asks for fencing or shutdown, the
  // next heartbeat repeats that request, and is handled with the updated image.
  if (offlineDirectoryRecords.length > 0)
    return { records: offlineDirectoryRecords, response: buildResponse(broker.isFenced, false) }
  if (request.wantShutDown)
    return { records: shutdownRecords(image, broker, policy), response: buildResponse(true, true) }
  if (request.wantFence)
    return { records: fenceRecords(image, broker, policy), response: buildResponse(true, false) }
  const cordonRecords = recordsForCordonedDirectories(broker, request.cordonedLogDirs)
  if (!broker.isFenced) return { records: cordonRecords, response: buildResponse(false, false) }
  if (!isCaughtUp) return { records: [], response: buildResponse(true, false) }
  return {
    records: [...cordonRecords, ...unfenceRecords(image, broker, policy)],
    response: buildResponse(false, false),
  }
}

/**
 * Elects new leaders for the broker's partitions, removes the broker from the in-sync and the eligible replicas, and
 * then removes its registration. @throws KafkaError BROKER_ID_NOT_REGISTERED.
 */
export function unregisterBroker(
  image: ClusterImage,
  brokerId: number,
  policy: ElectionPolicy,
): Decision<null> {
  const broker = image.brokers.get(brokerId)
  if (broker === undefined) {
    throw new KafkaError('BROKER_ID_NOT_REGISTERED', `Broker ${brokerId} is not registered`)
  }
  const { brokerEpoch } = broker
  return {
    records: [
      ...recordsForUncleanBroker(image, brokerId, policy),
      { type: 'UnregisterBrokerRecord', brokerId, brokerEpoch },
    ],
    response: null,
  }
}

/** Fences a broker after its session has expired. */
export function fenceBroker(image: ClusterImage, brokerId: number, policy: ElectionPolicy): Decision<null> {
  const broker = image.brokers.get(brokerId)
  if (broker === undefined) return { records: [], response: null }
  return { records: fenceRecords(image, broker, policy), response: null }
}

function fenceRecords(image: ClusterImage, broker: BrokerImage, policy: ElectionPolicy): MetadataRecord[] {
  if (broker.isFenced) return []
  return [
    registrationChangeRecord(broker, { fenced: SET_TO_TRUE, inControlledShutdown: UNCHANGED }),
    ...recordsForLostBroker(image, broker.brokerId, policy),
  ]
}

function unfenceRecords(image: ClusterImage, broker: BrokerImage, policy: ElectionPolicy): MetadataRecord[] {
  return [
    registrationChangeRecord(broker, { fenced: SET_TO_FALSE, inControlledShutdown: UNCHANGED }),
    ...recordsForAvailableBroker(image, broker.brokerId, policy),
  ]
}

/**
 * Fences a broker for its controlled shutdown. The partitions that it leads get new leaders. After the returned records
 * are committed, the heartbeat response allows the broker to shut down.
 */
function shutdownRecords(image: ClusterImage, broker: BrokerImage, policy: ElectionPolicy): MetadataRecord[] {
  if (broker.isFenced && broker.isInControlledShutdown) return []
  return [
    registrationChangeRecord(broker, { fenced: SET_TO_TRUE, inControlledShutdown: SET_TO_TRUE }),
    ...recordsForLostBroker(image, broker.brokerId, policy),
  ]
}

/**
 * Returns the metadata records that mark newly failed log directories as offline. If all directories
 * have failed, the records fence the broker.
 */
function recordsForOfflineDirectories(
  image: ClusterImage,
  { broker, offlineLogDirs }: { readonly broker: BrokerImage; readonly offlineLogDirs: readonly Uuid[] },
  policy: ElectionPolicy,
): MetadataRecord[] {
  const { brokerId, logDirectoryIds } = broker
  const failedDirectoryIds = new Set(offlineLogDirs.filter((id) => logDirectoryIds.includes(id)))
  if (failedDirectoryIds.size === 0) return []
  const onlineDirectoryIds = logDirectoryIds.filter((id) => !failedDirectoryIds.has(id))
  if (onlineDirectoryIds.length === 0) return fenceRecords(image, broker, policy)
  const change = registrationChangeRecord(broker, { fenced: UNCHANGED, inControlledShutdown: UNCHANGED })
  return [
    ...recordsForLostDirectories(image, { brokerId, directoryIds: failedDirectoryIds }, policy),
    { ...change, logDirs: onlineDirectoryIds },
  ]
}

function recordsForCordonedDirectories(
  broker: BrokerImage,
  cordonedLogDirs: readonly Uuid[],
): MetadataRecord[] {
  if (cordonedLogDirs.join() === (broker.cordonedDirectoryIds ?? []).join()) return []
  return [
    {
      ...registrationChangeRecord(broker, { fenced: UNCHANGED, inControlledShutdown: UNCHANGED }),
      cordonedLogDirs,
    },
  ]
}

function registrationChangeRecord(
  broker: BrokerImage,
  change: { readonly fenced: number; readonly inControlledShutdown: number },
): Extract<MetadataRecord, { type: 'BrokerRegistrationChangeRecord' }> {
  return {
    type: 'BrokerRegistrationChangeRecord',
    brokerId: broker.brokerId,
    brokerEpoch: broker.brokerEpoch,
    ...change,
    logDirs: [],
    cordonedLogDirs: null,
  }
}
