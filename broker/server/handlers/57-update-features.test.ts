import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { updateFeatures } from '../../protocol/generated/update-features.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('UpdateFeatures', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
  })
  afterAll(() => cluster.stop())

  const sendUpdateFeatures = (version: number, updateOverrides: object, requestOverrides: object = {}) =>
    cluster.call(
      updateFeatures,
      {
        timeoutMs: 5_000,
        featureUpdates: [{ feature: 'transaction.version', maxVersionLevel: 1, ...updateOverrides }],
        ...requestOverrides,
      },
      { version },
    )

  const requestApiVersions = (broker: number, version = 4) =>
    cluster.call(apiVersions, { clientSoftwareName: 'test', clientSoftwareVersion: '1' }, { version, broker })

  const fetchTransactionVersion = async (broker: number) => {
    const { finalizedFeatures } = await requestApiVersions(broker)
    return finalizedFeatures.find(({ name }) => name === 'transaction.version')?.maxVersionLevel
  }

  it.each([
    [0, { allowDowngrade: true }, { allowDowngrade: false }],
    [1, { upgradeType: 2 }, { upgradeType: 1 }],
    [2, { upgradeType: 2 }, { upgradeType: 1 }],
  ])(
    'changes a feature level on every broker and increases the finalized features epoch in v%i',
    async (version, downgradeFields, upgradeFields) => {
      const { finalizedFeaturesEpoch: epochBefore } = await requestApiVersions(1)
      const downgradeResponse = await sendUpdateFeatures(version, downgradeFields)
      expect(errorNameOf(downgradeResponse.errorCode)).toBe('NONE')
      expect(downgradeResponse.results.map(({ feature }) => feature)).toEqual(
        version < 2 ? ['transaction.version'] : [],
      )
      for (const broker of [1, 2])
        await cluster.until(async () => (await fetchTransactionVersion(broker)) === 1)
      expect((await requestApiVersions(1)).finalizedFeaturesEpoch).toBeGreaterThan(epochBefore)
      const upgradeResponse = await sendUpdateFeatures(version, { ...upgradeFields, maxVersionLevel: 2 })
      expect(errorNameOf(upgradeResponse.errorCode)).toBe('NONE')
      for (const broker of [1, 2])
        await cluster.until(async () => (await fetchTransactionVersion(broker)) === 2)
    },
  )

  it('returns the reason why an update is invalid', async () => {
    const response = await sendUpdateFeatures(2, { maxVersionLevel: 9, upgradeType: 1 })
    expect(errorNameOf(response.errorCode)).toBe('INVALID_UPDATE_VERSION')
    expect(response.errorMessage).toContain('Local controller 101 only supports versions 0-2')
  })

  it('omits disabled features from `finalizedFeatures`, and before ApiVersions v4 omits features with minimum level 0 from `supportedFeatures`', async () => {
    await sendUpdateFeatures(
      2,
      { feature: 'share.version', maxVersionLevel: 0, upgradeType: 2 },
      { validateOnly: false },
    )
    await cluster.until(
      async () =>
        !(await requestApiVersions(1)).finalizedFeatures.some(({ name }) => name === 'share.version'),
    )
    expect((await requestApiVersions(1)).supportedFeatures.map(({ name }) => name)).toContain('share.version')
    expect((await requestApiVersions(1, 3)).supportedFeatures.map(({ name }) => name)).toEqual([
      'metadata.version',
    ])
  })
})
