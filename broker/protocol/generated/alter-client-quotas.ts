// Generated from broker/protocol/schema/49-alter-client-quotas.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Sets and removes client quotas. */
export const alterClientQuotas: ApiCodec<AlterClientQuotasRequest, AlterClientQuotasRequestInput, AlterClientQuotasResponse, AlterClientQuotasResponseInput> = {
  key: 49,
  name: 'AlterClientQuotas',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 1,
  request: {
    encode(writer, message, version) {
      checkVersion('AlterClientQuotasRequest', version, { min: 0, max: 1 })
      encodeAlterClientQuotasRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AlterClientQuotasRequest', version, { min: 0, max: 1 })
      return decodeAlterClientQuotasRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('AlterClientQuotasResponse', version, { min: 0, max: 1 })
      encodeAlterClientQuotasResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AlterClientQuotasResponse', version, { min: 0, max: 1 })
      return decodeAlterClientQuotasResponse(reader, version)
    },
  },
}

/** Sets and removes client quotas. */
export interface AlterClientQuotasRequest {
  /** The quota changes of each entity. (v0+) */
  readonly entries: readonly AlterClientQuotasRequestEntry[]
  /** Whether to validate the request without making changes. (v0+) */
  readonly validateOnly: boolean
}

/** Input of encode for AlterClientQuotasRequest. */
export interface AlterClientQuotasRequestInput {
  readonly entries: readonly AlterClientQuotasRequestEntryInput[]
  readonly validateOnly: boolean
}

/** The quota changes of each entity. */
export interface AlterClientQuotasRequestEntry {
  /** The entity to which the quota applies. (v0+) */
  readonly entity: readonly AlterClientQuotasRequestEntity[]
  /** The quota changes. (v0+) */
  readonly ops: readonly AlterClientQuotasRequestOp[]
}

/** Input of encode for AlterClientQuotasRequestEntry. */
export interface AlterClientQuotasRequestEntryInput {
  readonly entity: readonly AlterClientQuotasRequestEntityInput[]
  readonly ops: readonly AlterClientQuotasRequestOpInput[]
}

/** The entity to which the quota applies. */
export interface AlterClientQuotasRequestEntity {
  /** Entity type: user, client-id or ip. (v0+) */
  readonly entityType: string
  /** The entity name, or null for the default entity. (v0+) */
  readonly entityName: string | null
}

/** Input of encode for AlterClientQuotasRequestEntity. */
export interface AlterClientQuotasRequestEntityInput {
  readonly entityType: string
  readonly entityName: string | null
}

/** The quota changes. */
export interface AlterClientQuotasRequestOp {
  /** The quota name, for example producer_byte_rate. (v0+) */
  readonly key: string
  /** The new quota value. Its unit depends on the quota. (v0+) */
  readonly value: number
  /** Whether to remove the quota. If true, the value is ignored. (v0+) */
  readonly remove: boolean
}

/** Input of encode for AlterClientQuotasRequestOp. */
export interface AlterClientQuotasRequestOpInput {
  readonly key: string
  readonly value: number
  readonly remove: boolean
}

function encodeAlterClientQuotasRequestOp(writer: Writer, message: AlterClientQuotasRequestOpInput, version: number): void {
  const key = message.key
  if (version === 1) writer.compactString(key)
  else writer.string(key)
  const value = message.value
  writer.float64(value)
  const remove = message.remove
  writer.boolean(remove)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasRequestOp(reader: Reader, version: number): AlterClientQuotasRequestOp {
  const key = (version >= 1 ? reader.compactString() : reader.string())
  const value = reader.float64()
  const remove = reader.boolean()
  if (version === 1) reader.skipTaggedFields()
  return { key, value, remove }
}

function encodeAlterClientQuotasRequestEntity(writer: Writer, message: AlterClientQuotasRequestEntityInput, version: number): void {
  const entityType = message.entityType
  if (version === 1) writer.compactString(entityType)
  else writer.string(entityType)
  const entityName = message.entityName
  if (version === 1) writer.compactNullableString(entityName)
  else writer.nullableString(entityName)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasRequestEntity(reader: Reader, version: number): AlterClientQuotasRequestEntity {
  const entityType = (version >= 1 ? reader.compactString() : reader.string())
  const entityName = (version >= 1 ? reader.compactNullableString() : reader.nullableString())
  if (version === 1) reader.skipTaggedFields()
  return { entityType, entityName }
}

function encodeAlterClientQuotasRequestEntry(writer: Writer, message: AlterClientQuotasRequestEntryInput, version: number): void {
  const entity = message.entity
  if (version === 1) writer.compactArrayLength(entity.length)
  else writer.arrayLength(entity.length)
  for (const item of entity) encodeAlterClientQuotasRequestEntity(writer, item, version)
  const ops = message.ops
  if (version === 1) writer.compactArrayLength(ops.length)
  else writer.arrayLength(ops.length)
  for (const item of ops) encodeAlterClientQuotasRequestOp(writer, item, version)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasRequestEntry(reader: Reader, version: number): AlterClientQuotasRequestEntry {
  let entity: readonly AlterClientQuotasRequestEntity[]
  {
    const count = version >= 1 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: AlterClientQuotasRequestEntity[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterClientQuotasRequestEntity(reader, version))
    entity = items
  }
  let ops: readonly AlterClientQuotasRequestOp[]
  {
    const count = version >= 1 ? reader.compactArrayLength(11) : reader.arrayLength(11)
    const items: AlterClientQuotasRequestOp[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterClientQuotasRequestOp(reader, version))
    ops = items
  }
  if (version === 1) reader.skipTaggedFields()
  return { entity, ops }
}

function encodeAlterClientQuotasRequest(writer: Writer, message: AlterClientQuotasRequestInput, version: number): void {
  const entries = message.entries
  if (version === 1) writer.compactArrayLength(entries.length)
  else writer.arrayLength(entries.length)
  for (const item of entries) encodeAlterClientQuotasRequestEntry(writer, item, version)
  const validateOnly = message.validateOnly
  writer.boolean(validateOnly)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasRequest(reader: Reader, version: number): AlterClientQuotasRequest {
  let entries: readonly AlterClientQuotasRequestEntry[]
  {
    const count = version >= 1 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: AlterClientQuotasRequestEntry[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterClientQuotasRequestEntry(reader, version))
    entries = items
  }
  const validateOnly = reader.boolean()
  if (version === 1) reader.skipTaggedFields()
  return { entries, validateOnly }
}

/** The response to AlterClientQuotas. */
export interface AlterClientQuotasResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each entity. (v0+) */
  readonly entries: readonly AlterClientQuotasResponseEntry[]
}

/** Input of encode for AlterClientQuotasResponse. */
export interface AlterClientQuotasResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly entries: readonly AlterClientQuotasResponseEntryInput[]
}

/** The result for each entity. */
export interface AlterClientQuotasResponseEntry {
  /** Error code for the entity; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The entity to which the quota applies. (v0+) */
  readonly entity: readonly AlterClientQuotasResponseEntity[]
}

/** Input of encode for AlterClientQuotasResponseEntry. */
export interface AlterClientQuotasResponseEntryInput {
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly entity: readonly AlterClientQuotasResponseEntityInput[]
}

/** The entity to which the quota applies. */
export interface AlterClientQuotasResponseEntity {
  /** Entity type. (v0+) */
  readonly entityType: string
  /** The entity name, or null for the default entity. (v0+) */
  readonly entityName: string | null
}

/** Input of encode for AlterClientQuotasResponseEntity. */
export interface AlterClientQuotasResponseEntityInput {
  readonly entityType: string
  readonly entityName: string | null
}

function encodeAlterClientQuotasResponseEntity(writer: Writer, message: AlterClientQuotasResponseEntityInput, version: number): void {
  const entityType = message.entityType
  if (version === 1) writer.compactString(entityType)
  else writer.string(entityType)
  const entityName = message.entityName
  if (version === 1) writer.compactNullableString(entityName)
  else writer.nullableString(entityName)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasResponseEntity(reader: Reader, version: number): AlterClientQuotasResponseEntity {
  const entityType = (version >= 1 ? reader.compactString() : reader.string())
  const entityName = (version >= 1 ? reader.compactNullableString() : reader.nullableString())
  if (version === 1) reader.skipTaggedFields()
  return { entityType, entityName }
}

function encodeAlterClientQuotasResponseEntry(writer: Writer, message: AlterClientQuotasResponseEntryInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  if (version === 1) writer.compactNullableString(errorMessage)
  else writer.nullableString(errorMessage)
  const entity = message.entity
  if (version === 1) writer.compactArrayLength(entity.length)
  else writer.arrayLength(entity.length)
  for (const item of entity) encodeAlterClientQuotasResponseEntity(writer, item, version)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasResponseEntry(reader: Reader, version: number): AlterClientQuotasResponseEntry {
  const errorCode = reader.int16()
  const errorMessage = (version >= 1 ? reader.compactNullableString() : reader.nullableString())
  let entity: readonly AlterClientQuotasResponseEntity[]
  {
    const count = version >= 1 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: AlterClientQuotasResponseEntity[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterClientQuotasResponseEntity(reader, version))
    entity = items
  }
  if (version === 1) reader.skipTaggedFields()
  return { errorCode, errorMessage, entity }
}

function encodeAlterClientQuotasResponse(writer: Writer, message: AlterClientQuotasResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const entries = message.entries
  if (version === 1) writer.compactArrayLength(entries.length)
  else writer.arrayLength(entries.length)
  for (const item of entries) encodeAlterClientQuotasResponseEntry(writer, item, version)
  if (version === 1) writer.unsignedVarint(0)
}

function decodeAlterClientQuotasResponse(reader: Reader, version: number): AlterClientQuotasResponse {
  const throttleTimeMs = reader.int32()
  let entries: readonly AlterClientQuotasResponseEntry[]
  {
    const count = version >= 1 ? reader.compactArrayLength(5) : reader.arrayLength(5)
    const items: AlterClientQuotasResponseEntry[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterClientQuotasResponseEntry(reader, version))
    entries = items
  }
  if (version === 1) reader.skipTaggedFields()
  return { throttleTimeMs, entries }
}
