import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClientConnection } from '../../client/connection/client-connection.ts'
import { createDelegationToken } from '../../protocol/generated/create-delegation-token.ts'
import { describeDelegationToken } from '../../protocol/generated/describe-delegation-token.ts'
import { expireDelegationToken } from '../../protocol/generated/expire-delegation-token.ts'
import { renewDelegationToken } from '../../protocol/generated/renew-delegation-token.ts'
import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { saslHandshake } from '../../protocol/generated/sasl-handshake.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { authenticateWithScram } from '../../testing/scram-client.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'

const MECHANISM = 'SCRAM-SHA-256'

describe('delegation tokens', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({
      security: {
        protocol: 'SASL_PLAINTEXT',
        listeners: [],
        interBroker: { name: 'SASL_PLAINTEXT', protocol: 'SASL_PLAINTEXT' },
        controller: { name: 'CONTROLLER', protocol: 'SASL_PLAINTEXT' },
        internal: { username: 'node', password: 'node-secret' },
        users: { alice: 'alice-secret', bob: 'bob-secret' },
      },
      configs: {
        'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
        'sasl.enabled.mechanisms': `PLAIN,${MECHANISM}`,
        'delegation.token.secret.key': 'key-of-the-cluster',
      },
    })
  })
  afterAll(() => cluster.stop())

  const createTokenAs = async (user: string, ownerPrincipalName: string | null = null) => {
    const owner = { ownerPrincipalType: 'User', ownerPrincipalName }
    const renewers = [{ principalType: 'User', principalName: 'bob' }]
    return cluster.call(
      createDelegationToken,
      { ...owner, renewers, maxLifetimeMs: -1 },
      { version: 3, user },
    )
  }
  const listTokensAs = async (user: string) =>
    (await cluster.call(describeDelegationToken, { owners: null }, { version: 3, user })).tokens

  /** Authenticates with a token and returns the connection. */
  async function connectWithToken(tokenId: string, hmac: Buffer): Promise<ClientConnection> {
    const connection = await ClientConnection.open(
      { clock: systemClock, network: cluster.network },
      { host: '127.0.0.1', port: cluster.portOf(1), clientId: 'token', connectTimeoutMs: WAIT_TIMEOUT_MS },
    )
    await connection.send(saslHandshake, { mechanism: MECHANISM }, { version: 1, timeoutMs: WAIT_TIMEOUT_MS })
    const sendAuthBytes = async (authBytes: Buffer) => {
      const reply = await connection.send(
        saslAuthenticate,
        { authBytes },
        { version: 2, timeoutMs: WAIT_TIMEOUT_MS },
      )
      expect(reply.errorMessage).toBeNull()
      return reply.authBytes
    }
    const user = {
      mechanism: MECHANISM,
      username: tokenId,
      password: hmac.toString('base64'),
      isDelegationToken: true,
    } as const
    expect(await authenticateWithScram(sendAuthBytes, user)).toBe(true)
    return connection
  }

  it('authenticates a token holder as the token’s owner, but does not let the holder create more tokens', async () => {
    const token = await createTokenAs('alice')
    expect(token).toMatchObject({
      errorCode: 0,
      principalName: 'alice',
      tokenRequesterPrincipalName: 'alice',
    })
    await cluster.until(async () => (await listTokensAs('alice')).length === 1)
    expect(await listTokensAs('bob')).toMatchObject([{ principalName: 'alice', tokenId: token.tokenId }])
    const owners = [{ principalType: 'User', principalName: 'bob' }]
    const { tokens } = await cluster.call(describeDelegationToken, { owners }, { version: 3, user: 'alice' })
    expect(tokens, 'a renewer counts as an owner').toHaveLength(1)
    const connection = await connectWithToken(token.tokenId, token.hmac)
    const request = { renewers: [], maxLifetimeMs: -1 }
    const deniedResponse = await connection.send(createDelegationToken, request, {
      version: 2,
      timeoutMs: WAIT_TIMEOUT_MS,
    })
    expect(errorNameOf(deniedResponse.errorCode)).toBe('DELEGATION_TOKEN_REQUEST_NOT_ALLOWED')
    connection.close()
  })

  it('lets only the owner and the renewers renew or expire a token', async () => {
    const { hmac, maxTimestampMs } = await createTokenAs('bob')
    const renewRequest = { hmac, renewPeriodMs: 1_000 }
    const deniedResponse = await cluster.call(renewDelegationToken, renewRequest, {
      version: 2,
      user: 'alice',
    })
    expect(errorNameOf(deniedResponse.errorCode)).toBe('DELEGATION_TOKEN_OWNER_MISMATCH')
    const renewResponse = await cluster.call(renewDelegationToken, renewRequest, { version: 2, user: 'bob' })
    expect(renewResponse.errorCode).toBe(0)
    expect(renewResponse.expiryTimestampMs).toBeLessThan(Number(maxTimestampMs))
    const expireRequest = { hmac, expiryTimePeriodMs: -1 }
    expect(
      (await cluster.call(expireDelegationToken, expireRequest, { version: 2, user: 'bob' })).errorCode,
    ).toBe(0)
    const secondExpireResponse = await cluster.call(expireDelegationToken, expireRequest, {
      version: 2,
      user: 'bob',
    })
    expect(errorNameOf(secondExpireResponse.errorCode)).toBe('DELEGATION_TOKEN_NOT_FOUND')
  })

  it('requires the CREATE_TOKENS permission to create a token for another user', async () => {
    const { errorCode } = await createTokenAs('alice', 'bob')
    expect(errorNameOf(errorCode)).toBe('DELEGATION_TOKEN_AUTHORIZATION_FAILED')
  })
})
