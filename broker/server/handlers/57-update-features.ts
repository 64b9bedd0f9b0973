import { updateFeatures } from '../../protocol/generated/update-features.ts'
import { upgradeTypeOf } from '../metadata/features.ts'
import { brokerHandler } from './services.ts'

/**
 * UpdateFeatures (key 57), v0-v2. The broker forwards the request to the controller. In v0, the request has
 * the field `allowDowngrade` instead of the upgrade type. Only v0 and v1 responses list the updated features.
 */
export const updateFeaturesHandler = brokerHandler({
  api: updateFeatures,
  versions: { min: 0, max: 2 },
  async handle(request, { services, session }) {
    session.requireCluster('ALTER')
    const { timeoutMs, validateOnly, featureUpdates } = request
    const response = await services.controller.send(
      updateFeatures,
      {
        timeoutMs,
        validateOnly,
        featureUpdates: featureUpdates.map(({ allowDowngrade, ...update }) => ({
          ...update,
          upgradeType: upgradeTypeOf({ ...update, allowDowngrade }),
        })),
      },
      { timeoutMs: Math.max(1, timeoutMs) },
    )
    const appliedUpdates = response.errorCode === 0 ? featureUpdates : []
    return {
      errorCode: response.errorCode,
      errorMessage: response.errorMessage,
      results: appliedUpdates.map(({ feature }) => ({ feature, errorCode: 0, errorMessage: null })),
    }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, results: [] }),
})
