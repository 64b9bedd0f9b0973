// Generated from broker/protocol/schema/records/metadata/delegation-token-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A delegation token was created or changed. */
export const delegationTokenRecord: RecordCodec<DelegationTokenRecord, DelegationTokenRecordInput> = {
  recordType: 10,
  name: 'DelegationTokenRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('DelegationTokenRecord', version, { min: 0, max: 0 })
    encodeDelegationTokenRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('DelegationTokenRecord', version, { min: 0, max: 0 })
    return decodeDelegationTokenRecord(reader, version)
  },
}

/** A delegation token was created or changed. */
export interface DelegationTokenRecord {
  /** The owner, for example User:alice. (v0+) */
  readonly owner: string
  /** The principal that has requested the token. (v0+) */
  readonly requester: string
  /** Principals that may renew the token. (v0+) */
  readonly renewers: readonly string[]
  /** Creation time, in ms since 1970. (v0+) */
  readonly issueTimestamp: number
  /** Time after which the token cannot be renewed, in ms since 1970. (v0+) */
  readonly maxTimestamp: number
  /** Expiry time, in ms since 1970. (v0+) */
  readonly expirationTimestamp: number
  /** The token id. (v0+) */
  readonly tokenId: string
}

/** Input of encode for DelegationTokenRecord. */
export interface DelegationTokenRecordInput {
  readonly owner: string
  readonly requester: string
  readonly renewers: readonly string[]
  readonly issueTimestamp: number
  readonly maxTimestamp: number
  readonly expirationTimestamp: number
  readonly tokenId: string
}

function encodeDelegationTokenRecord(writer: Writer, message: DelegationTokenRecordInput, _version: number): void {
  const owner = message.owner
  writer.compactString(owner)
  const requester = message.requester
  writer.compactString(requester)
  const renewers = message.renewers
  writer.compactArrayLength(renewers.length)
  for (const item of renewers) writer.compactString(item)
  const issueTimestamp = message.issueTimestamp
  writer.clampedInt64(issueTimestamp)
  const maxTimestamp = message.maxTimestamp
  writer.clampedInt64(maxTimestamp)
  const expirationTimestamp = message.expirationTimestamp
  writer.clampedInt64(expirationTimestamp)
  const tokenId = message.tokenId
  writer.compactString(tokenId)
  writer.unsignedVarint(0)
}

function decodeDelegationTokenRecord(reader: Reader, _version: number): DelegationTokenRecord {
  const owner = reader.compactString()
  const requester = reader.compactString()
  let renewers: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    renewers = items
  }
  const issueTimestamp = reader.clampedInt64()
  const maxTimestamp = reader.clampedInt64()
  const expirationTimestamp = reader.clampedInt64()
  const tokenId = reader.compactString()
  reader.skipTaggedFields()
  return { owner, requester, renewers, issueTimestamp, maxTimestamp, expirationTimestamp, tokenId }
}
