// Generated from broker/protocol/schema/72-push-telemetry.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Sends the metrics of a client to the broker. */
export const pushTelemetry: ApiCodec<PushTelemetryRequest, PushTelemetryRequestInput, PushTelemetryResponse, PushTelemetryResponseInput> = {
  key: 72,
  name: 'PushTelemetry',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('PushTelemetryRequest', version, { min: 0, max: 0 })
      encodePushTelemetryRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('PushTelemetryRequest', version, { min: 0, max: 0 })
      return decodePushTelemetryRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('PushTelemetryResponse', version, { min: 0, max: 0 })
      encodePushTelemetryResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('PushTelemetryResponse', version, { min: 0, max: 0 })
      return decodePushTelemetryResponse(reader, version)
    },
  },
}

/** Sends the metrics of a client to the broker. */
export interface PushTelemetryRequest {
  /** The client instance id. (v0+) */
  readonly clientInstanceId: Uuid
  /** The subscription id. (v0+) */
  readonly subscriptionId: number
  /** Whether this is the last push, because the client is closing. (v0+) */
  readonly terminating: boolean
  /** Compression type of the metrics. (v0+) */
  readonly compressionType: number
  /** The metrics, as an OpenTelemetry MetricsData message. (v0+) */
  readonly metrics: Buffer
}

/** Input of encode for PushTelemetryRequest. */
export interface PushTelemetryRequestInput {
  readonly clientInstanceId: Uuid
  readonly subscriptionId: number
  readonly terminating: boolean
  readonly compressionType: number
  readonly metrics: Uint8Array
}

function encodePushTelemetryRequest(writer: Writer, message: PushTelemetryRequestInput, _version: number): void {
  const clientInstanceId = message.clientInstanceId
  writer.uuid(clientInstanceId)
  const subscriptionId = message.subscriptionId
  writer.int32(subscriptionId)
  const terminating = message.terminating
  writer.boolean(terminating)
  const compressionType = message.compressionType
  writer.int8(compressionType)
  const metrics = message.metrics
  writer.compactBytes(metrics)
  writer.unsignedVarint(0)
}

function decodePushTelemetryRequest(reader: Reader, _version: number): PushTelemetryRequest {
  const clientInstanceId = reader.uuid()
  const subscriptionId = reader.int32()
  const terminating = reader.boolean()
  const compressionType = reader.int8()
  const metrics = reader.compactBytes()
  reader.skipTaggedFields()
  return { clientInstanceId, subscriptionId, terminating, compressionType, metrics }
}

/** The response to PushTelemetry. */
export interface PushTelemetryResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for PushTelemetryResponse. */
export interface PushTelemetryResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
}

function encodePushTelemetryResponse(writer: Writer, message: PushTelemetryResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  writer.unsignedVarint(0)
}

function decodePushTelemetryResponse(reader: Reader, _version: number): PushTelemetryResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode }
}
