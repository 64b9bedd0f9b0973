import { api, array, bool, int8, int16, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const updateFeatures = api({
  key: 57,
  name: 'UpdateFeatures',
  doc: 'Changes the finalized levels of features.',
  versions: '0-2',
  flexible: '0+',
  notes: {
    1: 'Adds safe and unsafe downgrades, and validation without changes (KIP-778).',
    2: 'Removes the results for individual features (KIP-1022).',
  },
  errors: [
    'FEATURE_UPDATE_FAILED',
    'INVALID_UPDATE_VERSION',
    'INVALID_REQUEST',
    'CLUSTER_AUTHORIZATION_FAILED',
    'NOT_CONTROLLER',
  ],
  request: {
    timeoutMs: int32('0+', 'Maximum time to wait for the result, in ms.', { default: 60000 }),
    featureUpdates: array(
      struct({
        feature: string('0+', 'The feature name.'),
        maxVersionLevel: int16('0+', 'The new finalized level. A value below 1 disables the feature.'),
        allowDowngrade: bool('0', 'Whether the level may be lower than the current level.', {
          ignorable: true,
        }),
        upgradeType: int8('1+', 'Type of the change: 1 upgrade, 2 safe downgrade, 3 unsafe downgrade.', {
          default: 1,
          ignorable: true,
        }),
      }),
      '0+',
      'The feature changes.',
    ),
    validateOnly: bool('1+', 'Whether to validate the request without making changes.', { default: false }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    results: array(
      struct({
        feature: string('0+', 'The feature name.'),
        errorCode: errorCode('0+', 'the feature'),
        errorMessage: errorMessage('0+'),
      }),
      '0-1',
      'The result for each feature.',
      { ignorable: true },
    ),
  },
})
