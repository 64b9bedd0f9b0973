import { api, bool, bytes, int8, int32, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const pushTelemetry = api({
  key: 72,
  name: 'PushTelemetry',
  doc: 'Sends the metrics of a client to the broker.',
  versions: '0',
  flexible: '0+',
  notes: { 0: 'Adds client telemetry (KIP-714).' },
  errors: [
    'THROTTLING_QUOTA_EXCEEDED',
    'INVALID_REQUEST',
    'UNKNOWN_SUBSCRIPTION_ID',
    'UNSUPPORTED_COMPRESSION_TYPE',
    'TELEMETRY_TOO_LARGE',
    'INVALID_RECORD',
  ],
  request: {
    clientInstanceId: uuid('0+', 'The client instance id.'),
    subscriptionId: int32('0+', 'The subscription id.'),
    terminating: bool('0+', 'Whether this is the last push, because the client is closing.'),
    compressionType: int8('0+', 'Compression type of the metrics.'),
    metrics: bytes('0+', 'The metrics, as an OpenTelemetry MetricsData message.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
  },
})
