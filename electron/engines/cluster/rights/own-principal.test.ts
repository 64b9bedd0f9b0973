import { UnsecuredJWT } from 'jose'
import { expect, it } from 'vitest'
import type { SaslLogin } from '#broker/client'
import { createAuthority } from '#broker/security/certificates'
import { loadForge } from '#broker/security/forge'
import { findOwnPrincipal } from './own-principal.ts'

const { key, certificate } = createAuthority('test', Date.now())
const toConfigs = (values: Record<string, string> = {}) =>
  new Map([['principal.builder.class', null], ...Object.entries(values)])
const withToken = (token: string): SaslLogin => ({ mechanism: 'OAUTHBEARER', client: { token } })

function withSubject(attributes: Record<string, string>) {
  const { pki, asn1 } = loadForge()
  const copy = pki.certificateFromPem(certificate)
  copy.setSubject(
    Object.entries(attributes).map(([name, value]) => ({
      name,
      value,
      ...(name === 'emailAddress' && { valueTagClass: Number(asn1.Type.IA5STRING) }),
    })),
  )
  copy.sign(pki.privateKeyFromPem(key))
  return { sasl: null, tls: { pem: key + pki.certificateToPem(copy) } }
}

it.each<[string, Record<string, string>]>([
  [
    '1.2.840.113549.1.9.1=#16056140622e63,CN=ops,O=Shop\\, Inc.',
    { organizationName: 'Shop, Inc.', commonName: 'ops', emailAddress: 'a@b.c' },
  ],
  ['2.5.4.5=#13023737,STREET=Main 1', { streetAddress: 'Main 1', serialNumber: '77' }],
  ['CN=\\ a\\=b \\#1\\ ', { commonName: ' a=b #1 ' }],
])('writes the subject %s as Java does', async (name, attributes) => {
  expect(await findOwnPrincipal(withSubject(attributes), toConfigs())).toEqual({ names: [name], doubt: null })
})

it('follows the rules of a listener', async () => {
  const configs = toConfigs({
    'listener.name.outside.ssl.principal.mapping.rules': 'RULE:CN=(.*)/$1/U',
    'listener.name.outside.sasl.oauthbearer.sub.claim.name': 'azp',
  })
  const sasl = withToken(new UnsecuredJWT({ azp: 'robot' }).encode())
  expect((await findOwnPrincipal(withSubject({ commonName: 'ops' }), configs)).names).toContain('OPS')
  expect((await findOwnPrincipal({ sasl, tls: null }, configs)).names).toEqual(['robot'])
})

it('is anonymous without a certificate, or if the brokers ask for none', async () => {
  const anonymous = { names: ['ANONYMOUS'], doubt: null }
  expect(await findOwnPrincipal({ sasl: null, tls: {} }, toConfigs())).toEqual(anonymous)
  expect(
    await findOwnPrincipal(withSubject({ commonName: 'ops' }), toConfigs({ 'ssl.client.auth': 'none' })),
  ).toEqual(anonymous)
})

it('assumes the defaults, with a doubt, if the brokers hide their configs', async () => {
  expect(await findOwnPrincipal(withSubject({ commonName: 'ops' }), new Map())).toEqual({
    names: ['CN=ops'],
    doubt: 'the brokers do not show their rules',
  })
})

it.each([
  ['GSSAPI', { sasl: { mechanism: 'GSSAPI', serviceName: 'kafka' }, tls: null }],
  ['JWT', { sasl: withToken('opaque'), tls: null }],
] as const)('has a doubt that names %s', async (cause, access) => {
  expect((await findOwnPrincipal(access, toConfigs())).doubt).toContain(cause)
})
