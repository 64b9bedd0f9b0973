// Generated from broker/protocol/schema/40-expire-delegation-token.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Changes the expiry time of a delegation token, or expires it immediately. */
export const expireDelegationToken: ApiCodec<ExpireDelegationTokenRequest, ExpireDelegationTokenRequestInput, ExpireDelegationTokenResponse, ExpireDelegationTokenResponseInput> = {
  key: 40,
  name: 'ExpireDelegationToken',
  minVersion: 1,
  maxVersion: 2,
  firstFlexibleVersion: 2,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('ExpireDelegationTokenRequest', version, { min: 0, max: 2 })
      encodeExpireDelegationTokenRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ExpireDelegationTokenRequest', version, { min: 0, max: 2 })
      return decodeExpireDelegationTokenRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('ExpireDelegationTokenResponse', version, { min: 0, max: 2 })
      encodeExpireDelegationTokenResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ExpireDelegationTokenResponse', version, { min: 0, max: 2 })
      return decodeExpireDelegationTokenResponse(reader, version)
    },
  },
}

/** Changes the expiry time of a delegation token, or expires it immediately. */
export interface ExpireDelegationTokenRequest {
  /** HMAC of the token, which is the secret that clients use. (v0+) */
  readonly hmac: Buffer
  /** Time until the token expires, in ms. A negative value expires the token immediately. (v0+) */
  readonly expiryTimePeriodMs: Int64
}

/** Input of encode for ExpireDelegationTokenRequest. */
export interface ExpireDelegationTokenRequestInput {
  readonly hmac: Uint8Array
  readonly expiryTimePeriodMs: Int64
}

function encodeExpireDelegationTokenRequest(writer: Writer, message: ExpireDelegationTokenRequestInput, version: number): void {
  const hmac = message.hmac
  if (version === 2) writer.compactBytes(hmac)
  else writer.bytes(hmac)
  const expiryTimePeriodMs = message.expiryTimePeriodMs
  writer.int64(expiryTimePeriodMs)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeExpireDelegationTokenRequest(reader: Reader, version: number): ExpireDelegationTokenRequest {
  const hmac = (version >= 2 ? reader.compactBytes() : reader.bytes())
  const expiryTimePeriodMs = reader.int64()
  if (version === 2) reader.skipTaggedFields()
  return { hmac, expiryTimePeriodMs }
}

/** The response to ExpireDelegationToken. */
export interface ExpireDelegationTokenResponse {
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** Expiry time of the token, in ms since 1970. (v0+) */
  readonly expiryTimestampMs: Int64
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
}

/** Input of encode for ExpireDelegationTokenResponse. */
export interface ExpireDelegationTokenResponseInput {
  readonly errorCode: number
  readonly expiryTimestampMs: Int64
  readonly throttleTimeMs?: number | undefined
}

function encodeExpireDelegationTokenResponse(writer: Writer, message: ExpireDelegationTokenResponseInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const expiryTimestampMs = message.expiryTimestampMs
  writer.int64(expiryTimestampMs)
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeExpireDelegationTokenResponse(reader: Reader, version: number): ExpireDelegationTokenResponse {
  const errorCode = reader.int16()
  const expiryTimestampMs = reader.int64()
  const throttleTimeMs = reader.int32()
  if (version === 2) reader.skipTaggedFields()
  return { errorCode, expiryTimestampMs, throttleTimeMs }
}
