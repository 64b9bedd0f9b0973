// Generated from broker/protocol/schema/39-renew-delegation-token.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Renews a delegation token. */
export const renewDelegationToken: ApiCodec<RenewDelegationTokenRequest, RenewDelegationTokenRequestInput, RenewDelegationTokenResponse, RenewDelegationTokenResponseInput> = {
  key: 39,
  name: 'RenewDelegationToken',
  minVersion: 1,
  maxVersion: 2,
  firstFlexibleVersion: 2,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('RenewDelegationTokenRequest', version, { min: 0, max: 2 })
      encodeRenewDelegationTokenRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('RenewDelegationTokenRequest', version, { min: 0, max: 2 })
      return decodeRenewDelegationTokenRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('RenewDelegationTokenResponse', version, { min: 0, max: 2 })
      encodeRenewDelegationTokenResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('RenewDelegationTokenResponse', version, { min: 0, max: 2 })
      return decodeRenewDelegationTokenResponse(reader, version)
    },
  },
}

/** Renews a delegation token. */
export interface RenewDelegationTokenRequest {
  /** HMAC of the token, which is the secret that clients use. (v0+) */
  readonly hmac: Buffer
  /** Time until the token expires, in ms. (v0+) */
  readonly renewPeriodMs: Int64
}

/** Input of encode for RenewDelegationTokenRequest. */
export interface RenewDelegationTokenRequestInput {
  readonly hmac: Uint8Array
  readonly renewPeriodMs: Int64
}

function encodeRenewDelegationTokenRequest(writer: Writer, message: RenewDelegationTokenRequestInput, version: number): void {
  const hmac = message.hmac
  if (version === 2) writer.compactBytes(hmac)
  else writer.bytes(hmac)
  const renewPeriodMs = message.renewPeriodMs
  writer.int64(renewPeriodMs)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeRenewDelegationTokenRequest(reader: Reader, version: number): RenewDelegationTokenRequest {
  const hmac = (version >= 2 ? reader.compactBytes() : reader.bytes())
  const renewPeriodMs = reader.int64()
  if (version === 2) reader.skipTaggedFields()
  return { hmac, renewPeriodMs }
}

/** The response to RenewDelegationToken. */
export interface RenewDelegationTokenResponse {
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** Expiry time of the token, in ms since 1970. (v0+) */
  readonly expiryTimestampMs: Int64
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
}

/** Input of encode for RenewDelegationTokenResponse. */
export interface RenewDelegationTokenResponseInput {
  readonly errorCode: number
  readonly expiryTimestampMs: Int64
  readonly throttleTimeMs?: number | undefined
}

function encodeRenewDelegationTokenResponse(writer: Writer, message: RenewDelegationTokenResponseInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const expiryTimestampMs = message.expiryTimestampMs
  writer.int64(expiryTimestampMs)
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeRenewDelegationTokenResponse(reader: Reader, version: number): RenewDelegationTokenResponse {
  const errorCode = reader.int16()
  const expiryTimestampMs = reader.int64()
  const throttleTimeMs = reader.int32()
  if (version === 2) reader.skipTaggedFields()
  return { errorCode, expiryTimestampMs, throttleTimeMs }
}
