// Generated from broker/protocol/schema/38-create-delegation-token.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Creates a delegation token, with which a client can authenticate as the owner (KIP-48). */
export const createDelegationToken: ApiCodec<CreateDelegationTokenRequest, CreateDelegationTokenRequestInput, CreateDelegationTokenResponse, CreateDelegationTokenResponseInput> = {
  key: 38,
  name: 'CreateDelegationToken',
  minVersion: 1,
  maxVersion: 3,
  firstFlexibleVersion: 2,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('CreateDelegationTokenRequest', version, { min: 0, max: 3 })
      encodeCreateDelegationTokenRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('CreateDelegationTokenRequest', version, { min: 0, max: 3 })
      return decodeCreateDelegationTokenRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('CreateDelegationTokenResponse', version, { min: 0, max: 3 })
      encodeCreateDelegationTokenResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('CreateDelegationTokenResponse', version, { min: 0, max: 3 })
      return decodeCreateDelegationTokenResponse(reader, version)
    },
  },
}

/** Creates a delegation token, with which a client can authenticate as the owner (KIP-48). */
export interface CreateDelegationTokenRequest {
  /** Principal type of the owner, or null for the requester. (v3+) */
  readonly ownerPrincipalType: string | null
  /** Principal name of the owner, or null for the requester. (v3+) */
  readonly ownerPrincipalName: string | null
  /** Principals that may renew the token. (v0+) */
  readonly renewers: readonly CreateDelegationTokenRequestRenewer[]
  /** Maximum lifetime of the token, in ms, or -1 for the broker's default. (v0+) */
  readonly maxLifetimeMs: Int64
}

/** Input of encode for CreateDelegationTokenRequest. */
export interface CreateDelegationTokenRequestInput {
  readonly ownerPrincipalType?: string | null | undefined
  readonly ownerPrincipalName?: string | null | undefined
  readonly renewers: readonly CreateDelegationTokenRequestRenewerInput[]
  readonly maxLifetimeMs: Int64
}

/** Principals that may renew the token. */
export interface CreateDelegationTokenRequestRenewer {
  /** Type of the principal. (v0+) */
  readonly principalType: string
  /** Name of the principal. (v0+) */
  readonly principalName: string
}

/** Input of encode for CreateDelegationTokenRequestRenewer. */
export interface CreateDelegationTokenRequestRenewerInput {
  readonly principalType: string
  readonly principalName: string
}

function encodeCreateDelegationTokenRequestRenewer(writer: Writer, message: CreateDelegationTokenRequestRenewerInput, version: number): void {
  const principalType = message.principalType
  if (version >= 2) writer.compactString(principalType)
  else writer.string(principalType)
  const principalName = message.principalName
  if (version >= 2) writer.compactString(principalName)
  else writer.string(principalName)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeCreateDelegationTokenRequestRenewer(reader: Reader, version: number): CreateDelegationTokenRequestRenewer {
  const principalType = (version >= 2 ? reader.compactString() : reader.string())
  const principalName = (version >= 2 ? reader.compactString() : reader.string())
  if (version >= 2) reader.skipTaggedFields()
  return { principalType, principalName }
}

function encodeCreateDelegationTokenRequest(writer: Writer, message: CreateDelegationTokenRequestInput, version: number): void {
  const ownerPrincipalType: string | null = message.ownerPrincipalType === undefined ? '' : message.ownerPrincipalType
  if (version === 3) {
    writer.compactNullableString(ownerPrincipalType)
  } else if (ownerPrincipalType !== '') throw unsupportedField('ownerPrincipalType', version)
  const ownerPrincipalName: string | null = message.ownerPrincipalName === undefined ? '' : message.ownerPrincipalName
  if (version === 3) {
    writer.compactNullableString(ownerPrincipalName)
  } else if (ownerPrincipalName !== '') throw unsupportedField('ownerPrincipalName', version)
  const renewers = message.renewers
  if (version >= 2) writer.compactArrayLength(renewers.length)
  else writer.arrayLength(renewers.length)
  for (const item of renewers) encodeCreateDelegationTokenRequestRenewer(writer, item, version)
  const maxLifetimeMs = message.maxLifetimeMs
  writer.int64(maxLifetimeMs)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeCreateDelegationTokenRequest(reader: Reader, version: number): CreateDelegationTokenRequest {
  const ownerPrincipalType: string | null = version === 3 ? reader.compactNullableString() : ''
  const ownerPrincipalName: string | null = version === 3 ? reader.compactNullableString() : ''
  let renewers: readonly CreateDelegationTokenRequestRenewer[]
  {
    const count = version >= 2 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: CreateDelegationTokenRequestRenewer[] = []
    for (let index = 0; index < count; index++) items.push(decodeCreateDelegationTokenRequestRenewer(reader, version))
    renewers = items
  }
  const maxLifetimeMs = reader.int64()
  if (version >= 2) reader.skipTaggedFields()
  return { ownerPrincipalType, ownerPrincipalName, renewers, maxLifetimeMs }
}

/** The response to CreateDelegationToken. */
export interface CreateDelegationTokenResponse {
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** Principal type of the owner. (v0+) */
  readonly principalType: string
  /** Principal name of the owner. (v0+) */
  readonly principalName: string
  /** Principal type of the requester. (v3+) */
  readonly tokenRequesterPrincipalType: string
  /** Principal name of the requester. (v3+) */
  readonly tokenRequesterPrincipalName: string
  /** Creation time of the token, in ms since 1970. (v0+) */
  readonly issueTimestampMs: Int64
  /** Expiry time of the token, in ms since 1970. (v0+) */
  readonly expiryTimestampMs: Int64
  /** Time after which the token cannot be renewed, in ms since 1970. (v0+) */
  readonly maxTimestampMs: Int64
  /** The token id. (v0+) */
  readonly tokenId: string
  /** HMAC of the token, which is the secret that clients use. (v0+) */
  readonly hmac: Buffer
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
}

/** Input of encode for CreateDelegationTokenResponse. */
export interface CreateDelegationTokenResponseInput {
  readonly errorCode: number
  readonly principalType: string
  readonly principalName: string
  readonly tokenRequesterPrincipalType?: string | undefined
  readonly tokenRequesterPrincipalName?: string | undefined
  readonly issueTimestampMs: Int64
  readonly expiryTimestampMs: Int64
  readonly maxTimestampMs: Int64
  readonly tokenId: string
  readonly hmac: Uint8Array
  readonly throttleTimeMs?: number | undefined
}

function encodeCreateDelegationTokenResponse(writer: Writer, message: CreateDelegationTokenResponseInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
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
  const issueTimestampMs = message.issueTimestampMs
  writer.int64(issueTimestampMs)
  const expiryTimestampMs = message.expiryTimestampMs
  writer.int64(expiryTimestampMs)
  const maxTimestampMs = message.maxTimestampMs
  writer.int64(maxTimestampMs)
  const tokenId = message.tokenId
  if (version >= 2) writer.compactString(tokenId)
  else writer.string(tokenId)
  const hmac = message.hmac
  if (version >= 2) writer.compactBytes(hmac)
  else writer.bytes(hmac)
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  if (version >= 2) writer.unsignedVarint(0)
}

function decodeCreateDelegationTokenResponse(reader: Reader, version: number): CreateDelegationTokenResponse {
  const errorCode = reader.int16()
  const principalType = (version >= 2 ? reader.compactString() : reader.string())
  const principalName = (version >= 2 ? reader.compactString() : reader.string())
  const tokenRequesterPrincipalType: string = version === 3 ? reader.compactString() : ''
  const tokenRequesterPrincipalName: string = version === 3 ? reader.compactString() : ''
  const issueTimestampMs = reader.int64()
  const expiryTimestampMs = reader.int64()
  const maxTimestampMs = reader.int64()
  const tokenId = (version >= 2 ? reader.compactString() : reader.string())
  const hmac = (version >= 2 ? reader.compactBytes() : reader.bytes())
  const throttleTimeMs = reader.int32()
  if (version >= 2) reader.skipTaggedFields()
  return { errorCode, principalType, principalName, tokenRequesterPrincipalType, tokenRequesterPrincipalName, issueTimestampMs, expiryTimestampMs, maxTimestampMs, tokenId, hmac, throttleTimeMs }
}
