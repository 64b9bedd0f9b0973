/** The SASL mechanism PLAIN (RFC 4616). The client sends its user name and password in one message. */
import { createHash, timingSafeEqual } from 'node:crypto'
import { authenticationError, EMPTY_REPLY, type SaslMechanism } from './mechanism.ts'

/** Creates the PLAIN mechanism. `users` maps user names to passwords. */
export function plainMechanism(users: ReadonlyMap<string, string>): SaslMechanism {
  return () => ({
    async next(message) {
      const [authorizationId, username, password, ...rest] = message.toString('utf8').split('\0')
      if (username === undefined || password === undefined || rest.length > 0) {
        throw authenticationError('Invalid SASL/PLAIN message: expected 3 parts')
      }
      if (username === '') throw authenticationError('Authentication failed: the user name is empty')
      if (password === '') throw authenticationError('Authentication failed: the password is empty')
      const expectedPassword = users.get(username)
      if (expectedPassword === undefined || !isSamePassword(expectedPassword, password)) {
        throw authenticationError('Authentication failed: Invalid username or password')
      }
      if (authorizationId !== '' && authorizationId !== username) {
        throw authenticationError(
          'Authentication failed: Client requested an authorization id that is different from username',
        )
      }
      return { reply: EMPTY_REPLY, identity: { username, expiresAtMs: null, isDelegationToken: false } }
    },
  })
}

/** Compares two passwords in constant time. */
function isSamePassword(expectedPassword: string, actualPassword: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(expectedPassword), digest(actualPassword))
}
