// Generated from broker/protocol/schema/58-envelope.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Forwards a client request to the controller, together with the principal of the client (KIP-590). */
export const envelope: ApiCodec<EnvelopeRequest, EnvelopeRequestInput, EnvelopeResponse, EnvelopeResponseInput> = {
  key: 58,
  name: 'Envelope',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('EnvelopeRequest', version, { min: 0, max: 0 })
      encodeEnvelopeRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('EnvelopeRequest', version, { min: 0, max: 0 })
      return decodeEnvelopeRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('EnvelopeResponse', version, { min: 0, max: 0 })
      encodeEnvelopeResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('EnvelopeResponse', version, { min: 0, max: 0 })
      return decodeEnvelopeResponse(reader, version)
    },
  },
}

/** Forwards a client request to the controller, together with the principal of the client (KIP-590). */
export interface EnvelopeRequest {
  /** The header and the body of the forwarded request. (v0+) */
  readonly requestData: Buffer
  /** The principal of the client, as DefaultPrincipalData. (v0+) */
  readonly requestPrincipal: Buffer | null
  /** The IP address of the client. (v0+) */
  readonly clientHostAddress: Buffer
}

/** Input of encode for EnvelopeRequest. */
export interface EnvelopeRequestInput {
  readonly requestData: Uint8Array
  readonly requestPrincipal: Uint8Array | null
  readonly clientHostAddress: Uint8Array
}

function encodeEnvelopeRequest(writer: Writer, message: EnvelopeRequestInput, _version: number): void {
  const requestData = message.requestData
  writer.compactBytes(requestData)
  const requestPrincipal = message.requestPrincipal
  writer.compactNullableBytes(requestPrincipal)
  const clientHostAddress = message.clientHostAddress
  writer.compactBytes(clientHostAddress)
  writer.unsignedVarint(0)
}

function decodeEnvelopeRequest(reader: Reader, _version: number): EnvelopeRequest {
  const requestData = reader.compactBytes()
  const requestPrincipal = reader.compactNullableBytes()
  const clientHostAddress = reader.compactBytes()
  reader.skipTaggedFields()
  return { requestData, requestPrincipal, clientHostAddress }
}

/** The response to Envelope. */
export interface EnvelopeResponse {
  /** The header and the body of the response, or null after an error. (v0+) */
  readonly responseData: Buffer | null
  /** Error code for the envelope; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for EnvelopeResponse. */
export interface EnvelopeResponseInput {
  readonly responseData?: Uint8Array | null | undefined
  readonly errorCode: number
}

function encodeEnvelopeResponse(writer: Writer, message: EnvelopeResponseInput, _version: number): void {
  const responseData: Uint8Array | null = message.responseData === undefined ? null : message.responseData
  writer.compactNullableBytes(responseData)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  writer.unsignedVarint(0)
}

function decodeEnvelopeResponse(reader: Reader, _version: number): EnvelopeResponse {
  const responseData = reader.compactNullableBytes()
  const errorCode = reader.int16()
  reader.skipTaggedFields()
  return { responseData, errorCode }
}
