import { api, array, bool, clampedInt64, int16, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const apiVersions = api({
  key: 18,
  name: 'ApiVersions',
  doc: 'Returns the supported versions of each API, and the feature levels of the cluster.',
  versions: '0-5',
  flexible: '3+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds the name and version of the client software (KIP-511) and features (KIP-584). The response header remains version 0.',
    4: 'Allows supported features whose minimum version is 0 (KAFKA-17011).',
    5: 'The client names the cluster and the node that it expects (KIP-1242).',
  },
  errors: ['UNSUPPORTED_VERSION', 'INVALID_REQUEST', 'REBOOTSTRAP_REQUIRED'],
  request: {
    clientSoftwareName: string('3+', 'Name of the client library.', { ignorable: true }),
    clientSoftwareVersion: string('3+', 'Version of the client library.', { ignorable: true }),
    clusterId: string('5+', 'The expected cluster, or null.', {
      nullable: '5+',
      default: null,
      ignorable: true,
    }),
    nodeId: int32('5+', 'The expected node, or -1.', { default: -1, ignorable: true }),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    apiKeys: array(
      struct({
        apiKey: int16('0+', 'The API key.'),
        minVersion: int16('0+', 'The minimum supported version.'),
        maxVersion: int16('0+', 'The maximum supported version.'),
      }),
      '0+',
      'The supported APIs.',
    ),
    throttleTimeMs: throttleTimeMs('1+'),
    supportedFeatures: array(
      struct({
        name: string('0+', 'The feature name.'),
        minVersion: int16('0+', 'The minimum supported level.'),
        maxVersion: int16('0+', 'The maximum supported level.'),
      }),
      '3+',
      'The features that the node supports.',
      { tag: 0, ignorable: true },
    ),
    finalizedFeaturesEpoch: clampedInt64('3+', 'Epoch of the finalized features, or -1 if it is unknown.', {
      tag: 1,
      default: -1,
      ignorable: true,
    }),
    finalizedFeatures: array(
      struct({
        name: string('0+', 'The feature name.'),
        maxVersionLevel: int16('0+', 'The maximum finalized level.'),
        minVersionLevel: int16('0+', 'The minimum finalized level.'),
      }),
      '3+',
      'The finalized features of the cluster.',
      { tag: 2, ignorable: true },
    ),
    zkMigrationReady: bool('3+', 'Whether a migration from ZooKeeper can start. Always false.', {
      tag: 3,
      default: false,
      ignorable: true,
    }),
  },
})
