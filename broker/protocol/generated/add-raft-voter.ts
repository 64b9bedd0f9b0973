// Generated from broker/protocol/schema/80-add-raft-voter.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Adds a voter to the metadata quorum (KIP-853). */
export const addRaftVoter: ApiCodec<AddRaftVoterRequest, AddRaftVoterRequestInput, AddRaftVoterResponse, AddRaftVoterResponseInput> = {
  key: 80,
  name: 'AddRaftVoter',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('AddRaftVoterRequest', version, { min: 0, max: 1 })
      encodeAddRaftVoterRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AddRaftVoterRequest', version, { min: 0, max: 1 })
      return decodeAddRaftVoterRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('AddRaftVoterResponse', version, { min: 0, max: 1 })
      encodeAddRaftVoterResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AddRaftVoterResponse', version, { min: 0, max: 1 })
      return decodeAddRaftVoterResponse(reader, version)
    },
  },
}

/** Adds a voter to the metadata quorum (KIP-853). */
export interface AddRaftVoterRequest {
  /** The cluster id, or null if the controller should not verify it. (v0+) */
  readonly clusterId: string | null
  /** Maximum time to wait for the result, in ms. (v0+) */
  readonly timeoutMs: number
  /** Node id of the voter. (v0+) */
  readonly voterId: number
  /** Log directory id of the voter. (v0+) */
  readonly voterDirectoryId: Uuid
  /** Listeners of the voter. (v0+) */
  readonly listeners: readonly AddRaftVoterRequestListener[]
  /** Whether to send the response only after the new voter set has been committed. (v1+) */
  readonly ackWhenCommitted: boolean
}

/** Input of encode for AddRaftVoterRequest. */
export interface AddRaftVoterRequestInput {
  readonly clusterId: string | null
  readonly timeoutMs: number
  readonly voterId: number
  readonly voterDirectoryId: Uuid
  readonly listeners: readonly AddRaftVoterRequestListenerInput[]
  readonly ackWhenCommitted?: boolean | undefined
}

/** Listeners of the voter. */
export interface AddRaftVoterRequestListener {
  /** The listener name. (v0+) */
  readonly name: string
  /** The host name. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
}

/** Input of encode for AddRaftVoterRequestListener. */
export interface AddRaftVoterRequestListenerInput {
  readonly name: string
  readonly host: string
  readonly port: number
}

function encodeAddRaftVoterRequestListener(writer: Writer, message: AddRaftVoterRequestListenerInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeAddRaftVoterRequestListener(reader: Reader, _version: number): AddRaftVoterRequestListener {
  const name = reader.compactString()
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { name, host, port }
}

function encodeAddRaftVoterRequest(writer: Writer, message: AddRaftVoterRequestInput, version: number): void {
  const clusterId = message.clusterId
  writer.compactNullableString(clusterId)
  const timeoutMs = message.timeoutMs
  writer.int32(timeoutMs)
  const voterId = message.voterId
  writer.int32(voterId)
  const voterDirectoryId = message.voterDirectoryId
  writer.uuid(voterDirectoryId)
  const listeners = message.listeners
  writer.compactArrayLength(listeners.length)
  for (const item of listeners) encodeAddRaftVoterRequestListener(writer, item, version)
  if (version === 1) {
    const ackWhenCommitted: boolean = message.ackWhenCommitted ?? true
    writer.boolean(ackWhenCommitted)
  }
  writer.unsignedVarint(0)
}

function decodeAddRaftVoterRequest(reader: Reader, version: number): AddRaftVoterRequest {
  const clusterId = reader.compactNullableString()
  const timeoutMs = reader.int32()
  const voterId = reader.int32()
  const voterDirectoryId = reader.uuid()
  let listeners: readonly AddRaftVoterRequestListener[]
  {
    const count = reader.compactArrayLength(5)
    const items: AddRaftVoterRequestListener[] = []
    for (let index = 0; index < count; index++) items.push(decodeAddRaftVoterRequestListener(reader, version))
    listeners = items
  }
  const ackWhenCommitted: boolean = version === 1 ? reader.boolean() : true
  reader.skipTaggedFields()
  return { clusterId, timeoutMs, voterId, voterDirectoryId, listeners, ackWhenCommitted }
}

/** The response to AddRaftVoter. */
export interface AddRaftVoterResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for AddRaftVoterResponse. */
export interface AddRaftVoterResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeAddRaftVoterResponse(writer: Writer, message: AddRaftVoterResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeAddRaftVoterResponse(reader: Reader, _version: number): AddRaftVoterResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage }
}
