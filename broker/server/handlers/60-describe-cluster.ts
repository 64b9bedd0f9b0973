import { describeCluster } from '../../protocol/generated/describe-cluster.ts'
import { errorCode } from '../../protocol/index.ts'
import { endpointOf } from './03-metadata.ts'
import { authorizedClusterOperations, OPERATIONS_NOT_REQUESTED } from './authorized-operations.ts'
import { brokerHandler } from './services.ts'

const BROKER_ENDPOINT_TYPE = 1
const CONTROLLER_ENDPOINT_TYPE = 2

/**
 * DescribeCluster (key 60), v0-v2: returns the brokers and the cluster id from this broker's metadata image.
 */
export const describeClusterHandler = brokerHandler({
  api: describeCluster,
  versions: { min: 0, max: 2 },
  handle(request, { services, session }) {
    const { image, clusterId, brokerId } = services
    if (request.endpointType !== BROKER_ENDPOINT_TYPE) {
      const isKnownType = request.endpointType === CONTROLLER_ENDPOINT_TYPE
      return {
        errorCode: errorCode(isKnownType ? 'MISMATCHED_ENDPOINT_TYPE' : 'UNSUPPORTED_ENDPOINT_TYPE'),
        errorMessage: 'This is a broker: use endpoint type 1',
        clusterId,
        brokers: [],
      }
    }
    const brokers = request.includeFencedBrokers
      ? [...image.brokers.values()].sort((a, b) => a.brokerId - b.brokerId)
      : image.unfencedBrokers()
    return {
      errorCode: 0,
      errorMessage: null,
      endpointType: BROKER_ENDPOINT_TYPE,
      clusterId,
      controllerId: brokerId,
      brokers: brokers.map((broker) => {
        const { host, port, rack } = endpointOf(broker, session.listener)
        return { brokerId: broker.brokerId, host, port, rack, isFenced: broker.isFenced }
      }),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? authorizedClusterOperations(session)
        : OPERATIONS_NOT_REQUESTED,
    }
  },
})
