// Generated from broker/protocol/schema/22-init-producer-id.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Assigns a producer id and a producer epoch. */
export const initProducerId: ApiCodec<InitProducerIdRequest, InitProducerIdRequestInput, InitProducerIdResponse, InitProducerIdResponseInput> = {
  key: 22,
  name: 'InitProducerId',
  minVersion: 0,
  maxVersion: 5,
  firstFlexibleVersion: 2,
  request: {
    encode(writer, message, version) {
      checkVersion('InitProducerIdRequest', version, { min: 0, max: 5 })
      encodeInitProducerIdRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('InitProducerIdRequest', version, { min: 0, max: 5 })
      return decodeInitProducerIdRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('InitProducerIdResponse', version, { min: 0, max: 5 })
      encodeInitProducerIdResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('InitProducerIdResponse', version, { min: 0, max: 5 })
      return decodeInitProducerIdResponse(reader, version)
    },
  },
}

/** Assigns a producer id and a producer epoch. */
export interface InitProducerIdRequest {
  /** The transactional id, or null if the producer is not transactional. (v0+) */
  readonly transactionalId: string | null
  /** Transaction timeout, in ms. The coordinator aborts a transaction that stays open longer than this. (v0+) */
  readonly transactionTimeoutMs: number
  /** The current producer id, or -1 if there is none. (v3+) */
  readonly producerId: number
  /** The current producer epoch, or -1 if there is none. (v3+) */
  readonly producerEpoch: number
}

/** Input of encode for InitProducerIdRequest. */
export interface InitProducerIdRequestInput {
  readonly transactionalId: string | null
  readonly transactionTimeoutMs: number
  readonly producerId?: number | undefined
  readonly producerEpoch?: number | undefined
}

function encodeInitProducerIdRequest(writer: Writer, message: InitProducerIdRequestInput, version: number): void {
  const transactionalId = message.transactionalId
  if (version >= 2) writer.compactNullableString(transactionalId)
  else writer.nullableString(transactionalId)
  const transactionTimeoutMs = message.transactionTimeoutMs
  writer.int32(transactionTimeoutMs)
  const producerId: number = message.producerId ?? -1
  if (version >= 3) {
    writer.clampedInt64(producerId)
  } else if (producerId !== -1) throw unsupportedField('producerId', version)
  const producerEpoch: number = message.producerEpoch ?? -1
  if (version >= 3) {
    writer.int16(producerEpoch)
  } else if (producerEpoch !== -1) throw unsupportedField('producerEpoch', version)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeInitProducerIdRequest(reader: Reader, version: number): InitProducerIdRequest {
  const transactionalId = (version >= 2 ? reader.compactNullableString() : reader.nullableString())
  const transactionTimeoutMs = reader.int32()
  const producerId: number = version >= 3 ? reader.clampedInt64() : -1
  const producerEpoch: number = version >= 3 ? reader.int16() : -1
  if (version >= 2) reader.skipTaggedFields()
  return { transactionalId, transactionTimeoutMs, producerId, producerEpoch }
}

/** The response to InitProducerId. */
export interface InitProducerIdResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The producer id, or -1 if an error occurred. (v0+) */
  readonly producerId: number
  /** The producer epoch. (v0+) */
  readonly producerEpoch: number
}

/** Input of encode for InitProducerIdResponse. */
export interface InitProducerIdResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly producerId?: number | undefined
  readonly producerEpoch: number
}

function encodeInitProducerIdResponse(writer: Writer, message: InitProducerIdResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const producerId: number = message.producerId ?? -1
  writer.clampedInt64(producerId)
  const producerEpoch = message.producerEpoch
  writer.int16(producerEpoch)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeInitProducerIdResponse(reader: Reader, version: number): InitProducerIdResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const producerId = reader.clampedInt64()
  const producerEpoch = reader.int16()
  if (version >= 2) reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, producerId, producerEpoch }
}
