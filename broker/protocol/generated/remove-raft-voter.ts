// Generated from broker/protocol/schema/81-remove-raft-voter.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Removes a voter from the metadata quorum (KIP-853). */
export const removeRaftVoter: ApiCodec<RemoveRaftVoterRequest, RemoveRaftVoterRequestInput, RemoveRaftVoterResponse, RemoveRaftVoterResponseInput> = {
  key: 81,
  name: 'RemoveRaftVoter',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('RemoveRaftVoterRequest', version, { min: 0, max: 0 })
      encodeRemoveRaftVoterRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('RemoveRaftVoterRequest', version, { min: 0, max: 0 })
      return decodeRemoveRaftVoterRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('RemoveRaftVoterResponse', version, { min: 0, max: 0 })
      encodeRemoveRaftVoterResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('RemoveRaftVoterResponse', version, { min: 0, max: 0 })
      return decodeRemoveRaftVoterResponse(reader, version)
    },
  },
}

/** Removes a voter from the metadata quorum (KIP-853). */
export interface RemoveRaftVoterRequest {
  /** The cluster id, or null if the controller should not verify it. (v0+) */
  readonly clusterId: string | null
  /** Node id of the voter. (v0+) */
  readonly voterId: number
  /** Log directory id of the voter. (v0+) */
  readonly voterDirectoryId: Uuid
}

/** Input of encode for RemoveRaftVoterRequest. */
export interface RemoveRaftVoterRequestInput {
  readonly clusterId: string | null
  readonly voterId: number
  readonly voterDirectoryId: Uuid
}

function encodeRemoveRaftVoterRequest(writer: Writer, message: RemoveRaftVoterRequestInput, _version: number): void {
  const clusterId = message.clusterId
  writer.compactNullableString(clusterId)
  const voterId = message.voterId
  writer.int32(voterId)
  const voterDirectoryId = message.voterDirectoryId
  writer.uuid(voterDirectoryId)
  writer.unsignedVarint(0)
}

function decodeRemoveRaftVoterRequest(reader: Reader, _version: number): RemoveRaftVoterRequest {
  const clusterId = reader.compactNullableString()
  const voterId = reader.int32()
  const voterDirectoryId = reader.uuid()
  reader.skipTaggedFields()
  return { clusterId, voterId, voterDirectoryId }
}

/** The response to RemoveRaftVoter. */
export interface RemoveRaftVoterResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for RemoveRaftVoterResponse. */
export interface RemoveRaftVoterResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeRemoveRaftVoterResponse(writer: Writer, message: RemoveRaftVoterResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeRemoveRaftVoterResponse(reader: Reader, _version: number): RemoveRaftVoterResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage }
}
