/**
 * Negotiates the API versions that both the broker and this client support.
 *
 * The first request is ApiVersions version 3. Brokers before Kafka 2.4 respond in version 0 with UNSUPPORTED_VERSION
 * or close the connection. The client then sends the request in version 0. Source: KIP-511.
 */

import { type ApiVersionsResponse, apiVersions } from '../protocol/generated/api-versions.ts'
import { type AnyApiCodec, errorCode, KafkaError } from '../protocol/index.ts'
import { KAFKA_ABILITIES, type KafkaAbility } from './abilities.ts'
import type { ClientConnection } from './connection/client-connection.ts'
import { throwIfError } from './failures.ts'

const FIRST_REQUESTED_VERSION = 3
/** Name and version of this client in ApiVersions. A test keeps the version equal to that of the package. */
export const CLIENT_SOFTWARE = { clientSoftwareName: 'loupe', clientSoftwareVersion: '0.10.0' }

/** The supported versions and features of one broker. */
class BrokerVersions {
  /** Finalized feature levels of the cluster, for example of `metadata.version`. */
  readonly features: ReadonlyMap<string, number>
  readonly #versionRangeByApiKey: ReadonlyMap<number, { readonly min: number; readonly max: number }>

  constructor(response: Pick<ApiVersionsResponse, 'apiKeys' | 'finalizedFeatures'>) {
    this.#versionRangeByApiKey = new Map(
      response.apiKeys.map((entry) => [entry.apiKey, { min: entry.minVersion, max: entry.maxVersion }]),
    )
    this.features = new Map(response.finalizedFeatures.map((entry) => [entry.name, entry.maxVersionLevel]))
  }

  /** True if the broker advertises the API. */
  has({ key }: Pick<AnyApiCodec, 'key'>): boolean {
    return this.#versionRangeByApiKey.has(key)
  }

  /** True if the broker advertises the version that the ability needs. */
  hasAbility(ability: KafkaAbility): boolean {
    const { apiKey, version } = KAFKA_ABILITIES[ability]
    return (this.#versionRangeByApiKey.get(apiKey)?.max ?? -1) >= version
  }

  /**
   * Returns the highest version that the client and the broker support, up to `maxVersion`. @throws KafkaError
   * UNSUPPORTED_VERSION if there is no such version.
   */
  selectVersion(
    api: Pick<AnyApiCodec, 'key' | 'name' | 'minVersion' | 'maxVersion'>,
    maxVersion?: number,
  ): number {
    const brokerRange = this.#versionRangeByApiKey.get(api.key)
    if (brokerRange === undefined) {
      throw new KafkaError('UNSUPPORTED_VERSION', `The broker does not support ${api.name}`)
    }
    const version = Math.min(api.maxVersion, brokerRange.max, maxVersion ?? api.maxVersion)
    if (version >= Math.max(api.minVersion, brokerRange.min)) return version
    throw new KafkaError(
      'UNSUPPORTED_VERSION',
      `The broker supports ${api.name} in versions ${brokerRange.min} to ${brokerRange.max}; ` +
        `versions ${api.minVersion} to ${Math.min(api.maxVersion, maxVersion ?? api.maxVersion)} are required`,
    )
  }
}

/** An open connection, and the API versions that its broker supports. */
export interface OpenConnection {
  readonly connection: ClientConnection
  readonly versions: BrokerVersions
}

/**
 * Opens a connection and requests the supported versions. On failure, rejects with the error of `options.open`, or with
 * a KafkaError.
 */
export async function negotiateVersions(options: {
  readonly open: () => Promise<ClientConnection>
  readonly timeoutMs: number
  readonly signal: AbortSignal
}): Promise<OpenConnection> {
  let connection = await options.open()
  try {
    let response = await requestVersions(connection, FIRST_REQUESTED_VERSION, options)
    if (response === null) {
      if (connection.isClosed) connection = await options.open()
      response = await requestVersions(connection, 0, options)
    }
    if (response === null)
      throw new KafkaError('UNSUPPORTED_VERSION', 'The broker does not support ApiVersions')
    throwIfError(response.errorCode)
    return { connection, versions: new BrokerVersions(response) }
  } catch (error) {
    connection.close()
    throw error
  }
}

/** Sends one ApiVersions request. Returns null if the broker does not support this version of the request. */
async function requestVersions(
  connection: ClientConnection,
  version: number,
  options: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<ApiVersionsResponse | null> {
  try {
    const response = await connection.send(
      apiVersions,
      version >= FIRST_REQUESTED_VERSION ? CLIENT_SOFTWARE : {},
      {
        version,
        timeoutMs: options.timeoutMs,
        signal: options.signal,
      },
    )
    return response.errorCode === errorCode('UNSUPPORTED_VERSION') ? null : response
  } catch (error) {
    // A broker that does not support version 3 either responds in version 0, which causes a decoding error here, or
    // closes the connection.
    if (version === 0 || !(error instanceof KafkaError)) throw error
    if (error.errorName === 'REQUEST_TIMED_OUT') throw error
    return null
  }
}
