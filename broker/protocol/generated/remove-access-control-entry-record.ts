// Generated from broker/protocol/schema/records/metadata/remove-access-control-entry-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** An ACL was deleted. */
export const removeAccessControlEntryRecord: RecordCodec<RemoveAccessControlEntryRecord, RemoveAccessControlEntryRecordInput> = {
  recordType: 19,
  name: 'RemoveAccessControlEntryRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('RemoveAccessControlEntryRecord', version, { min: 0, max: 0 })
    encodeRemoveAccessControlEntryRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('RemoveAccessControlEntryRecord', version, { min: 0, max: 0 })
    return decodeRemoveAccessControlEntryRecord(reader, version)
  },
}

/** An ACL was deleted. */
export interface RemoveAccessControlEntryRecord {
  /** The id of the ACL. (v0+) */
  readonly id: Uuid
}

/** Input of encode for RemoveAccessControlEntryRecord. */
export interface RemoveAccessControlEntryRecordInput {
  readonly id: Uuid
}

function encodeRemoveAccessControlEntryRecord(writer: Writer, message: RemoveAccessControlEntryRecordInput, _version: number): void {
  const id = message.id
  writer.uuid(id)
  writer.unsignedVarint(0)
}

function decodeRemoveAccessControlEntryRecord(reader: Reader, _version: number): RemoveAccessControlEntryRecord {
  const id = reader.uuid()
  reader.skipTaggedFields()
  return { id }
}
