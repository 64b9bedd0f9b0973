import { api, array, bool, int8, int32, string, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const getTelemetrySubscriptions = api({
  key: 71,
  name: 'GetTelemetrySubscriptions',
  doc: 'Returns the metrics that a client should push to the broker.',
  versions: '0',
  flexible: '0+',
  notes: { 0: 'Adds client telemetry (KIP-714).' },
  errors: ['THROTTLING_QUOTA_EXCEEDED', 'INVALID_REQUEST'],
  request: {
    clientInstanceId: uuid('0+', 'The client instance id, or the zero UUID to request a new one.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    clientInstanceId: uuid('0+', 'The client instance id.'),
    subscriptionId: int32('0+', 'The subscription id, which the client sends with every push.'),
    acceptedCompressionTypes: array(int8(), '0+', 'The accepted compression types, in order of preference.'),
    pushIntervalMs: int32('0+', 'Interval between two pushes, in ms.'),
    telemetryMaxBytes: int32('0+', 'Maximum size of a push, in bytes.'),
    deltaTemporality: bool(
      '0+',
      'Whether counters contain the difference since the last push instead of the total.',
    ),
    requestedMetrics: array(
      string(),
      '0+',
      'Name prefixes of the requested metrics. An empty list requests no metrics; an empty prefix requests all metrics.',
    ),
  },
})
