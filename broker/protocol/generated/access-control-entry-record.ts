// Generated from broker/protocol/schema/records/metadata/access-control-entry-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** An ACL was created. */
export const accessControlEntryRecord: RecordCodec<AccessControlEntryRecord, AccessControlEntryRecordInput> = {
  recordType: 18,
  name: 'AccessControlEntryRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('AccessControlEntryRecord', version, { min: 0, max: 0 })
    encodeAccessControlEntryRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('AccessControlEntryRecord', version, { min: 0, max: 0 })
    return decodeAccessControlEntryRecord(reader, version)
  },
}

/** An ACL was created. */
export interface AccessControlEntryRecord {
  /** The id of the ACL. (v0+) */
  readonly id: Uuid
  /** Resource type, as in DescribeAcls. (v0+) */
  readonly resourceType: number
  /** The resource name, or * for any name. (v0+) */
  readonly resourceName: string
  /** Pattern type: 3 literal, 4 prefixed. (v0+) */
  readonly patternType: number
  /** The principal. (v0+) */
  readonly principal: string
  /** The host, or * for any host. (v0+) */
  readonly host: string
  /** The operation. (v0+) */
  readonly operation: number
  /** Permission type: 2 deny, 3 allow. (v0+) */
  readonly permissionType: number
}

/** Input of encode for AccessControlEntryRecord. */
export interface AccessControlEntryRecordInput {
  readonly id: Uuid
  readonly resourceType: number
  readonly resourceName: string
  readonly patternType: number
  readonly principal: string
  readonly host: string
  readonly operation: number
  readonly permissionType: number
}

function encodeAccessControlEntryRecord(writer: Writer, message: AccessControlEntryRecordInput, _version: number): void {
  const id = message.id
  writer.uuid(id)
  const resourceType = message.resourceType
  writer.int8(resourceType)
  const resourceName = message.resourceName
  writer.compactString(resourceName)
  const patternType = message.patternType
  writer.int8(patternType)
  const principal = message.principal
  writer.compactString(principal)
  const host = message.host
  writer.compactString(host)
  const operation = message.operation
  writer.int8(operation)
  const permissionType = message.permissionType
  writer.int8(permissionType)
  writer.unsignedVarint(0)
}

function decodeAccessControlEntryRecord(reader: Reader, _version: number): AccessControlEntryRecord {
  const id = reader.uuid()
  const resourceType = reader.int8()
  const resourceName = reader.compactString()
  const patternType = reader.int8()
  const principal = reader.compactString()
  const host = reader.compactString()
  const operation = reader.int8()
  const permissionType = reader.int8()
  reader.skipTaggedFields()
  return { id, resourceType, resourceName, patternType, principal, host, operation, permissionType }
}
