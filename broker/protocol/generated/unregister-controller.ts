// Generated from broker/protocol/schema/94-unregister-controller.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Removes the registration of a controller (KIP-1312). */
export const unregisterController: ApiCodec<UnregisterControllerRequest, UnregisterControllerRequestInput, UnregisterControllerResponse, UnregisterControllerResponseInput> = {
  key: 94,
  name: 'UnregisterController',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('UnregisterControllerRequest', version, { min: 0, max: 0 })
      encodeUnregisterControllerRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('UnregisterControllerRequest', version, { min: 0, max: 0 })
      return decodeUnregisterControllerRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('UnregisterControllerResponse', version, { min: 0, max: 0 })
      encodeUnregisterControllerResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('UnregisterControllerResponse', version, { min: 0, max: 0 })
      return decodeUnregisterControllerResponse(reader, version)
    },
  },
}

/** Removes the registration of a controller (KIP-1312). */
export interface UnregisterControllerRequest {
  /** The controller id. (v0+) */
  readonly controllerId: number
}

/** Input of encode for UnregisterControllerRequest. */
export interface UnregisterControllerRequestInput {
  readonly controllerId: number
}

function encodeUnregisterControllerRequest(writer: Writer, message: UnregisterControllerRequestInput, _version: number): void {
  const controllerId = message.controllerId
  writer.int32(controllerId)
  writer.unsignedVarint(0)
}

function decodeUnregisterControllerRequest(reader: Reader, _version: number): UnregisterControllerRequest {
  const controllerId = reader.int32()
  reader.skipTaggedFields()
  return { controllerId }
}

/** The response to UnregisterController. */
export interface UnregisterControllerResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for UnregisterControllerResponse. */
export interface UnregisterControllerResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeUnregisterControllerResponse(writer: Writer, message: UnregisterControllerResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeUnregisterControllerResponse(reader: Reader, _version: number): UnregisterControllerResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage }
}
