/** Checks the first token of a Kerberos client (RFC 4121, section 4.1; RFC 4120, section 3.2.3). */
import { MINUTE_MS } from '../../base/index.ts'
import { authenticationError } from '../sasl/mechanism.ts'
import { encode, encodeFields, findField, readElements, readField, TAG, unwrap } from './der.ts'
import { KerberosKey } from './kerberos-key.ts'
import type { ServiceKey } from './read-keytab.ts'

/** How far the clocks of the client, the KDC and the broker may differ. */
export const MAX_SKEW_MS = 5 * MINUTE_MS
const KERBEROS_OID = '06092a864886f712010202'
const REQUEST_PREFIX = Buffer.from(`${KERBEROS_OID}0100`, 'hex')
const REPLY_PREFIX = Buffer.from(`${KERBEROS_OID}0200`, 'hex')
const USAGE = { ticket: 2, authenticator: 11, reply: 12 } as const
const FLAG = { mutualRequired: 2, invalid: 7, transitChecked: 12 } as const
const GSS_CHECKSUM = { type: 0x8003, bindingBytes: 16, flagsPosition: 20, minBytes: 24 } as const
const GSS_MUTUAL_FLAG = 2
const VERSION = 5
const AP_REP = 15
const AP_REP_PART = 27

/** Returns who the client is, and the key of its next messages. @throws KafkaError SASL_AUTHENTICATION_FAILED; RangeError. */
export function acceptTicket(token: Buffer, keys: readonly ServiceKey[], nowMs: number) {
  const content = unwrap(token)
  if (!content.subarray(0, REQUEST_PREFIX.length).equals(REQUEST_PREFIX))
    throw new RangeError('the token is no AP-REQ')
  const request = readMessage(content.subarray(REQUEST_PREFIX.length))
  const { ticket, ownRealm } = openTicket(unwrap(readField(request, 3)), keys)
  const client = readPrincipal(ticket, 2)
  const sessionKey = readKey(readField(ticket, 1))
  const sealedProof = readField(readField(request, 4), 2)
  const openProof = sessionKey.decrypt(USAGE.authenticator, sealedProof)
  const proof = openProof && readMessage(openProof)
  if (proof === null || JSON.stringify(readPrincipal(proof, 1)) !== JSON.stringify(client))
    throw authenticationError('The Kerberos ticket does not belong to this client')
  const flags = readField(ticket, 0)
  if (hasFlag(flags, FLAG.invalid)) throw authenticationError('The KDC has not validated the Kerberos ticket')
  // A direct trust has no realms in between, so there is no path to check (RFC 4120, section 2.7).
  if (readField(readField(ticket, 4), 1).length > 0 && !hasFlag(flags, FLAG.transitChecked))
    throw authenticationError(
      'The Kerberos ticket has passed other realms, and the KDC has not checked this path',
    )
  const isMutual =
    (readContextFlags(proof) & GSS_MUTUAL_FLAG) !== 0 || hasFlag(readField(request, 2), FLAG.mutualRequired)
  if (
    nowMs < readTime(findField(ticket, 6) ?? readField(ticket, 5)) - MAX_SKEW_MS ||
    nowMs > readTime(readField(ticket, 7)) + MAX_SKEW_MS
  )
    throw authenticationError('The Kerberos ticket has expired, or is not valid yet')
  if (Math.abs(readTime(readField(proof, 5)) - nowMs) > MAX_SKEW_MS)
    throw authenticationError('The clocks of the client and the broker differ by more than 5 minutes')
  const subkey = findField(proof, 6)
  const sequence = findField(proof, 7) ?? Buffer.from([0])
  return {
    /** The realm, and then the parts of the name. */
    client,
    ownRealm,
    key: subkey === null ? sessionKey : readKey(subkey),
    /** Both directions start with this number. */
    sequence: readInteger(sequence) >>> 0,
    /** Equal only for a replay. */
    proofId: sealedProof.subarray(-sessionKey.macBytes).toString('hex'),
    reply: isMutual ? createReply(sessionKey, { proof, sequence }) : null,
  }
}

function openTicket(envelope: Buffer, keys: readonly ServiceKey[]) {
  const [ownRealm = '', ...parts] = readPrincipal(envelope, 1)
  const service = `${parts.join('/')}@${ownRealm}`
  const sealed = readField(envelope, 3)
  const type = readInteger(readField(sealed, 0))
  for (const { principal, key } of keys) {
    const ticket =
      principal === service && key.type === type ? key.decrypt(USAGE.ticket, readField(sealed, 2)) : null
    if (ticket !== null) return { ticket: readMessage(ticket), ownRealm }
  }
  throw authenticationError(
    `No AES key in the broker's keytab opens the ticket for ${JSON.stringify(service.slice(0, 200))} with the encryption type ${type}`,
  )
}

/**
 * The checksum of an authenticator shows that it was made for GSSAPI, and carries the client's flags (RFC 4121, section
 * 4.1.1). Kafka sets no channel bindings, so their hash is not compared.
 */
function readContextFlags(proof: Buffer): number {
  const checksum = findField(proof, 3)
  const isGss = checksum !== null && readInteger(readField(checksum, 0)) === GSS_CHECKSUM.type
  const bytes = isGss ? readField(checksum, 1) : Buffer.alloc(0)
  if (bytes.length < GSS_CHECKSUM.minBytes || bytes.readUInt32LE() !== GSS_CHECKSUM.bindingBytes)
    throw authenticationError(
      'The Kerberos authenticator was not made for GSSAPI: it has no valid checksum of type 0x8003',
    )
  return bytes.readUInt32LE(GSS_CHECKSUM.flagsPosition)
}

function createReply(
  key: KerberosKey,
  { proof, sequence }: { readonly proof: Buffer; readonly sequence: Buffer },
): Buffer {
  const small = (value: number) => encode(TAG.integer, Buffer.from([value]))
  const part = encode(
    TAG.application + AP_REP_PART,
    encodeFields(
      encode(TAG.time, readField(proof, 5)),
      encode(TAG.integer, readField(proof, 4)),
      null,
      encode(TAG.integer, sequence),
    ),
  )
  const sealed = encodeFields(small(key.type), null, encode(TAG.octets, key.encrypt(USAGE.reply, part)))
  return encode(
    TAG.application,
    REPLY_PREFIX,
    encode(TAG.application + AP_REP, encodeFields(small(VERSION), small(AP_REP), sealed)),
  )
}

/** A message is a sequence inside an application tag. */
function readMessage(bytes: Buffer): Buffer {
  return unwrap(unwrap(bytes))
}

/** In all messages, the name follows its realm. */
function readPrincipal(message: Buffer, realmIndex: number): string[] {
  const parts = readElements(readField(readField(message, realmIndex + 1), 1))
  return [readField(message, realmIndex), ...parts.map(({ content }) => content)].map(String)
}

function readKey(fields: Buffer): KerberosKey {
  return new KerberosKey(readInteger(readField(fields, 0)), readField(fields, 1))
}

function readInteger(bytes: Buffer): number {
  return bytes.readIntBE(0, bytes.length)
}

function readTime(bytes: Buffer): number {
  const timeMs = Date.parse(String(bytes).replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)/, '$1-$2-$3T$4:$5:'))
  if (Number.isNaN(timeMs)) throw new RangeError('a time is invalid')
  return timeMs
}

function hasFlag(bits: Buffer, index: number): boolean {
  return ((bits[1 + (index >> 3)] ?? 0) & (0x80 >> (index % 8))) !== 0
}
