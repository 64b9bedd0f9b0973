import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { createTopic, openController, registerAndUnfenceBroker } from '../../testing/controller-fixture.ts'
import { FEATURES, type FeatureName, featureLevel, UPGRADE_TYPE } from '../metadata/features.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import { fenceBroker } from './broker-commands.ts'
import type { Controller } from './controller.ts'
import { updateFeatures } from './feature-commands.ts'

const { UPGRADE, SAFE_DOWNGRADE, UNSAFE_DOWNGRADE } = UPGRADE_TYPE
const ERROR_PREFIX = 'The update failed for all features since the following feature had an error: '

type FeatureUpdate = readonly [feature: string, level: number, upgradeType?: number]

/**
 * Submits an UpdateFeatures command. Returns `NONE` if it succeeds, and otherwise the error message without
 * `ERROR_PREFIX`.
 */
async function submitFeatureUpdates(
  controller: Controller,
  updates: readonly FeatureUpdate[],
  validateOnly = false,
) {
  try {
    await controller.submit((image) =>
      updateFeatures(
        image,
        {
          featureUpdates: updates.map(([feature, maxVersionLevel, upgradeType = UPGRADE]) => ({
            feature,
            maxVersionLevel,
            upgradeType,
          })),
          validateOnly,
        },
        { controllerId: 101 },
      ),
    )
    return 'NONE'
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    expect(error.errorName).toBe('INVALID_UPDATE_VERSION')
    return error.message.replace(ERROR_PREFIX, '')
  }
}

describe('the controller', () => {
  const getFeatureLevels = ({ image }: Controller, ...names: FeatureName[]) =>
    names.map((name) => featureLevel(image, name))

  it('enables the highest supported feature levels in a new cluster', async () => {
    const { controller } = await openController()
    await controller.submit(() => ({ records: [], response: null }))
    for (const { name, max } of FEATURES) expect(featureLevel(controller.image, name)).toBe(max)
  })

  it('downgrades and upgrades a feature', async () => {
    const { controller } = await openController()
    expect(await submitFeatureUpdates(controller, [['transaction.version', 0, SAFE_DOWNGRADE]])).toBe('NONE')
    expect(getFeatureLevels(controller, 'transaction.version')).toEqual([0])
    expect(await submitFeatureUpdates(controller, [['transaction.version', 1]])).toBe('NONE')
    expect(getFeatureLevels(controller, 'transaction.version')).toEqual([1])
  })

  it('keeps a feature disabled after a restart', async () => {
    const first = await openController()
    expect(await submitFeatureUpdates(first.controller, [['share.version', 0, SAFE_DOWNGRADE]])).toBe('NONE')
    const second = await openController({ disk: first.disk, clock: first.clock })
    await second.controller.submit(() => ({ records: [], response: null }))
    expect(getFeatureLevels(second.controller, 'share.version', 'group.version')).toEqual([0, 1])
  })

  it.each<readonly [string, FeatureUpdate, string]>([
    [
      'a level above the supported range',
      ['transaction.version', 9],
      'Invalid update version 9 for feature transaction.version. Local controller 101 only supports versions 0-2',
    ],
    [
      'a negative level',
      ['transaction.version', -1, SAFE_DOWNGRADE],
      'Invalid update version -1 for feature transaction.version. A feature version cannot be less than 0.',
    ],
    [
      'an unknown feature',
      ['bogus.version', 1],
      'Invalid update version 1 for feature bogus.version. Local controller 101 does not support this feature.',
    ],
    [
      'a lower level if the upgrade type is `UPGRADE`',
      ['transaction.version', 1],
      "Invalid update version 1 for feature transaction.version. Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade.",
    ],
    [
      'an unknown upgrade type',
      ['transaction.version', 2, 0],
      'Invalid update version 2 for feature transaction.version. The controller does not support the given upgrade type.',
    ],
    [
      'a metadata version below the supported range',
      ['metadata.version', 3, UNSAFE_DOWNGRADE],
      'Invalid update version 3 for feature metadata.version. Local controller 101 only supports versions 7-33',
    ],
    [
      'metadata version 0',
      ['metadata.version', 0, UNSAFE_DOWNGRADE],
      'Invalid update version 0 for feature metadata.version. Local controller 101 only supports versions 7-33',
    ],
    [
      'a metadata.version downgrade that could lose metadata',
      ['metadata.version', 21, SAFE_DOWNGRADE],
      'Unsupported metadata.version downgrade from 33 to 21. Refusing to perform the requested downgrade because it might delete metadata information.',
    ],
    [
      'an unsafe metadata.version downgrade that could lose metadata',
      ['metadata.version', 20, UNSAFE_DOWNGRADE],
      'Unsupported metadata.version downgrade from 33 to 20. Unsafe metadata downgrade is not supported in this version.',
    ],
  ])('rejects %s', async (_what, featureUpdate, message) => {
    const { controller } = await openController()
    expect(await submitFeatureUpdates(controller, [featureUpdate])).toBe(message)
  })

  it('rejects a downgrade to a higher level', async () => {
    const { controller } = await openController()
    await submitFeatureUpdates(controller, [['transaction.version', 1, SAFE_DOWNGRADE]])
    expect(await submitFeatureUpdates(controller, [['transaction.version', 2, SAFE_DOWNGRADE]])).toBe(
      "Invalid update version 2 for feature transaction.version. Can't downgrade to a newer version.",
    )
  })

  it('accepts a metadata.version downgrade that cannot lose metadata', async () => {
    const { controller } = await openController()
    const earlierLevel = { type: 'FeatureLevelRecord', name: 'metadata.version', featureLevel: 29 } as const
    await controller.submit(() => ({ records: [earlierLevel], response: null }))
    expect(await submitFeatureUpdates(controller, [['metadata.version', 23, SAFE_DOWNGRADE]])).toBe('NONE')
    expect(getFeatureLevels(controller, 'metadata.version')).toEqual([23])
  })

  it('does not change any feature level if one of the updates is invalid', async () => {
    const { controller } = await openController()
    const updates: FeatureUpdate[] = [
      ['transaction.version', 0, SAFE_DOWNGRADE],
      ['share.version', 7],
    ]
    expect(await submitFeatureUpdates(controller, updates)).toContain('share.version')
    expect(getFeatureLevels(controller, 'transaction.version')).toEqual([2])
  })

  it('does not change any feature level if `validateOnly` is set', async () => {
    const { controller } = await openController()
    expect(await submitFeatureUpdates(controller, [['transaction.version', 0, SAFE_DOWNGRADE]], true)).toBe(
      'NONE',
    )
    expect(getFeatureLevels(controller, 'transaction.version')).toEqual([2])
  })

  it('rejects a feature level that a registered broker does not support', async () => {
    const { controller } = await openController()
    await registerAndUnfenceBroker(controller, 1) // This broker registers without any supported features.
    await submitFeatureUpdates(controller, [['transaction.version', 0, SAFE_DOWNGRADE]])
    expect(await submitFeatureUpdates(controller, [['transaction.version', 1]])).toBe(
      'Invalid update version 1 for feature transaction.version. Broker 1 does not support this feature.',
    )
  })

  it('keeps the last replica in the ISR when eligible leader replicas are disabled', async () => {
    const fixture = await openController()
    const { controller } = fixture
    await registerAndUnfenceBroker(controller, 1)
    await createTopic(fixture, { name: 'orders' })
    await submitFeatureUpdates(controller, [['eligible.leader.replicas.version', 0, SAFE_DOWNGRADE]])
    await controller.submit((image) => fenceBroker(image, 1, controller.currentElectionPolicy()))
    expect(controller.image.topics.get('orders')?.partitions[0]).toMatchObject({
      leaderId: NO_LEADER,
      inSyncReplicas: [1],
      eligibleLeaderReplicas: [],
    })
    await registerAndUnfenceBroker(controller, 1, 'b')
    expect(controller.image.topics.get('orders')?.partitions[0]).toMatchObject({ leaderId: 1 })
  })
})
