import { expect, it } from 'vitest'
import { securitySettingsFrom } from '../../config/security-settings.ts'
import { tokenKeysFrom } from './security-files.ts'

const url = 'http://127.0.0.1/keys'

function readKeys(configs: Readonly<Record<string, string>>) {
  const entries = Object.entries({ 'jwks.endpoint.url': url, ...configs })
  const staticConfigs = new Map(entries.map(([name, value]) => [`sasl.oauthbearer.${name}`, value]))
  return tokenKeysFrom(
    securitySettingsFrom({ static: staticConfigs, dynamicDefault: new Map(), dynamic: new Map() }).oauth,
  )
}

it.each([
  ['audience', 'issuer'],
  ['issuer', 'audience'],
])('refuses a JWKS endpoint without an expected %s, unless any is allowed', (claim, other) => {
  const configs = { [`expected.${other}`]: 'shop' }
  expect(() => readKeys(configs)).toThrow(`sasl.oauthbearer.allow.unverified.${claim}=true`)
  expect(readKeys({ ...configs, [`expected.${claim}`]: 'shop' })).toEqual({ url })
  expect(readKeys({ ...configs, [`allow.unverified.${claim}`]: 'true' })).toEqual({ url })
})

it('needs no expected claims for unsigned tokens', () => {
  expect(readKeys({ 'jwks.endpoint.url': '' })).toBeNull()
})
