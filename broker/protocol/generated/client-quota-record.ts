// Generated from broker/protocol/schema/records/metadata/client-quota-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A client quota was set or removed. */
export const clientQuotaRecord: RecordCodec<ClientQuotaRecord, ClientQuotaRecordInput> = {
  recordType: 14,
  name: 'ClientQuotaRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ClientQuotaRecord', version, { min: 0, max: 0 })
    encodeClientQuotaRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ClientQuotaRecord', version, { min: 0, max: 0 })
    return decodeClientQuotaRecord(reader, version)
  },
}

/** A client quota was set or removed. */
export interface ClientQuotaRecord {
  /** The entity to which the quota applies. (v0+) */
  readonly entity: readonly ClientQuotaRecordEntity[]
  /** The quota name, for example producer_byte_rate. (v0+) */
  readonly key: string
  /** The quota value. Its unit depends on the quota. (v0+) */
  readonly value: number
  /** Whether the quota was removed. (v0+) */
  readonly remove: boolean
}

/** Input of encode for ClientQuotaRecord. */
export interface ClientQuotaRecordInput {
  readonly entity: readonly ClientQuotaRecordEntityInput[]
  readonly key: string
  readonly value: number
  readonly remove: boolean
}

/** The entity to which the quota applies. */
export interface ClientQuotaRecordEntity {
  /** Entity type: user, client-id or ip. (v0+) */
  readonly entityType: string
  /** The entity name, or null for the default entity. (v0+) */
  readonly entityName: string | null
}

/** Input of encode for ClientQuotaRecordEntity. */
export interface ClientQuotaRecordEntityInput {
  readonly entityType: string
  readonly entityName: string | null
}

function encodeClientQuotaRecordEntity(writer: Writer, message: ClientQuotaRecordEntityInput, _version: number): void {
  const entityType = message.entityType
  writer.compactString(entityType)
  const entityName = message.entityName
  writer.compactNullableString(entityName)
  writer.unsignedVarint(0)
}

function decodeClientQuotaRecordEntity(reader: Reader, _version: number): ClientQuotaRecordEntity {
  const entityType = reader.compactString()
  const entityName = reader.compactNullableString()
  reader.skipTaggedFields()
  return { entityType, entityName }
}

function encodeClientQuotaRecord(writer: Writer, message: ClientQuotaRecordInput, version: number): void {
  const entity = message.entity
  writer.compactArrayLength(entity.length)
  for (const item of entity) encodeClientQuotaRecordEntity(writer, item, version)
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.float64(value)
  const remove = message.remove
  writer.boolean(remove)
  writer.unsignedVarint(0)
}

function decodeClientQuotaRecord(reader: Reader, version: number): ClientQuotaRecord {
  let entity: readonly ClientQuotaRecordEntity[]
  {
    const count = reader.compactArrayLength(3)
    const items: ClientQuotaRecordEntity[] = []
    for (let index = 0; index < count; index++) items.push(decodeClientQuotaRecordEntity(reader, version))
    entity = items
  }
  const key = reader.compactString()
  const value = reader.float64()
  const remove = reader.boolean()
  reader.skipTaggedFields()
  return { entity, key, value, remove }
}
