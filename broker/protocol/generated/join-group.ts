// Generated from broker/protocol/schema/11-join-group.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedNull, unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Joins a classic group and waits for the end of the rebalance. */
export const joinGroup: ApiCodec<JoinGroupRequest, JoinGroupRequestInput, JoinGroupResponse, JoinGroupResponseInput> = {
  key: 11,
  name: 'JoinGroup',
  minVersion: 0,
  maxVersion: 9,
  firstFlexibleVersion: 6,
  request: {
    encode(writer, message, version) {
      checkVersion('JoinGroupRequest', version, { min: 0, max: 9 })
      encodeJoinGroupRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('JoinGroupRequest', version, { min: 0, max: 9 })
      return decodeJoinGroupRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('JoinGroupResponse', version, { min: 0, max: 9 })
      encodeJoinGroupResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('JoinGroupResponse', version, { min: 0, max: 9 })
      return decodeJoinGroupResponse(reader, version)
    },
  },
}

/** Joins a classic group and waits for the end of the rebalance. */
export interface JoinGroupRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** Session timeout, in ms. The coordinator removes a member that sends no heartbeat within this time. (v0+) */
  readonly sessionTimeoutMs: number
  /** Maximum time for members to rejoin during a rebalance, in ms, or -1 to use the session timeout. (v1+) */
  readonly rebalanceTimeoutMs: number
  /** The member id that the coordinator assigned, or an empty string in the first request. (v0+) */
  readonly memberId: string
  /** The static member id (group.instance.id), or null. (v5+) */
  readonly groupInstanceId: string | null
  /** The protocol type, for example consumer or connect. (v0+) */
  readonly protocolType: string
  /** The protocols that the member supports, in order of preference. (v0+) */
  readonly protocols: readonly JoinGroupRequestProtocol[]
  /** Reason for joining the group, or null. (v8+) */
  readonly reason: string | null
}

/** Input of encode for JoinGroupRequest. */
export interface JoinGroupRequestInput {
  readonly groupId: string
  readonly sessionTimeoutMs: number
  readonly rebalanceTimeoutMs?: number | undefined
  readonly memberId: string
  readonly groupInstanceId?: string | null | undefined
  readonly protocolType: string
  readonly protocols: readonly JoinGroupRequestProtocolInput[]
  readonly reason?: string | null | undefined
}

/** The protocols that the member supports, in order of preference. */
export interface JoinGroupRequestProtocol {
  /** The protocol name. Consumers use the name of the assignor. (v0+) */
  readonly name: string
  /** Metadata for the group leader, such as the subscription. The protocol defines the format. (v0+) */
  readonly metadata: Buffer
}

/** Input of encode for JoinGroupRequestProtocol. */
export interface JoinGroupRequestProtocolInput {
  readonly name: string
  readonly metadata: Uint8Array
}

function encodeJoinGroupRequestProtocol(writer: Writer, message: JoinGroupRequestProtocolInput, version: number): void {
  const name = message.name
  if (version >= 6) writer.compactString(name)
  else writer.string(name)
  const metadata = message.metadata
  if (version >= 6) writer.compactBytes(metadata)
  else writer.bytes(metadata)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeJoinGroupRequestProtocol(reader: Reader, version: number): JoinGroupRequestProtocol {
  const name = (version >= 6 ? reader.compactString() : reader.string())
  const metadata = (version >= 6 ? reader.compactBytes() : reader.bytes())
  if (version >= 6) reader.skipTaggedFields()
  return { name, metadata }
}

function encodeJoinGroupRequest(writer: Writer, message: JoinGroupRequestInput, version: number): void {
  const groupId = message.groupId
  if (version >= 6) writer.compactString(groupId)
  else writer.string(groupId)
  const sessionTimeoutMs = message.sessionTimeoutMs
  writer.int32(sessionTimeoutMs)
  if (version >= 1) {
    const rebalanceTimeoutMs: number = message.rebalanceTimeoutMs ?? -1
    writer.int32(rebalanceTimeoutMs)
  }
  const memberId = message.memberId
  if (version >= 6) writer.compactString(memberId)
  else writer.string(memberId)
  const groupInstanceId: string | null = message.groupInstanceId === undefined ? null : message.groupInstanceId
  if (version >= 5) {
    if (version >= 6) writer.compactNullableString(groupInstanceId)
    else writer.nullableString(groupInstanceId)
  } else if (groupInstanceId !== null) throw unsupportedField('groupInstanceId', version)
  const protocolType = message.protocolType
  if (version >= 6) writer.compactString(protocolType)
  else writer.string(protocolType)
  const protocols = message.protocols
  if (version >= 6) writer.compactArrayLength(protocols.length)
  else writer.arrayLength(protocols.length)
  for (const item of protocols) encodeJoinGroupRequestProtocol(writer, item, version)
  if (version >= 8) {
    const reason: string | null = message.reason === undefined ? null : message.reason
    writer.compactNullableString(reason)
  }
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeJoinGroupRequest(reader: Reader, version: number): JoinGroupRequest {
  const groupId = (version >= 6 ? reader.compactString() : reader.string())
  const sessionTimeoutMs = reader.int32()
  const rebalanceTimeoutMs: number = version >= 1 ? reader.int32() : -1
  const memberId = (version >= 6 ? reader.compactString() : reader.string())
  const groupInstanceId: string | null = version >= 5 ? (version >= 6 ? reader.compactNullableString() : reader.nullableString()) : null
  const protocolType = (version >= 6 ? reader.compactString() : reader.string())
  let protocols: readonly JoinGroupRequestProtocol[]
  {
    const count = version >= 6 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: JoinGroupRequestProtocol[] = []
    for (let index = 0; index < count; index++) items.push(decodeJoinGroupRequestProtocol(reader, version))
    protocols = items
  }
  const reason: string | null = version >= 8 ? reader.compactNullableString() : null
  if (version >= 6) reader.skipTaggedFields()
  return { groupId, sessionTimeoutMs, rebalanceTimeoutMs, memberId, groupInstanceId, protocolType, protocols, reason }
}

/** The response to JoinGroup. */
export interface JoinGroupResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v2+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The generation of the group. (v0+) */
  readonly generationId: number
  /** The protocol type, for example consumer or connect. (v7+) */
  readonly protocolType: string | null
  /** The protocol that the coordinator selected. (v0+) */
  readonly protocolName: string | null
  /** Member id of the group leader. (v0+) */
  readonly leader: string
  /** Whether the group leader must skip the assignment. (v9+) */
  readonly skipAssignment: boolean
  /** The member id. (v0+) */
  readonly memberId: string
  /** All members of the group. Empty except in the response to the group leader. (v0+) */
  readonly members: readonly JoinGroupResponseMember[]
}

/** Input of encode for JoinGroupResponse. */
export interface JoinGroupResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly generationId?: number | undefined
  readonly protocolType?: string | null | undefined
  readonly protocolName: string | null
  readonly leader: string
  readonly skipAssignment?: boolean | undefined
  readonly memberId: string
  readonly members: readonly JoinGroupResponseMemberInput[]
}

/** All members of the group. Empty except in the response to the group leader. */
export interface JoinGroupResponseMember {
  /** The member id. (v0+) */
  readonly memberId: string
  /** The static member id (group.instance.id), or null. (v5+) */
  readonly groupInstanceId: string | null
  /** Metadata of the member, such as its subscription. (v0+) */
  readonly metadata: Buffer
}

/** Input of encode for JoinGroupResponseMember. */
export interface JoinGroupResponseMemberInput {
  readonly memberId: string
  readonly groupInstanceId?: string | null | undefined
  readonly metadata: Uint8Array
}

function encodeJoinGroupResponseMember(writer: Writer, message: JoinGroupResponseMemberInput, version: number): void {
  const memberId = message.memberId
  if (version >= 6) writer.compactString(memberId)
  else writer.string(memberId)
  if (version >= 5) {
    const groupInstanceId: string | null = message.groupInstanceId === undefined ? null : message.groupInstanceId
    if (version >= 6) writer.compactNullableString(groupInstanceId)
    else writer.nullableString(groupInstanceId)
  }
  const metadata = message.metadata
  if (version >= 6) writer.compactBytes(metadata)
  else writer.bytes(metadata)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeJoinGroupResponseMember(reader: Reader, version: number): JoinGroupResponseMember {
  const memberId = (version >= 6 ? reader.compactString() : reader.string())
  const groupInstanceId: string | null = version >= 5 ? (version >= 6 ? reader.compactNullableString() : reader.nullableString()) : null
  const metadata = (version >= 6 ? reader.compactBytes() : reader.bytes())
  if (version >= 6) reader.skipTaggedFields()
  return { memberId, groupInstanceId, metadata }
}

function encodeJoinGroupResponse(writer: Writer, message: JoinGroupResponseInput, version: number): void {
  if (version >= 2) {
    const throttleTimeMs: number = message.throttleTimeMs ?? 0
    writer.int32(throttleTimeMs)
  }
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const generationId: number = message.generationId ?? -1
  writer.int32(generationId)
  if (version >= 7) {
    const protocolType: string | null = message.protocolType === undefined ? null : message.protocolType
    writer.compactNullableString(protocolType)
  }
  const protocolName = message.protocolName
  if (protocolName === null && !(version >= 7)) throw unsupportedNull('protocolName', version)
  if (version >= 6) writer.compactNullableString(protocolName)
  else writer.nullableString(protocolName)
  const leader = message.leader
  if (version >= 6) writer.compactString(leader)
  else writer.string(leader)
  if (version === 9) {
    const skipAssignment: boolean = message.skipAssignment ?? false
    writer.boolean(skipAssignment)
  }
  const memberId = message.memberId
  if (version >= 6) writer.compactString(memberId)
  else writer.string(memberId)
  const members = message.members
  if (version >= 6) writer.compactArrayLength(members.length)
  else writer.arrayLength(members.length)
  for (const item of members) encodeJoinGroupResponseMember(writer, item, version)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeJoinGroupResponse(reader: Reader, version: number): JoinGroupResponse {
  const throttleTimeMs: number = version >= 2 ? reader.int32() : 0
  const errorCode = reader.int16()
  const generationId = reader.int32()
  const protocolType: string | null = version >= 7 ? reader.compactNullableString() : null
  const protocolName = (version >= 7 ? reader.compactNullableString() : version >= 6 ? reader.compactString() : reader.string())
  const leader = (version >= 6 ? reader.compactString() : reader.string())
  const skipAssignment: boolean = version === 9 ? reader.boolean() : false
  const memberId = (version >= 6 ? reader.compactString() : reader.string())
  let members: readonly JoinGroupResponseMember[]
  {
    const count = version >= 6 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: JoinGroupResponseMember[] = []
    for (let index = 0; index < count; index++) items.push(decodeJoinGroupResponseMember(reader, version))
    members = items
  }
  if (version >= 6) reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, generationId, protocolType, protocolName, leader, skipAssignment, memberId, members }
}
