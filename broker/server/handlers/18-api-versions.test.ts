import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { apiByKey } from '../../protocol/generated/table.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { brokerHandlerTable, controllerHandlerTable } from './table.ts'

const CONTROLLER_ID = 101

describe('ApiVersions', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  const clientSoftware = { clientSoftwareName: 'apache-kafka-java', clientSoftwareVersion: '4.1.0' }
  const sendApiVersions = (version: number, request: object = {}, broker = 1) =>
    cluster.call(apiVersions, { ...(version >= 3 ? clientSoftware : {}), ...request }, { version, broker })

  it.each([0, 1, 2, 3, 4, 5])(
    'returns exactly the versions that the listener supports in v%i',
    async (version) => {
      const { errorCode, apiKeys } = await sendApiVersions(version)
      expect(errorCode).toBe(0)
      expect(apiKeys.map(({ apiKey }) => apiKey)).toEqual(
        [...brokerHandlerTable.keys()].sort((a, b) => a - b),
      )
      for (const { apiKey, minVersion, maxVersion } of apiKeys) {
        expect({ min: minVersion, max: maxVersion }).toEqual(brokerHandlerTable.get(apiKey)?.versions)
      }
    },
  )

  it.each([
    ['NONE', 'memory-cluster-000000A', 1],
    ['REBOOTSTRAP_REQUIRED', 'memory-cluster-000000A', 2],
    ['REBOOTSTRAP_REQUIRED', 'other', 1],
    ['INVALID_REQUEST', null, 1],
  ])('answers %s to a client that expects the cluster %s and node %i', async (name, clusterId, nodeId) => {
    expect(errorNameOf((await sendApiVersions(5, { clusterId, nodeId })).errorCode)).toBe(name)
  })

  it('advertises Produce v0 as the minimum version, because librdkafka requires it', async () => {
    const { apiKeys } = await sendApiVersions(0)
    expect(apiKeys.find(({ apiKey }) => apiKey === 0)).toMatchObject({ minVersion: 0 })
  })

  it('advertises only APIs that have a codec', () => {
    for (const table of [brokerHandlerTable, controllerHandlerTable]) {
      for (const { api, versions } of table.values()) {
        expect(apiByKey.get(api.key)).toBe(api)
        expect(versions.min).toBeGreaterThanOrEqual(api.minVersion)
        expect(versions.max).toBeLessThanOrEqual(api.maxVersion)
      }
    }
  })

  it('returns the controller APIs on the controller listener', async () => {
    const { apiKeys } = await sendApiVersions(4, {}, CONTROLLER_ID)
    expect(apiKeys.map(({ apiKey }) => apiKey)).toEqual(
      [...controllerHandlerTable.keys()].sort((a, b) => a - b),
    )
  })

  it.each([
    ['an empty name', { clientSoftwareName: '' }],
    ['a name that starts with a dash', { clientSoftwareName: '-kafka' }],
    ['a name that ends with a dot', { clientSoftwareName: 'kafka.' }],
    ['a name with a space', { clientSoftwareName: 'my kafka' }],
    ['an empty version', { clientSoftwareVersion: '' }],
    ['a version with a line break', { clientSoftwareVersion: '1\n' }],
    ['a version with characters outside ASCII', { clientSoftwareVersion: 'é' }],
  ])('rejects client software that has %s', async (_what, request) => {
    for (const version of [3, 4]) {
      expect(errorNameOf((await sendApiVersions(version, request)).errorCode)).toBe('INVALID_REQUEST')
    }
  })

  it.each(['a', 'a-b.c', 'A1', 'librdkafka', '1.0.0-SNAPSHOT'])(
    'accepts %s as the client software name and version',
    async (text) => {
      expect(
        (await sendApiVersions(3, { clientSoftwareName: text, clientSoftwareVersion: text })).errorCode,
      ).toBe(0)
    },
  )
})
