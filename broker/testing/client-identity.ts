import type { ClientIdentity } from '../model/applications/messages.ts'
import { identifyClient } from '../server/applications/observer/identify-client.ts'
import type { Session } from '../server/handlers/session.ts'

/** Returns what a broker would report for a connection. The login `admin` is a super user, and null has not logged in yet. */
export function createIdentity(
  clientId: string,
  {
    login = 'ANONYMOUS',
    software = 'unknown',
    anchor = '',
  }: { login?: string | null; software?: string; anchor?: string } = {},
): ClientIdentity {
  const session = {
    clientAddress: '127.0.0.1',
    authentication: login === null ? { identity: null } : null,
    principal: { type: 'User', name: login },
    isSuperUser: login === 'admin',
  } as Session // it reads only these fields
  return identifyClient(session, { clientId, software: { name: software, version: '1' }, anchor })
}
