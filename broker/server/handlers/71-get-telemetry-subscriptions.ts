import { getTelemetrySubscriptions } from '../../protocol/generated/get-telemetry-subscriptions.ts'
import { ZERO_UUID } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'
import { telemetryClientOf } from './telemetry-client.ts'

/**
 * GetTelemetrySubscriptions (key 71), v0: returns the names of the metrics that a client must push. Apache Kafka
 * supports this API only if a plugin is installed to receive the metrics.
 */
export const getTelemetrySubscriptionsHandler = brokerHandler({
  api: getTelemetrySubscriptions,
  versions: { min: 0, max: 0 },
  handle: (request, context) => ({
    errorCode: 0,
    ...context.services.telemetry.subscribe(request.clientInstanceId, telemetryClientOf(context)),
  }),
  fail: (error) => ({
    errorCode: error.code,
    clientInstanceId: ZERO_UUID,
    subscriptionId: 0,
    acceptedCompressionTypes: [],
    pushIntervalMs: 0,
    telemetryMaxBytes: 0,
    deltaTemporality: false,
    requestedMetrics: [],
  }),
})
