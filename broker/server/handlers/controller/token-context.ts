import { KafkaError } from '../../../protocol/index.ts'
import type { TokenContext } from '../../controller/token-commands.ts'
import type { RequestContext } from '../handler.ts'
import type { ControllerServices } from './services.ts'

/**
 * Returns the current time, the requesting principal and the token settings for a delegation token request. The request
 * must have been forwarded in an Envelope. @throws KafkaError INVALID_REQUEST.
 */
export function tokenContextOf({ services, forwardedFor }: RequestContext<ControllerServices>): TokenContext {
  if (forwardedFor === undefined)
    throw new KafkaError('INVALID_REQUEST', 'A delegation token request must be forwarded in an Envelope')
  return {
    nowMs: services.clock.nowMs(),
    requester: `${forwardedFor.type}:${forwardedFor.name}`,
    settings: services.tokenSettings,
  }
}
