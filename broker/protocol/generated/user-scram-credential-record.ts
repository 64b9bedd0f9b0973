// Generated from broker/protocol/schema/records/metadata/user-scram-credential-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A SCRAM credential was set. */
export const userScramCredentialRecord: RecordCodec<UserScramCredentialRecord, UserScramCredentialRecordInput> = {
  recordType: 11,
  name: 'UserScramCredentialRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('UserScramCredentialRecord', version, { min: 0, max: 0 })
    encodeUserScramCredentialRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('UserScramCredentialRecord', version, { min: 0, max: 0 })
    return decodeUserScramCredentialRecord(reader, version)
  },
}

/** A SCRAM credential was set. */
export interface UserScramCredentialRecord {
  /** The user name. (v0+) */
  readonly name: string
  /** SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. (v0+) */
  readonly mechanism: number
  /** The salt. (v0+) */
  readonly salt: Buffer
  /** The SCRAM StoredKey, with which the broker verifies the proof of the client. (v0+) */
  readonly storedKey: Buffer
  /** The SCRAM ServerKey, with which the broker proves its identity to the client. (v0+) */
  readonly serverKey: Buffer
  /** Number of iterations. (v0+) */
  readonly iterations: number
}

/** Input of encode for UserScramCredentialRecord. */
export interface UserScramCredentialRecordInput {
  readonly name: string
  readonly mechanism: number
  readonly salt: Uint8Array
  readonly storedKey: Uint8Array
  readonly serverKey: Uint8Array
  readonly iterations: number
}

function encodeUserScramCredentialRecord(writer: Writer, message: UserScramCredentialRecordInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const mechanism = message.mechanism
  writer.int8(mechanism)
  const salt = message.salt
  writer.compactBytes(salt)
  const storedKey = message.storedKey
  writer.compactBytes(storedKey)
  const serverKey = message.serverKey
  writer.compactBytes(serverKey)
  const iterations = message.iterations
  writer.int32(iterations)
  writer.unsignedVarint(0)
}

function decodeUserScramCredentialRecord(reader: Reader, _version: number): UserScramCredentialRecord {
  const name = reader.compactString()
  const mechanism = reader.int8()
  const salt = reader.compactBytes()
  const storedKey = reader.compactBytes()
  const serverKey = reader.compactBytes()
  const iterations = reader.int32()
  reader.skipTaggedFields()
  return { name, mechanism, salt, storedKey, serverKey, iterations }
}
