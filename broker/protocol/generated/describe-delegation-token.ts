// Generated from broker/protocol/schema/41-describe-delegation-token.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Lists delegation tokens. */
export const describeDelegationToken: ApiCodec<DescribeDelegationTokenRequest, DescribeDelegationTokenRequestInput, DescribeDelegationTokenResponse, DescribeDelegationTokenResponseInput> = {
  key: 41,
  name: 'DescribeDelegationToken',
  minVersion: 1,
  maxVersion: 3,
  firstFlexibleVersion: 2,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('DescribeDelegationTokenRequest', version, { min: 0, max: 3 })
      encodeDescribeDelegationTokenRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeDelegationTokenRequest', version, { min: 0, max: 3 })
      return decodeDescribeDelegationTokenRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DescribeDelegationTokenResponse', version, { min: 0, max: 3 })
      encodeDescribeDelegationTokenResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeDelegationTokenResponse', version, { min: 0, max: 3 })
      return decodeDescribeDelegationTokenResponse(reader, version)
    },
  },
}

/** Lists delegation tokens. */
export interface DescribeDelegationTokenRequest {
  /** Owners of the requested tokens, or null for all owners. (v0+) */
  readonly owners: readonly DescribeDelegationTokenRequestOwner[] | null
}

/** Input of encode for DescribeDelegationTokenRequest. */
export interface DescribeDelegationTokenRequestInput {
  readonly owners: readonly DescribeDelegationTokenRequestOwnerInput[] | null
}

/** Owners of the requested tokens, or null for all owners. */
export interface DescribeDelegationTokenRequestOwner {
  /** Principal type of the owner. (v0+) */
  readonly principalType: string
  /** Principal name of the owner. (v0+) */
  readonly principalName: string
}

/** Input of encode for DescribeDelegationTokenRequestOwner. */
export interface DescribeDelegationTokenRequestOwnerInput {
  readonly principalType: string
  readonly principalName: string
}

function encodeDescribeDelegationTokenRequestOwner(writer: Writer, message: DescribeDelegationTokenRequestOwnerInput, version: number): void {
  const principalType = message.principalType
  if (version >= 2) writer.compactString(principalType)
  else writer.string(principalType)
  const principalName = message.principalName
  if (version >= 2) writer.compactString(principalName)
  else writer.string(principalName)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDescribeDelegationTokenRequestOwner(reader: Reader, version: number): DescribeDelegationTokenRequestOwner {
  const principalType = (version >= 2 ? reader.compactString() : reader.string())
  const principalName = (version >= 2 ? reader.compactString() : reader.string())
  if (version >= 2) reader.skipTaggedFields()
  return { principalType, principalName }
}

function encodeDescribeDelegationTokenRequest(writer: Writer, message: DescribeDelegationTokenRequestInput, version: number): void {
  const owners = message.owners
  if (version >= 2) writer.compactArrayLength(owners === null ? -1 : owners.length)
  else writer.arrayLength(owners === null ? -1 : owners.length)
  if (owners !== null) for (const item of owners) encodeDescribeDelegationTokenRequestOwner(writer, item, version)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDescribeDelegationTokenRequest(reader: Reader, version: number): DescribeDelegationTokenRequest {
  let owners: readonly DescribeDelegationTokenRequestOwner[] | null
  {
    const count = version >= 2 ? reader.compactNullableArrayLength(3) : reader.nullableArrayLength(3)
    const items: DescribeDelegationTokenRequestOwner[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeDelegationTokenRequestOwner(reader, version))
    owners = count < 0 ? null : items
  }
  if (version >= 2) reader.skipTaggedFields()
  return { owners }
}

/** The response to DescribeDelegationToken. */
export interface DescribeDelegationTokenResponse {
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The delegation tokens. (v0+) */
  readonly tokens: readonly DescribeDelegationTokenResponseToken[]
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
}

/** Input of encode for DescribeDelegationTokenResponse. */
export interface DescribeDelegationTokenResponseInput {
  readonly errorCode: number
  readonly tokens: readonly DescribeDelegationTokenResponseTokenInput[]
  readonly throttleTimeMs?: number | undefined
}

/** The delegation tokens. */
export interface DescribeDelegationTokenResponseToken {
  /** Principal type of the owner. (v0+) */
  readonly principalType: string
  /** Principal name of the owner. (v0+) */
  readonly principalName: string
  /** Principal type of the requester. (v3+) */
  readonly tokenRequesterPrincipalType: string
  /** Principal name of the requester. (v3+) */
  readonly tokenRequesterPrincipalName: string
  /** Creation time of the token, in ms since 1970. (v0+) */
  readonly issueTimestamp: Int64
  /** Expiry time of the token, in ms since 1970. (v0+) */
  readonly expiryTimestamp: Int64
  /** Time after which the token cannot be renewed, in ms since 1970. (v0+) */
  readonly maxTimestamp: Int64
  /** The token id. (v0+) */
  readonly tokenId: string
  /** HMAC of the token, which is the secret that clients use. (v0+) */
  readonly hmac: Buffer
  /** Principals that may renew the token. (v0+) */
  readonly renewers: readonly DescribeDelegationTokenResponseRenewer[]
}

/** Input of encode for DescribeDelegationTokenResponseToken. */
export interface DescribeDelegationTokenResponseTokenInput {
  readonly principalType: string
  readonly principalName: string
  readonly tokenRequesterPrincipalType?: string | undefined
  readonly tokenRequesterPrincipalName?: string | undefined
  readonly issueTimestamp: Int64
  readonly expiryTimestamp: Int64
  readonly maxTimestamp: Int64
  readonly tokenId: string
  readonly hmac: Uint8Array
  readonly renewers: readonly DescribeDelegationTokenResponseRenewerInput[]
}

/** Principals that may renew the token. */
export interface DescribeDelegationTokenResponseRenewer {
  /** Type of the principal. (v0+) */
  readonly principalType: string
  /** Name of the principal. (v0+) */
  readonly principalName: string
}

/** Input of encode for DescribeDelegationTokenResponseRenewer. */
export interface DescribeDelegationTokenResponseRenewerInput {
  readonly principalType: string
  readonly principalName: string
}

function encodeDescribeDelegationTokenResponseRenewer(writer: Writer, message: DescribeDelegationTokenResponseRenewerInput, version: number): void {
  const principalType = message.principalType
  if (version >= 2) writer.compactString(principalType)
  else writer.string(principalType)
  const principalName = message.principalName
  if (version >= 2) writer.compactString(principalName)
  else writer.string(principalName)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDescribeDelegationTokenResponseRenewer(reader: Reader, version: number): DescribeDelegationTokenResponseRenewer {
  const principalType = (version >= 2 ? reader.compactString() : reader.string())
  const principalName = (version >= 2 ? reader.compactString() : reader.string())
  if (version >= 2) reader.skipTaggedFields()
  return { principalType, principalName }
}

function encodeDescribeDelegationTokenResponseToken(writer: Writer, message: DescribeDelegationTokenResponseTokenInput, version: number): void {
  const principalType = message.principalType
  if (version >= 2) writer.compactString(principalType)
  else writer.string(principalType)
  const principalName = message.principalName
  if (version >= 2) writer.compactString(principalName)
  else writer.string(principalName)
  if (version === 3) {
    const tokenRequesterPrincipalType: string = message.tokenRequesterPrincipalType ?? ''
    writer.compactString(tokenRequesterPrincipalType)
  }
  if (version === 3) {
    const tokenRequesterPrincipalName: string = message.tokenRequesterPrincipalName ?? ''
    writer.compactString(tokenRequesterPrincipalName)
  }
  const issueTimestamp = message.issueTimestamp
  writer.int64(issueTimestamp)
  const expiryTimestamp = message.expiryTimestamp
  writer.int64(expiryTimestamp)
  const maxTimestamp = message.maxTimestamp
  writer.int64(maxTimestamp)
  const tokenId = message.tokenId
  if (version >= 2) writer.compactString(tokenId)
  else writer.string(tokenId)
  const hmac = message.hmac
  if (version >= 2) writer.compactBytes(hmac)
  else writer.bytes(hmac)
  const renewers = message.renewers
  if (version >= 2) writer.compactArrayLength(renewers.length)
  else writer.arrayLength(renewers.length)
  for (const item of renewers) encodeDescribeDelegationTokenResponseRenewer(writer, item, version)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDescribeDelegationTokenResponseToken(reader: Reader, version: number): DescribeDelegationTokenResponseToken {
  const principalType = (version >= 2 ? reader.compactString() : reader.string())
  const principalName = (version >= 2 ? reader.compactString() : reader.string())
  const tokenRequesterPrincipalType: string = version === 3 ? reader.compactString() : ''
  const tokenRequesterPrincipalName: string = version === 3 ? reader.compactString() : ''
  const issueTimestamp = reader.int64()
  const expiryTimestamp = reader.int64()
  const maxTimestamp = reader.int64()
  const tokenId = (version >= 2 ? reader.compactString() : reader.string())
  const hmac = (version >= 2 ? reader.compactBytes() : reader.bytes())
  let renewers: readonly DescribeDelegationTokenResponseRenewer[]
  {
    const count = version >= 2 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: DescribeDelegationTokenResponseRenewer[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeDelegationTokenResponseRenewer(reader, version))
    renewers = items
  }
  if (version >= 2) reader.skipTaggedFields()
  return { principalType, principalName, tokenRequesterPrincipalType, tokenRequesterPrincipalName, issueTimestamp, expiryTimestamp, maxTimestamp, tokenId, hmac, renewers }
}

function encodeDescribeDelegationTokenResponse(writer: Writer, message: DescribeDelegationTokenResponseInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const tokens = message.tokens
  if (version >= 2) writer.compactArrayLength(tokens.length)
  else writer.arrayLength(tokens.length)
  for (const item of tokens) encodeDescribeDelegationTokenResponseToken(writer, item, version)
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeDescribeDelegationTokenResponse(reader: Reader, version: number): DescribeDelegationTokenResponse {
  const errorCode = reader.int16()
  let tokens: readonly DescribeDelegationTokenResponseToken[]
  {
    const count = version >= 2 ? reader.compactArrayLength(30) : reader.arrayLength(30)
    const items: DescribeDelegationTokenResponseToken[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeDelegationTokenResponseToken(reader, version))
    tokens = items
  }
  const throttleTimeMs = reader.int32()
  if (version >= 2) reader.skipTaggedFields()
  return { errorCode, tokens, throttleTimeMs }
}
