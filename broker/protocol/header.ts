import type { AnyApiCodec } from './codec.ts'
import type { Reader } from './reader.ts'
import type { Writer } from './writer.ts'

/**
 * Headers of requests and responses. The API version determines the header version. In flexible versions, the
 * header also has tagged fields. Flexible versions have two exceptions. First, the client id is never encoded as a
 * compact string. Second, ApiVersions responses always use header version 0, because the client does not know the
 * supported versions yet.
 */

/** ControlledShutdown version 0 is the only request with header version 0. */
const CONTROLLED_SHUTDOWN_KEY = 7
const API_VERSIONS_KEY = 18

/** The header of a request. */
export interface RequestHeader {
  readonly apiKey: number
  readonly apiVersion: number
  /** A number that the client chooses. The response contains the same number. */
  readonly correlationId: number
  readonly clientId: string | null
}

/** The properties of an API that determine its header version. */
export type ApiHeaderInfo = Pick<AnyApiCodec, 'key' | 'firstFlexibleVersion'>

/** Returns the version of the request header: 2 for flexible versions. */
export function requestHeaderVersion(api: ApiHeaderInfo, apiVersion: number): 0 | 1 | 2 {
  if (api.key === CONTROLLED_SHUTDOWN_KEY && apiVersion === 0) return 0
  return apiVersion >= api.firstFlexibleVersion ? 2 : 1
}

/** Returns the version of the response header: 1 for flexible versions, except for ApiVersions. */
export function responseHeaderVersion(api: ApiHeaderInfo, apiVersion: number): 0 | 1 {
  return api.key !== API_VERSIONS_KEY && apiVersion >= api.firstFlexibleVersion ? 1 : 0
}

/** Writes the header of a request to `api`. */
export function encodeRequestHeader(
  writer: Writer,
  api: ApiHeaderInfo,
  header: Omit<RequestHeader, 'apiKey'>,
): void {
  const headerVersion = requestHeaderVersion(api, header.apiVersion)
  writer.int16(api.key)
  writer.int16(header.apiVersion)
  writer.int32(header.correlationId)
  if (headerVersion > 0) writer.nullableString(header.clientId)
  if (headerVersion === 2) writer.unsignedVarint(0)
}

/** Reads a response header and returns the correlation id. @throws KafkaError INVALID_REQUEST. */
export function decodeResponseHeader(reader: Reader, api: ApiHeaderInfo, apiVersion: number): number {
  const correlationId = reader.int32()
  if (responseHeaderVersion(api, apiVersion) === 1) reader.skipTaggedFields()
  return correlationId
}

/** Writes the header of the response to `request`. */
export function encodeResponseHeader(
  writer: Writer,
  api: ApiHeaderInfo,
  request: Pick<RequestHeader, 'apiVersion' | 'correlationId'>,
): void {
  writer.int32(request.correlationId)
  if (responseHeaderVersion(api, request.apiVersion) === 1) writer.unsignedVarint(0)
}
