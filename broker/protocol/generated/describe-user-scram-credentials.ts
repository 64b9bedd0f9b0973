// Generated from broker/protocol/schema/50-describe-user-scram-credentials.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Returns the users with SCRAM credentials. */
export const describeUserScramCredentials: ApiCodec<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsRequestInput, DescribeUserScramCredentialsResponse, DescribeUserScramCredentialsResponseInput> = {
  key: 50,
  name: 'DescribeUserScramCredentials',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('DescribeUserScramCredentialsRequest', version, { min: 0, max: 0 })
      encodeDescribeUserScramCredentialsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeUserScramCredentialsRequest', version, { min: 0, max: 0 })
      return decodeDescribeUserScramCredentialsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DescribeUserScramCredentialsResponse', version, { min: 0, max: 0 })
      encodeDescribeUserScramCredentialsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeUserScramCredentialsResponse', version, { min: 0, max: 0 })
      return decodeDescribeUserScramCredentialsResponse(reader, version)
    },
  },
}

/** Returns the users with SCRAM credentials. */
export interface DescribeUserScramCredentialsRequest {
  /** The requested users. Null or an empty list requests all users. (v0+) */
  readonly users: readonly DescribeUserScramCredentialsRequestUser[] | null
}

/** Input of encode for DescribeUserScramCredentialsRequest. */
export interface DescribeUserScramCredentialsRequestInput {
  readonly users: readonly DescribeUserScramCredentialsRequestUserInput[] | null
}

/** The requested users. Null or an empty list requests all users. */
export interface DescribeUserScramCredentialsRequestUser {
  /** The user name. (v0+) */
  readonly name: string
}

/** Input of encode for DescribeUserScramCredentialsRequestUser. */
export interface DescribeUserScramCredentialsRequestUserInput {
  readonly name: string
}

function encodeDescribeUserScramCredentialsRequestUser(writer: Writer, message: DescribeUserScramCredentialsRequestUserInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  writer.unsignedVarint(0)
}

function decodeDescribeUserScramCredentialsRequestUser(reader: Reader, _version: number): DescribeUserScramCredentialsRequestUser {
  const name = reader.compactString()
  reader.skipTaggedFields()
  return { name }
}

function encodeDescribeUserScramCredentialsRequest(writer: Writer, message: DescribeUserScramCredentialsRequestInput, version: number): void {
  const users = message.users
  writer.compactArrayLength(users === null ? -1 : users.length)
  if (users !== null) for (const item of users) encodeDescribeUserScramCredentialsRequestUser(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeUserScramCredentialsRequest(reader: Reader, version: number): DescribeUserScramCredentialsRequest {
  let users: readonly DescribeUserScramCredentialsRequestUser[] | null
  {
    const count = reader.compactNullableArrayLength(2)
    const items: DescribeUserScramCredentialsRequestUser[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeUserScramCredentialsRequestUser(reader, version))
    users = count < 0 ? null : items
  }
  reader.skipTaggedFields()
  return { users }
}

/** The response to DescribeUserScramCredentials. */
export interface DescribeUserScramCredentialsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The result for each user. (v0+) */
  readonly results: readonly DescribeUserScramCredentialsResponseResult[]
}

/** Input of encode for DescribeUserScramCredentialsResponse. */
export interface DescribeUserScramCredentialsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly results: readonly DescribeUserScramCredentialsResponseResultInput[]
}

/** The result for each user. */
export interface DescribeUserScramCredentialsResponseResult {
  /** The user name. (v0+) */
  readonly user: string
  /** Error code for the user; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The credentials of the user. (v0+) */
  readonly credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfo[]
}

/** Input of encode for DescribeUserScramCredentialsResponseResult. */
export interface DescribeUserScramCredentialsResponseResultInput {
  readonly user: string
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfoInput[]
}

/** The credentials of the user. */
export interface DescribeUserScramCredentialsResponseCredentialInfo {
  /** SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. (v0+) */
  readonly mechanism: number
  /** Number of iterations. (v0+) */
  readonly iterations: number
}

/** Input of encode for DescribeUserScramCredentialsResponseCredentialInfo. */
export interface DescribeUserScramCredentialsResponseCredentialInfoInput {
  readonly mechanism: number
  readonly iterations: number
}

function encodeDescribeUserScramCredentialsResponseCredentialInfo(writer: Writer, message: DescribeUserScramCredentialsResponseCredentialInfoInput, _version: number): void {
  const mechanism = message.mechanism
  writer.int8(mechanism)
  const iterations = message.iterations
  writer.int32(iterations)
  writer.unsignedVarint(0)
}

function decodeDescribeUserScramCredentialsResponseCredentialInfo(reader: Reader, _version: number): DescribeUserScramCredentialsResponseCredentialInfo {
  const mechanism = reader.int8()
  const iterations = reader.int32()
  reader.skipTaggedFields()
  return { mechanism, iterations }
}

function encodeDescribeUserScramCredentialsResponseResult(writer: Writer, message: DescribeUserScramCredentialsResponseResultInput, version: number): void {
  const user = message.user
  writer.compactString(user)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const credentialInfos = message.credentialInfos
  writer.compactArrayLength(credentialInfos.length)
  for (const item of credentialInfos) encodeDescribeUserScramCredentialsResponseCredentialInfo(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeUserScramCredentialsResponseResult(reader: Reader, version: number): DescribeUserScramCredentialsResponseResult {
  const user = reader.compactString()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  let credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfo[]
  {
    const count = reader.compactArrayLength(6)
    const items: DescribeUserScramCredentialsResponseCredentialInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeUserScramCredentialsResponseCredentialInfo(reader, version))
    credentialInfos = items
  }
  reader.skipTaggedFields()
  return { user, errorCode, errorMessage, credentialInfos }
}

function encodeDescribeUserScramCredentialsResponse(writer: Writer, message: DescribeUserScramCredentialsResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const results = message.results
  writer.compactArrayLength(results.length)
  for (const item of results) encodeDescribeUserScramCredentialsResponseResult(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeUserScramCredentialsResponse(reader: Reader, version: number): DescribeUserScramCredentialsResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  let results: readonly DescribeUserScramCredentialsResponseResult[]
  {
    const count = reader.compactArrayLength(6)
    const items: DescribeUserScramCredentialsResponseResult[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeUserScramCredentialsResponseResult(reader, version))
    results = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, results }
}
