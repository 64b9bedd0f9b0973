// Generated from broker/protocol/schema/records/metadata/remove-delegation-token-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A delegation token was removed. */
export const removeDelegationTokenRecord: RecordCodec<RemoveDelegationTokenRecord, RemoveDelegationTokenRecordInput> = {
  recordType: 26,
  name: 'RemoveDelegationTokenRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('RemoveDelegationTokenRecord', version, { min: 0, max: 0 })
    encodeRemoveDelegationTokenRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('RemoveDelegationTokenRecord', version, { min: 0, max: 0 })
    return decodeRemoveDelegationTokenRecord(reader, version)
  },
}

/** A delegation token was removed. */
export interface RemoveDelegationTokenRecord {
  /** The token id. (v0+) */
  readonly tokenId: string
}

/** Input of encode for RemoveDelegationTokenRecord. */
export interface RemoveDelegationTokenRecordInput {
  readonly tokenId: string
}

function encodeRemoveDelegationTokenRecord(writer: Writer, message: RemoveDelegationTokenRecordInput, _version: number): void {
  const tokenId = message.tokenId
  writer.compactString(tokenId)
  writer.unsignedVarint(0)
}

function decodeRemoveDelegationTokenRecord(reader: Reader, _version: number): RemoveDelegationTokenRecord {
  const tokenId = reader.compactString()
  reader.skipTaggedFields()
  return { tokenId }
}
