import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { alterClientQuotas } from '../../protocol/generated/alter-client-quotas.ts'
import { alterUserScramCredentials } from '../../protocol/generated/alter-user-scram-credentials.ts'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { createAcls } from '../../protocol/generated/create-acls.ts'
import { createDelegationToken } from '../../protocol/generated/create-delegation-token.ts'
import { deleteAcls } from '../../protocol/generated/delete-acls.ts'
import { describeAcls } from '../../protocol/generated/describe-acls.ts'
import { describeClientQuotas } from '../../protocol/generated/describe-client-quotas.ts'
import { describeDelegationToken } from '../../protocol/generated/describe-delegation-token.ts'
import { describeUserScramCredentials } from '../../protocol/generated/describe-user-scram-credentials.ts'
import { expireDelegationToken } from '../../protocol/generated/expire-delegation-token.ts'
import { renewDelegationToken } from '../../protocol/generated/renew-delegation-token.ts'
import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { saslHandshake } from '../../protocol/generated/sasl-handshake.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

/** The Kafka 4 version ranges of the APIs for authentication, ACLs, tokens, quotas and credentials, by API key. */
const SECURITY_API_VERSION_RANGES: Readonly<Record<number, string>> = {
  17: '0-1',
  29: '1-3',
  30: '1-3',
  31: '1-3',
  36: '0-2',
  38: '1-3',
  39: '1-2',
  40: '1-2',
  41: '1-3',
  48: '0-1',
  49: '0-1',
  50: '0-0',
  51: '0-0',
}

describe('a broker without security', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  const getErrorNames = (items: readonly { readonly errorCode: number }[]) =>
    items.map(({ errorCode }) => errorNameOf(errorCode))

  it('advertises the security APIs, because clients use them to detect the version of the broker', async () => {
    const request = { clientSoftwareName: 'test', clientSoftwareVersion: '1' }
    const { apiKeys } = await cluster.call(apiVersions, request, { version: 4 })
    const advertisedApis = apiKeys.filter(({ apiKey }) => apiKey in SECURITY_API_VERSION_RANGES)
    expect(
      Object.fromEntries(
        advertisedApis.map(({ apiKey, minVersion, maxVersion }) => [apiKey, `${minVersion}-${maxVersion}`]),
      ),
    ).toEqual(SECURITY_API_VERSION_RANGES)
  })

  it.each([1, 2, 3])(
    'returns SECURITY_DISABLED for each ACL or filter of a v%i ACL request',
    async (version) => {
      const filter = {
        resourceTypeFilter: 1,
        resourceNameFilter: null,
        principalFilter: null,
        hostFilter: null,
      }
      const anyPermission = { operation: 1, permissionType: 1 }
      const describeResponse = await cluster.call(describeAcls, { ...filter, ...anyPermission }, { version })
      expect(getErrorNames([describeResponse])).toEqual(['SECURITY_DISABLED'])
      const acl = { resourceType: 2, resourceName: 't', principal: 'User:a', host: '*', ...anyPermission }
      const createResponse = await cluster.call(createAcls, { creations: [acl, acl] }, { version })
      expect(getErrorNames(createResponse.results)).toEqual(['SECURITY_DISABLED', 'SECURITY_DISABLED'])
      const deleteResponse = await cluster.call(
        deleteAcls,
        { filters: [{ ...filter, ...anyPermission }] },
        { version },
      )
      expect(getErrorNames(deleteResponse.filterResults)).toEqual(['SECURITY_DISABLED'])
    },
  )

  it.each([1, 2])('rejects delegation token requests on a plaintext connection in v%i', async (version) => {
    const hmac = Buffer.from('secret')
    const responses = [
      await cluster.call(createDelegationToken, { renewers: [], maxLifetimeMs: -1 }, { version }),
      await cluster.call(renewDelegationToken, { hmac, renewPeriodMs: 1 }, { version }),
      await cluster.call(expireDelegationToken, { hmac, expiryTimePeriodMs: 1 }, { version }),
      await cluster.call(describeDelegationToken, { owners: null }, { version }),
    ]
    expect(getErrorNames(responses)).toEqual(responses.map(() => 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED'))
  })

  it('rejects SASL requests with ILLEGAL_SASL_STATE', async () => {
    const handshakeResponse = await cluster.call(saslHandshake, { mechanism: 'PLAIN' }, { version: 1 })
    const authenticateResponse = await cluster.call(
      saslAuthenticate,
      { authBytes: Buffer.alloc(0) },
      { version: 2 },
    )
    expect(getErrorNames([handshakeResponse, authenticateResponse])).toEqual([
      'ILLEGAL_SASL_STATE',
      'ILLEGAL_SASL_STATE',
    ])
  })

  it.each([0, 1])('stores and returns quotas in v%i', async (version) => {
    const describeQuotas = async (
      ...components: [entityType: string, matchType: number, match: string | null][]
    ) => {
      const response = await cluster.call(
        describeClientQuotas,
        {
          components: components.map(([entityType, matchType, match]) => ({ entityType, matchType, match })),
          strict: false,
        },
        { version },
      )
      return [errorNameOf(response.errorCode), response.entries] as const
    }
    expect(await describeQuotas()).toEqual(['NONE', []])
    expect(await describeQuotas(['user', 0, 'a'], ['client-id', 1, null])).toEqual(['NONE', []])
    expect(await describeQuotas(['user', 0, null])).toEqual(['INVALID_REQUEST', null])
    expect(await describeQuotas(['user', 2, null], ['user', 1, null])).toEqual(['INVALID_REQUEST', null])
    expect(await describeQuotas(['user', 2, null], ['ip', 2, null])).toEqual(['INVALID_REQUEST', null])
    expect(await describeQuotas(['rack', 2, null])).toEqual(['UNSUPPORTED_VERSION', null])
    const entity = [{ entityType: 'user', entityName: 'a' }]
    const alterQuota = async (quotaOp: { key?: string; value: number; remove: boolean }) => {
      const ops = [{ key: 'producer_byte_rate', ...quotaOp }]
      const request = { entries: [{ entity, ops }], validateOnly: false }
      return getErrorNames((await cluster.call(alterClientQuotas, request, { version })).entries)
    }
    expect(await alterQuota({ value: 1_000, remove: false })).toEqual(['NONE'])
    expect(await alterQuota({ value: -1, remove: false })).toEqual(['INVALID_REQUEST'])
    expect(await alterQuota({ key: 'connection_creation_rate', value: 1, remove: false })).toEqual([
      'INVALID_REQUEST',
    ])
    const expectedEntries = [{ entity, values: [{ key: 'producer_byte_rate', value: 1_000 }] }]
    await cluster.until(async () => (await describeQuotas(['user', 0, 'a']))[1]?.length === 1)
    expect(await describeQuotas(['user', 0, 'a'])).toEqual(['NONE', expectedEntries])
    expect(await describeQuotas(['user', 1, null])).toEqual(['NONE', []])
    expect(await alterQuota({ value: 0, remove: true })).toEqual(['NONE'])
    await cluster.until(async () => (await describeQuotas())[1]?.length === 0)
  })

  it('stores SCRAM credentials', async () => {
    const allUsersResponse = await cluster.call(describeUserScramCredentials, { users: null }, { version: 0 })
    expect([allUsersResponse.errorCode, allUsersResponse.results]).toEqual([0, []])
    const users = ['a', 'b', 'b'].map((name) => ({ name }))
    const listedUsersResponse = await cluster.call(describeUserScramCredentials, { users }, { version: 0 })
    expect(getErrorNames(listedUsersResponse.results)).toEqual(['RESOURCE_NOT_FOUND', 'DUPLICATE_RESOURCE'])
    const secret = { iterations: 4_096, salt: Buffer.from('s'), saltedPassword: Buffer.from('p') }
    const alterResponse = await cluster.call(
      alterUserScramCredentials,
      { deletions: [{ name: 'a', mechanism: 1 }], upsertions: [{ name: 'b', mechanism: 1, ...secret }] },
      { version: 0 },
    )
    expect(getErrorNames(alterResponse.results)).toEqual(['RESOURCE_NOT_FOUND', 'NONE'])
    const empty = { name: 'c', mechanism: 1, ...secret, saltedPassword: Buffer.alloc(0) }
    const upsertions = [empty, { ...empty, name: 'd' }, { ...empty, name: 'd', mechanism: 2 }]
    const refusals = await cluster.call(
      alterUserScramCredentials,
      { deletions: [], upsertions },
      { version: 0 },
    )
    expect(getErrorNames(refusals.results)).toEqual(['UNACCEPTABLE_CREDENTIAL', 'DUPLICATE_RESOURCE'])
    const describeAll = () => cluster.call(describeUserScramCredentials, { users: null }, { version: 0 })
    await cluster.until(async () => (await describeAll()).results.length > 0)
    expect((await describeAll()).results).toMatchObject([
      { user: 'b', credentialInfos: [{ mechanism: 1, iterations: 4_096 }] },
    ])
  })
})
