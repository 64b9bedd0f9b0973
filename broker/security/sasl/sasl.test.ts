import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { openHttpServer } from '../../system/http/http-server.ts'
import { authenticateWithScram } from '../../testing/scram-client.ts'
import { SaslAuthentication } from './authentication.ts'
import type { SaslMechanisms } from './mechanism.ts'
import { oauthBearerMechanism, type TokenKeys } from './oauthbearer.ts'
import { plainMechanism } from './plain.ts'
import { createScramCredential, type ScramName, scramMechanism } from './scram.ts'

const PLAIN = plainMechanism(new Map([['alice', 'secret']]))

function createAuthentication(mechanisms: SaslMechanisms, maxReauthMs = 0) {
  const clock = new ManualClock()
  const settings = {
    mechanisms,
    clock,
    logger: silentLogger,
    failureDelayMs: 0,
    maxReauthMs: () => maxReauthMs,
  }
  return { clock, sasl: new SaslAuthentication(settings, '10.0.0.1') }
}

/** Tries to log in with `password`. The correct password is `secret`. */
async function logInWithScram(
  mechanism: ScramName,
  password: string,
  tamperWithFinalMessage?: (finalMessage: string) => string,
): Promise<boolean> {
  const username = 'a,b=c'
  const credential = await createScramCredential(mechanism, 'secret')
  const identity = { username, expiresAtMs: null, isDelegationToken: false }
  const exchange = scramMechanism(mechanism, async (_name, user) =>
    user.username === username ? { credential, identity } : null,
  )()
  const send = async (message: Buffer) => (await exchange.next(message)).reply
  return authenticateWithScram(send, { mechanism, username, password }, tamperWithFinalMessage)
}

describe('SCRAM', () => {
  it.each(['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)('authenticates with %s', async (name) => {
    await expect(logInWithScram(name, 'secret')).resolves.toBe(true)
    await expect(logInWithScram(name, 'wrong')).rejects.toThrow('invalid credentials')
  })

  it.each([
    ['a wrong nonce', (finalMessage: string) => finalMessage.replace('r=', 'r=x')],
    ['a wrong channel binding', (finalMessage: string) => finalMessage.replace('biws', 'eSws')],
    ['a short proof', (finalMessage: string) => finalMessage.replace(/p=.*/, 'p=AAAA')],
    ['no proof', (finalMessage: string) => finalMessage.replace(/,p=.*/, '')],
  ])('rejects a final message with %s', async (_title, tamperWithFinalMessage) => {
    await expect(logInWithScram('SCRAM-SHA-256', 'secret', tamperWithFinalMessage)).rejects.toMatchObject({
      errorName: 'SASL_AUTHENTICATION_FAILED',
    })
  })

  it('rejects an unknown user and an invalid first message', async () => {
    const mechanism = scramMechanism('SCRAM-SHA-256', async () => null)
    await expect(mechanism().next(Buffer.from('n,,n=bob,r=x'))).rejects.toThrow('invalid credentials')
    await expect(mechanism().next(Buffer.from('p=tls,,n=bob,r=x'))).rejects.toThrow('format')
  })
})

describe('PLAIN', () => {
  it.each([
    ['\0alice\0secret', null],
    ['alice\0alice\0secret', null],
    ['\0alice\0wrong', 'Invalid username or password'],
    ['\0bob\0secret', 'Invalid username or password'],
    ['bob\0alice\0secret', 'authorization id'],
    ['\0alice\0', 'the password is empty'],
    ['alice', 'expected 3 parts'],
  ])('validates the authentication message %j', async (message, error) => {
    const stepPromise = PLAIN().next(Buffer.from(message))
    if (error === null) await expect(stepPromise).resolves.toMatchObject({ identity: { username: 'alice' } })
    else await expect(stepPromise).rejects.toThrow(error)
  })
})

describe('OAUTHBEARER', () => {
  const mechanism = oauthBearerMechanism({
    keys: null,
    audiences: [],
    issuer: null,
    subjectClaim: 'sub',
    clockSkewSeconds: 30,
  })
  const message = (token: string) => Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`)

  it('accepts an unsecured token and uses its expiry time', async () => {
    const token = new UnsecuredJWT().setSubject('alice').setExpirationTime('1h').encode()
    const { identity } = await mechanism().next(message(token))
    expect(identity?.username).toBe('alice')
    expect((identity?.expiresAtMs ?? 0) - Date.now()).toBeGreaterThan(3_500_000)
  })

  it.each([
    ['an expired token', new UnsecuredJWT().setSubject('alice').setExpirationTime(1_000).encode()],
    ['a token without a user', new UnsecuredJWT().setExpirationTime('1h').encode()],
    ['a malformed token', 'x.y.z'],
  ])('sends an error for %s, and then rejects the client', async (_title, token) => {
    const exchange = mechanism()
    const step = await exchange.next(message(token))
    expect(step).toMatchObject({ identity: null })
    expect(JSON.parse(step.reply.toString())).toEqual({ status: 'invalid_token' })
    await expect(exchange.next(Buffer.from('\x01'))).rejects.toThrow('The OAuth token is invalid')
  })
})

describe('OAUTHBEARER with the keys of an identity provider', async () => {
  const providerKeyPair = await generateKeyPair('ES256')
  const untrustedKeyPair = await generateKeyPair('ES256')
  const publicKey = await exportJWK(providerKeyPair.publicKey)
  const jwks = { keys: [publicKey] }
  const claims = { user: 'alice', aud: 'kafka', iss: 'shop', exp: Math.floor(Date.now() / 1_000) + 600 }
  const signToken = (claimOverrides = {}, { privateKey } = providerKeyPair) =>
    new SignJWT({ ...claims, ...claimOverrides }).setProtectedHeader({ alg: 'ES256' }).sign(privateKey)

  /** Logs in with the token. Rejects with the broker's error if the token is invalid. */
  async function logInWithToken(keys: TokenKeys, token: string) {
    const exchange = oauthBearerMechanism({
      keys,
      audiences: ['kafka'],
      issuer: 'shop',
      subjectClaim: 'user',
      clockSkewSeconds: 30,
    })()
    const { identity } = await exchange.next(Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`))
    return identity ?? exchange.next(Buffer.from('\x01'))
  }

  it('accepts a signed token', async () => {
    expect(await logInWithToken({ jwks }, await signToken())).toMatchObject({ username: 'alice' })
  })

  it.each([claims.exp + 0.123_456, 1e300])(
    'converts the `exp` claim %d to an integer timestamp',
    async (exp) => {
      expect(await logInWithToken({ jwks }, await signToken({ exp }))).toMatchObject({
        expiresAtMs: expect.toSatisfy(Number.isSafeInteger),
      })
    },
  )

  it.each([
    [
      'a signature from an untrusted key',
      () => signToken({}, untrustedKeyPair),
      'signature verification failed',
    ],
    ['no signature', async () => new UnsecuredJWT(claims).encode(), 'alg'],
    ['a wrong audience', () => signToken({ aud: 'mail' }), '"aud"'],
    ['a wrong issuer', () => signToken({ iss: 'other' }), '"iss"'],
  ])('rejects a token with %s', async (_title, token, reason) => {
    await expect(logInWithToken({ jwks }, await token())).rejects.toThrow(
      new RegExp(`token is invalid.*${reason}`),
    )
  })

  it('reads the keys from a URL, and mentions `sasl.oauthbearer.jwks.endpoint.url` in the error if loading fails', async () => {
    const server = await openHttpServer({
      port: 0,
      originPolicy: 'deny-all',
      logger: silentLogger,
      routes: [{ method: 'GET', path: '/keys', handle: () => ({ body: JSON.stringify(jwks) }) }],
    })
    onTestFinished(() => server.close())
    const url = `http://127.0.0.1:${server.port}/keys`
    expect(await logInWithToken({ url }, await signToken())).toMatchObject({ username: 'alice' })
    await expect(logInWithToken({ url: `${url}/missing` }, await signToken())).rejects.toThrow(
      'jwks.endpoint.url',
    )
    await server.close()
    await expect(logInWithToken({ url }, await signToken())).rejects.toThrow('jwks.endpoint.url')
  })

  it('rejects the client if a JWKS key is invalid, and does not stop the broker', async () => {
    await expect(
      logInWithToken({ jwks: { keys: [{ ...publicKey, x: 'AAAA' }] } }, await signToken()),
    ).rejects.toMatchObject({
      errorName: 'SASL_AUTHENTICATION_FAILED',
      message: expect.stringContaining('jwks.endpoint.url'),
    })
  })
})

describe('SaslAuthentication', () => {
  it('rejects non-SASL requests until the client is authenticated', async () => {
    const { sasl } = createAuthentication(new Map([['PLAIN', PLAIN]]))
    expect(() => sasl.requireAuthenticated()).toThrow('before it was authenticated')
    await expect(sasl.authenticate(Buffer.from('\0alice\0secret'))).rejects.toThrow('select a SASL mechanism')
    sasl.selectMechanism('PLAIN')
    expect(await sasl.authenticate(Buffer.from('\0alice\0secret'))).toMatchObject({ sessionLifetimeMs: 0 })
    sasl.requireAuthenticated()
    expect(() => sasl.selectMechanism('PLAIN')).toThrow('already')
  })

  it('lists the enabled mechanisms if the client requests one that is not enabled', () => {
    const { sasl } = createAuthentication(new Map([['PLAIN', PLAIN]]))
    expect(() => sasl.selectMechanism('GSSAPI')).toThrow('GSSAPI, but the broker accepts only PLAIN')
  })

  it('expires the session after `connections.max.reauth.ms` unless the same user authenticates again', async () => {
    const twoUserMechanism = plainMechanism(
      new Map([
        ['alice', 'secret'],
        ['bob', 'other'],
      ]),
    )
    const { sasl, clock } = createAuthentication(new Map([['PLAIN', twoUserMechanism]]), 1_000)
    const logInWithPlain = async (message: string) => {
      sasl.selectMechanism('PLAIN')
      return sasl.authenticate(Buffer.from(message))
    }
    expect(await logInWithPlain('\0alice\0secret')).toMatchObject({ sessionLifetimeMs: 1_000 })
    clock.advance(900)
    await logInWithPlain('\0alice\0secret')
    clock.advance(900)
    sasl.requireAuthenticated()
    clock.advance(100)
    expect(() => sasl.requireAuthenticated()).toThrow('expired')
    await expect(logInWithPlain('\0bob\0other')).rejects.toThrow('Cannot change principals')
  })
})
