import { advertisedVersions, type KafkaRelease, type VersionRange } from '../../model/index.ts'
import {
  type ApiVersionsRequest,
  type ApiVersionsResponseInput,
  apiVersions,
} from '../../protocol/generated/api-versions.ts'
import { errorCode } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { finalizedFeatures, supportedFeatures } from '../metadata/features.ts'
import { answeredVersions, type HandlerTable, type RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** First version in which the client sends the name of its software. */
const FIRST_VERSION_WITH_CLIENT_SOFTWARE = 3

const SOFTWARE_NAME_OR_VERSION_PATTERN = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/

/** The versions of ApiVersions that the broker supports. */
export const API_VERSIONS_RANGE: VersionRange = { min: 0, max: 5 }

/** First version whose clients support features with minimum level 0 (KAFKA-17011). */
const FIRST_VERSION_WITH_LEVEL_ZERO = 4

/**
 * ApiVersions (key 18), v0-v5. The response is built from the listener's handler table, so it lists only the API
 * versions that the broker implements. If the cluster emulates an older Kafka release (`--kafka-version`), clients see
 * fewer versions, but brokers and controllers can still use all versions with each other. If the ApiVersions request
 * itself has an unknown version, the broker responds in version 0 with error 35 (UNSUPPORTED_VERSION).
 */
export const apiVersionsHandler = brokerHandler({
  api: apiVersions,
  versions: API_VERSIONS_RANGE,
  handle: (request, context) =>
    refuseMisroutedClient(request, context.services) ??
    apiVersionsResponse(request, context, {
      handlers: context.services.handlers(),
      image: context.services.image,
      release: context.services.release,
    }),
})

/** A client with old metadata can reach another broker or cluster at the same address (KIP-1242). */
function refuseMisroutedClient(
  { clusterId, nodeId }: ApiVersionsRequest,
  services: BrokerServices,
): ApiVersionsResponseInput | null {
  if ((clusterId === null) !== (nodeId === -1))
    return { errorCode: errorCode('INVALID_REQUEST'), apiKeys: [] }
  if (clusterId === null || (clusterId === services.clusterId && nodeId === services.brokerId)) return null
  return { errorCode: errorCode('REBOOTSTRAP_REQUIRED'), apiKeys: [] }
}

/** Builds the ApiVersions response from the handler table of a listener. */
export function apiVersionsResponse(
  request: ApiVersionsRequest,
  context: Pick<RequestContext<unknown>, 'version' | 'session'>,
  source: {
    readonly handlers: HandlerTable<never>
    readonly image: ClusterImage
    readonly release: KafkaRelease
  },
): ApiVersionsResponseInput {
  if (context.version >= FIRST_VERSION_WITH_CLIENT_SOFTWARE) {
    const { clientSoftwareName, clientSoftwareVersion } = request
    if (
      !SOFTWARE_NAME_OR_VERSION_PATTERN.test(clientSoftwareName) ||
      !SOFTWARE_NAME_OR_VERSION_PATTERN.test(clientSoftwareVersion)
    ) {
      return { errorCode: errorCode('INVALID_REQUEST'), apiKeys: [] }
    }
    context.session.software = { name: clientSoftwareName, version: clientSoftwareVersion }
  }
  return {
    errorCode: 0,
    apiKeys: advertisedApiVersions(source.handlers, source.release),
    supportedFeatures: supportedFeatures(source.release)
      .filter(({ min }) => min > 0 || context.version >= FIRST_VERSION_WITH_LEVEL_ZERO)
      .map(({ name, min, max }) => ({ name, minVersion: min, maxVersion: max })),
    finalizedFeaturesEpoch: source.image.lastOffset,
    finalizedFeatures: finalizedFeatures(source.image, source.release).map(({ name, level }) => ({
      name,
      maxVersionLevel: level,
      minVersionLevel: level,
    })),
  }
}

/** Returns the version range of each API that the release supports, sorted by API key. */
export function advertisedApiVersions(
  handlers: HandlerTable<never>,
  release: KafkaRelease,
): { apiKey: number; minVersion: number; maxVersion: number }[] {
  return [...handlers.values()]
    .flatMap((handler) => {
      const { api } = handler
      const range = advertisedVersions(release, api.key, answeredVersions(handler, release))
      return range === null ? [] : [{ apiKey: api.key, minVersion: range.min, maxVersion: range.max }]
    })
    .sort((a, b) => a.apiKey - b.apiKey)
}
