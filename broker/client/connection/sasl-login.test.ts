import { pbkdf2Sync } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { NetworkError } from '../../base/runtime/network.ts'
import { plainMechanism } from '../../security/sasl/plain.ts'
import {
  createScramCredential,
  type ScramName,
  saltPassword,
  scramMechanism,
} from '../../security/sasl/scram.ts'
import { tcpNetwork } from '../../system/runtime/node-network.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { signAwsToken } from './aws-token.ts'
import { type SaslLogin, startExchange } from './sasl-login.ts'

const CONTEXT = {
  host: 'broker',
  route: { network: tcpNetwork, clock: systemClock },
  nowMs: Date.UTC(2026, 11, 24, 10),
}

describe('SCRAM', () => {
  const credentials = { username: 'anna, b=c', password: 'pass word ü 5µs²' }
  const authenticate = async (
    mechanism: ScramName,
    login: typeof credentials,
    changeReply = (reply: Buffer) => reply,
  ) => {
    const credential = await createScramCredential(mechanism, credentials.password)
    const identity = { username: login.username, expiresAtMs: null, isDelegationToken: false }
    const server = scramMechanism(mechanism, async (_name, { username }) =>
      username === credentials.username ? { credential, identity } : null,
    )()
    const client = startExchange({ mechanism, ...login }, CONTEXT)
    let step = await client.next()
    let authenticatedUsername: string | null = null
    while (step.done !== true) {
      const serverStep = await server.next(step.value)
      authenticatedUsername = serverStep.identity?.username ?? null
      step = await client.next(changeReply(serverStep.reply))
    }
    return authenticatedUsername
  }

  it.each(['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)(
    '%s authenticates the client and the broker to each other',
    async (name) => {
      await expect(authenticate(name, credentials)).resolves.toBe(credentials.username)
    },
  )

  it('does not normalise the password, like Java', async () => {
    const salt = Buffer.from('salt')
    const { saltedPassword } = await saltPassword('SCRAM-SHA-256', '5µs²', { salt })
    expect(saltedPassword).toEqual(pbkdf2Sync(Buffer.from('35c2b573c2b2', 'hex'), salt, 4_096, 32, 'sha256'))
  })

  it('fails with a wrong password', async () => {
    const login = { ...credentials, password: 'wrong' }
    await expect(authenticate('SCRAM-SHA-256', login)).rejects.toThrow(/invalid credentials/)
  })

  it('rejects a broker that does not know the password', async () => {
    const forgeSignature = (reply: Buffer) =>
      reply.toString().startsWith('v=') ? Buffer.from(`v=${Buffer.alloc(32).toString('base64')}`) : reply
    await expect(authenticate('SCRAM-SHA-256', credentials, forgeSignature)).rejects.toThrow(
      /SCRAM signature/,
    )
  })

  it('rejects an excessive iteration count', async () => {
    const raiseIterationCount = (reply: Buffer) =>
      Buffer.from(reply.toString().replace(/i=\d+/, 'i=99999999'))
    await expect(authenticate('SCRAM-SHA-256', credentials, raiseIterationCount)).rejects.toThrow(
      /invalid SCRAM message/,
    )
  })
})

it('PLAIN sends the user name and the password', async () => {
  const server = plainMechanism(new Map([['anna', 'secret']]))()
  const client = startExchange({ mechanism: 'PLAIN', username: 'anna', password: 'secret' }, CONTEXT)
  const firstMessage = await client.next()
  const { identity } = await server.next(firstMessage.value ?? Buffer.alloc(0))
  expect(identity?.username).toBe('anna')
})

describe('OAUTHBEARER', () => {
  const requests: { readonly authorization: string | undefined; readonly body: string }[] = []
  let reply = { status: 200, body: '' }
  let tokenUrl = ''
  const server = createServer((request, response) => {
    let body = ''
    request.on('data', (chunk) => {
      body += String(chunk)
    })
    request.on('end', () => {
      requests.push({ authorization: request.headers.authorization, body })
      response.writeHead(reply.status, { 'content-type': 'application/json' }).end(reply.body)
    })
  })
  beforeEach(async () => {
    requests.length = 0
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    tokenUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token` // a TCP server always returns an AddressInfo
  })
  afterEach(() => new Promise((resolve) => server.close(resolve)))

  const login = (clientSecret: string): SaslLogin => ({
    mechanism: 'OAUTHBEARER',
    client: { tokenUrl, clientId: 'orders', clientSecret, scope: 'kafka read' },
    extensions: ['logicalCluster=lkc-1'],
  })

  it('requests a token with client credentials, and reuses the token for later connections', async () => {
    reply = { status: 200, body: JSON.stringify({ access_token: 'abc', expires_in: 60 }) }
    const firstMessage = await startExchange(login('s:1'), CONTEXT).next()
    const secondMessage = await startExchange(login('s:1'), CONTEXT).next()
    expect(String(firstMessage.value)).toBe('n,,\x01auth=Bearer abc\x01logicalCluster=lkc-1\x01\x01')
    expect(secondMessage).toEqual(firstMessage)
    expect(requests).toEqual([
      {
        authorization: `Basic ${Buffer.from('orders:s%3A1').toString('base64')}`,
        body: 'grant_type=client_credentials&scope=kafka+read',
      },
    ])
  })

  it('requests a new token shortly before the cached token expires', async () => {
    reply = { status: 200, body: JSON.stringify({ access_token: 'abc', expires_in: 60 }) }
    let nowMs = 0
    const clock = { ...CONTEXT.route.clock, nowMs: () => nowMs }
    for (nowMs of [0, 40_000, 50_000])
      await startExchange(login('s:2'), { ...CONTEXT, route: { ...CONTEXT.route, clock } }).next()
    expect(requests).toHaveLength(2)
  })

  it('reports a server failure as a retriable error', async () => {
    reply = { status: 503, body: '' }
    await expect(startExchange(login('s:4'), CONTEXT).next()).rejects.toBeInstanceOf(NetworkError)
  })

  it.each([
    [401, '{"error":"invalid_client","error_description":"Wrong secret"}', 'Wrong secret'],
    [500, '<html>', 'HTTP status 500'],
    [200, '{"token":"abc"}', 'HTTP status 200'],
  ])('throws if the response has status %i and contains no token', async (status, body, reason) => {
    reply = { status, body }
    const expectedMessage = `The token endpoint ${tokenUrl} returned no token: ${reason}`
    await expect(startExchange(login('s:3'), CONTEXT).next()).rejects.toThrow(expectedMessage)
  })
})

// The expected signatures are from aws-msk-iam-sasl-signer-python 1.0.2 for the same credentials and time.
it.each([
  ['', 'fff4875099b6f2278c6c137e64bee99b4831235996cc8c9b5e0dd9e6415e5f6e'],
  ['session/token+==', 'c56fdb076aee8feadd8f49b6a16a1f5dc0fdaadc64bc9e6acd1e464ed352eea8'],
])('signs a token for Amazon MSK like the AWS library (session token "%s")', (sessionToken, signature) => {
  const credentials = {
    region: 'eu-central-1',
    accessKeyId: 'AKIAEXAMPLE',
    secretAccessKey: 'secret/key+example',
  }
  const token = signAwsToken({ ...credentials, sessionToken }, CONTEXT)
  const url = new URL(Buffer.from(token, 'base64url').toString())
  expect(url.searchParams.get('X-Amz-Signature')).toBe(signature)
})
