import { describeCluster } from '../../../protocol/generated/describe-cluster.ts'
import { errorCode } from '../../../protocol/index.ts'
import { OPERATIONS_NOT_REQUESTED } from '../authorized-operations.ts'
import { controllerHandler } from './services.ts'

const BROKER_ENDPOINT_TYPE = 1
const CONTROLLER_ENDPOINT_TYPE = 2
const NO_LEADER = -1

/**
 * DescribeCluster (key 60) on the controller's listener, v0-v2: returns the voters of the quorum (KIP-919).
 */
export const controllerDescribeClusterHandler = controllerHandler({
  api: describeCluster,
  versions: { min: 0, max: 2 },
  handle(request, { services }) {
    const { quorum, settings } = services.controller
    const { clusterId } = settings
    if (request.endpointType !== CONTROLLER_ENDPOINT_TYPE) {
      const isKnownType = request.endpointType === BROKER_ENDPOINT_TYPE
      return {
        errorCode: errorCode(isKnownType ? 'MISMATCHED_ENDPOINT_TYPE' : 'UNSUPPORTED_ENDPOINT_TYPE'),
        errorMessage: 'This is a controller: use endpoint type 2',
        clusterId,
        brokers: [],
      }
    }
    return {
      errorCode: 0,
      errorMessage: null,
      endpointType: CONTROLLER_ENDPOINT_TYPE,
      clusterId,
      controllerId: quorum.leaderId ?? NO_LEADER,
      brokers: services.voters().map(({ nodeId, host, port }) => ({
        brokerId: nodeId,
        host,
        port,
        rack: null,
        isFenced: false,
      })),
      clusterAuthorizedOperations: OPERATIONS_NOT_REQUESTED,
    }
  },
})
