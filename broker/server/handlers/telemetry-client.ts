import type { TelemetryClient } from '../telemetry/client-telemetry.ts'
import type { RequestContext } from './handler.ts'

/** Returns the client attributes that a client metrics subscription can match. */
export function telemetryClientOf({
  clientId,
  session,
}: Pick<RequestContext<unknown>, 'clientId' | 'session'>): TelemetryClient {
  return {
    clientId,
    softwareName: session.software.name,
    softwareVersion: session.software.version,
    sourceAddress: session.clientAddress,
    sourcePort: session.clientPort,
  }
}
