import { api, array, bool, int8, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeCluster = api({
  key: 60,
  name: 'DescribeCluster',
  doc: 'Returns the brokers or the controllers of the cluster.',
  versions: '0-2',
  flexible: '0+',
  notes: {
    1: 'Adds the endpoint type, so that clients can list the controllers (KIP-919).',
    2: 'Adds fenced brokers (KIP-1073).',
  },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'MISMATCHED_ENDPOINT_TYPE', 'UNSUPPORTED_ENDPOINT_TYPE'],
  request: {
    includeClusterAuthorizedOperations: bool(
      '0+',
      'Whether to return the authorized operations of the cluster.',
    ),
    endpointType: int8('1+', 'The requested endpoint type: 1 for brokers, 2 for controllers.', {
      default: 1,
    }),
    includeFencedBrokers: bool('2+', 'Whether to include fenced brokers.', { default: false }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    endpointType: int8('1+', 'The endpoint type: 1 for brokers, 2 for controllers.', {
      default: 1,
      ignorable: true,
    }),
    clusterId: string('0+', 'The cluster id.'),
    controllerId: int32(
      '0+',
      'Id of the node that accepts administrative requests, or -1 if it is unknown.',
      {
        default: -1,
      },
    ),
    brokers: array(
      struct({
        brokerId: int32('0+', 'The node id.'),
        host: string('0+', 'The host name.'),
        port: int32('0+', 'The port.'),
        rack: string('0+', 'Rack of the node, or null.', { nullable: '0+', default: null }),
        isFenced: bool('2+', 'Whether the broker is fenced.', { default: false, ignorable: true }),
      }),
      '0+',
      'The brokers or controllers.',
    ),
    clusterAuthorizedOperations: int32(
      '0+',
      'The authorized operations as a bit field, or -2^31 if they were not requested.',
      {
        default: -2147483648,
      },
    ),
  },
})
