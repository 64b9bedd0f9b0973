import { pushTelemetry } from '../../protocol/generated/push-telemetry.ts'
import { brokerHandler } from './services.ts'
import { telemetryClientOf } from './telemetry-client.ts'

/** PushTelemetry (key 72), v0: validates client metrics and stores the latest value of each metric. */
export const pushTelemetryHandler = brokerHandler({
  api: pushTelemetry,
  versions: { min: 0, max: 0 },
  handle(request, context) {
    context.services.telemetry.push(request, telemetryClientOf(context))
    return { errorCode: 0 }
  },
  fail: (error) => ({ errorCode: error.code }),
})
