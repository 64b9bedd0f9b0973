import { expect, it } from 'vitest'
import { chooseServiceToken } from './service-token.ts'

type Access = Parameters<typeof chooseServiceToken>[0]
const OPEN: Access = { bootstrapServers: [], credentials: null, schemaRegistry: null }

it.each<[Partial<Access>, boolean]>([
  [{}, false],
  [{ credentials: { sasl: null, tls: { trustedCertificates: 'ca' } } }, false],
  [{ credentials: { sasl: null, tls: { pem: 'key' } } }, true],
  [{ credentials: { sasl: { mechanism: 'PLAIN', username: 'a', password: 'b' }, tls: null } }, true],
  [{ schemaRegistry: { url: 'http://registry', authorization: 'Basic YTpi' } }, true],
])('generates a token for %j: %s', (access, hasToken) => {
  expect(chooseServiceToken({ ...OPEN, ...access }, false, {}) !== undefined).toBe(hasToken)
  expect(chooseServiceToken({ ...OPEN, ...access }, true, {})).toBeUndefined()
})

it("takes the user's token, and refuses an empty one", () => {
  expect(chooseServiceToken(OPEN, false, { LOUPE_SERVICE_TOKEN: 's3cret' })).toBe('s3cret')
  expect(() => chooseServiceToken(OPEN, false, { LOUPE_SERVICE_TOKEN: '' })).toThrow('LOUPE_SERVICE_TOKEN')
})
