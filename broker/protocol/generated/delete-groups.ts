// Generated from broker/protocol/schema/42-delete-groups.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Deletes groups without members. */
export const deleteGroups: ApiCodec<DeleteGroupsRequest, DeleteGroupsRequestInput, DeleteGroupsResponse, DeleteGroupsResponseInput> = {
  key: 42,
  name: 'DeleteGroups',
  minVersion: 0,
  maxVersion: 3,
  firstFlexibleVersion: 2,
  request: {
    encode(writer, message, version) {
      checkVersion('DeleteGroupsRequest', version, { min: 0, max: 3 })
      encodeDeleteGroupsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DeleteGroupsRequest', version, { min: 0, max: 3 })
      return decodeDeleteGroupsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DeleteGroupsResponse', version, { min: 0, max: 3 })
      encodeDeleteGroupsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DeleteGroupsResponse', version, { min: 0, max: 3 })
      return decodeDeleteGroupsResponse(reader, version)
    },
  },
}

/** Deletes groups without members. */
export interface DeleteGroupsRequest {
  /** The groups. (v0+) */
  readonly groupsNames: readonly string[]
}

/** Input of encode for DeleteGroupsRequest. */
export interface DeleteGroupsRequestInput {
  readonly groupsNames: readonly string[]
}

function encodeDeleteGroupsRequest(writer: Writer, message: DeleteGroupsRequestInput, version: number): void {
  const groupsNames = message.groupsNames
  if (version >= 2) writer.compactArrayLength(groupsNames.length)
  else writer.arrayLength(groupsNames.length)
  for (const item of groupsNames) { if (version >= 2) writer.compactString(item); else writer.string(item) }
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDeleteGroupsRequest(reader: Reader, version: number): DeleteGroupsRequest {
  let groupsNames: readonly string[]
  {
    const count = version >= 2 ? reader.compactArrayLength(1) : reader.arrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(version >= 2 ? reader.compactString() : reader.string())
    groupsNames = items
  }
  if (version >= 2) reader.skipTaggedFields()
  return { groupsNames }
}

/** The response to DeleteGroups. */
export interface DeleteGroupsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each group. (v0+) */
  readonly results: readonly DeleteGroupsResponseResult[]
}

/** Input of encode for DeleteGroupsResponse. */
export interface DeleteGroupsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly results: readonly DeleteGroupsResponseResultInput[]
}

/** The result for each group. */
export interface DeleteGroupsResponseResult {
  /** The group id. (v0+) */
  readonly groupId: string
  /** Error code for the group; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v3+) */
  readonly errorMessage: string | null
}

/** Input of encode for DeleteGroupsResponseResult. */
export interface DeleteGroupsResponseResultInput {
  readonly groupId: string
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeDeleteGroupsResponseResult(writer: Writer, message: DeleteGroupsResponseResultInput, version: number): void {
  const groupId = message.groupId
  if (version >= 2) writer.compactString(groupId)
  else writer.string(groupId)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  if (version === 3) {
    const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
    writer.compactNullableString(errorMessage)
  }
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDeleteGroupsResponseResult(reader: Reader, version: number): DeleteGroupsResponseResult {
  const groupId = (version >= 2 ? reader.compactString() : reader.string())
  const errorCode = reader.int16()
  const errorMessage: string | null = version === 3 ? reader.compactNullableString() : null
  if (version >= 2) reader.skipTaggedFields()
  return { groupId, errorCode, errorMessage }
}

function encodeDeleteGroupsResponse(writer: Writer, message: DeleteGroupsResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const results = message.results
  if (version >= 2) writer.compactArrayLength(results.length)
  else writer.arrayLength(results.length)
  for (const item of results) encodeDeleteGroupsResponseResult(writer, item, version)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDeleteGroupsResponse(reader: Reader, version: number): DeleteGroupsResponse {
  const throttleTimeMs = reader.int32()
  let results: readonly DeleteGroupsResponseResult[]
  {
    const count = version >= 2 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: DeleteGroupsResponseResult[] = []
    for (let index = 0; index < count; index++) items.push(decodeDeleteGroupsResponseResult(reader, version))
    results = items
  }
  if (version >= 2) reader.skipTaggedFields()
  return { throttleTimeMs, results }
}
