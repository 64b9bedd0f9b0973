/** Apart from `header.ts`, because it loads the codecs of all APIs, which a client does not need. */
import { apiByKey } from './generated/table.ts'
import { type RequestHeader, requestHeaderVersion } from './header.ts'
import type { Reader } from './reader.ts'

/** Reads a request header. Reads no tagged fields for an unknown API. @throws KafkaError INVALID_REQUEST. */
export function decodeRequestHeader(reader: Reader): RequestHeader {
  const apiKey = reader.int16()
  const apiVersion = reader.int16()
  const correlationId = reader.int32()
  const api = apiByKey.get(apiKey) ?? { key: apiKey, firstFlexibleVersion: Number.POSITIVE_INFINITY }
  const headerVersion = requestHeaderVersion(api, apiVersion)
  const clientId = headerVersion === 0 ? null : reader.nullableString()
  if (headerVersion === 2) reader.skipTaggedFields()
  return { apiKey, apiVersion, correlationId, clientId }
}
