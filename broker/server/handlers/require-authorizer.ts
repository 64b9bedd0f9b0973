import { KafkaError } from '../../protocol/index.ts'
import type { Session } from './session.ts'

/** Throws if the broker has no authorizer. @throws KafkaError SECURITY_DISABLED. */
export function requireAuthorizer(session: Session): void {
  if (session.hasAuthorizer) return
  throw new KafkaError('SECURITY_DISABLED', 'No authorizer is configured on the broker')
}
