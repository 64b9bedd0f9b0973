// Generated from broker/protocol/schema/records/default-principal-data.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The principal in an Envelope request. */
export const defaultPrincipalData: RecordCodec<DefaultPrincipalData, DefaultPrincipalDataInput> = {
  recordType: null,
  name: 'DefaultPrincipalData',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('DefaultPrincipalData', version, { min: 0, max: 0 })
    encodeDefaultPrincipalData(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('DefaultPrincipalData', version, { min: 0, max: 0 })
    return decodeDefaultPrincipalData(reader, version)
  },
}

/** The principal in an Envelope request. */
export interface DefaultPrincipalData {
  /** The principal type. (v0+) */
  readonly type: string
  /** The principal name. (v0+) */
  readonly name: string
  /** Whether the client has authenticated with a delegation token. (v0+) */
  readonly tokenAuthenticated: boolean
}

/** Input of encode for DefaultPrincipalData. */
export interface DefaultPrincipalDataInput {
  readonly type: string
  readonly name: string
  readonly tokenAuthenticated: boolean
}

function encodeDefaultPrincipalData(writer: Writer, message: DefaultPrincipalDataInput, _version: number): void {
  const type = message.type
  writer.compactString(type)
  const name = message.name
  writer.compactString(name)
  const tokenAuthenticated = message.tokenAuthenticated
  writer.boolean(tokenAuthenticated)
  writer.unsignedVarint(0)
}

function decodeDefaultPrincipalData(reader: Reader, _version: number): DefaultPrincipalData {
  const type = reader.compactString()
  const name = reader.compactString()
  const tokenAuthenticated = reader.boolean()
  reader.skipTaggedFields()
  return { type, name, tokenAuthenticated }
}
