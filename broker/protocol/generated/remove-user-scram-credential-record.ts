// Generated from broker/protocol/schema/records/metadata/remove-user-scram-credential-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A SCRAM credential was removed. */
export const removeUserScramCredentialRecord: RecordCodec<RemoveUserScramCredentialRecord, RemoveUserScramCredentialRecordInput> = {
  recordType: 22,
  name: 'RemoveUserScramCredentialRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('RemoveUserScramCredentialRecord', version, { min: 0, max: 0 })
    encodeRemoveUserScramCredentialRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('RemoveUserScramCredentialRecord', version, { min: 0, max: 0 })
    return decodeRemoveUserScramCredentialRecord(reader, version)
  },
}

/** A SCRAM credential was removed. */
export interface RemoveUserScramCredentialRecord {
  /** The user name. (v0+) */
  readonly name: string
  /** SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. (v0+) */
  readonly mechanism: number
}

/** Input of encode for RemoveUserScramCredentialRecord. */
export interface RemoveUserScramCredentialRecordInput {
  readonly name: string
  readonly mechanism: number
}

function encodeRemoveUserScramCredentialRecord(writer: Writer, message: RemoveUserScramCredentialRecordInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const mechanism = message.mechanism
  writer.int8(mechanism)
  writer.unsignedVarint(0)
}

function decodeRemoveUserScramCredentialRecord(reader: Reader, _version: number): RemoveUserScramCredentialRecord {
  const name = reader.compactString()
  const mechanism = reader.int8()
  reader.skipTaggedFields()
  return { name, mechanism }
}
