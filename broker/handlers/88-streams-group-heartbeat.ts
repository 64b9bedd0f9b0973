import { streamsGroupHeartbeat } from '../wire/generated/streams-group-heartbeat.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { brokerHandler } from './services.ts'

/**
 * StreamsGroupHeartbeat (key 88), v0. The broker rejects the request, as Kafka does when Streams groups are
 * disabled.
 */
export const streamsGroupHeartbeatHandler = brokerHandler({
  api: streamsGroupHeartbeat,
  versions: { min: 0, max: 0 },
  handle: () => ({
    errorCode: errorCode('UNSUPPORTED_VERSION'),
    errorMessage: 'This cluster does not support Streams groups',
    memberId: '',
    memberEpoch: 0,
    status: [],
    heartbeatIntervalMs: 0,
    acceptableRecoveryLag: 0,
    taskOffsetIntervalMs: 0,
    endpointInformationEpoch: 0,
  }),
})
