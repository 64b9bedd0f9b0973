/** The SASL mechanism GSSAPI (RFC 4752) with Kerberos 5. The broker needs only its keytab, and never contacts the KDC. */
import { timingSafeEqual } from 'node:crypto'
import type { Clock } from '../../base/index.ts'
import { acceptTicket, MAX_SKEW_MS } from '../kerberos/accept-ticket.ts'
import type { KerberosKey } from '../kerberos/kerberos-key.ts'
import type { NameRule } from '../kerberos/name-rules.ts'
import type { ServiceKey } from '../kerberos/read-keytab.ts'
import { authenticationError, EMPTY_REPLY, type SaslMechanism } from './mechanism.ts'

/** The logins of 10 minutes that a listener remembers, to refuse a replay. */
const MAX_RECENT_LOGINS = 200_000
const HEADER_BYTES = 16
const USAGE = { broker: 22, client: 24 } as const
/** Kafka encrypts only with TLS. */
const NO_SECURITY_LAYER = Buffer.from([1, 0, 0, 0])

/** Creates the GSSAPI mechanism. The user name comes from the ticket, whatever identity the client asks for. */
export function gssapiMechanism({
  readKeys,
  toUsername,
  clock,
}: {
  /** Called for each login. */
  readonly readKeys: () => readonly ServiceKey[]
  readonly toUsername: NameRule
  readonly clock: Pick<Clock, 'nowMs'>
}): SaslMechanism {
  const recentLogins = new Map<string, number>()
  function* converse(token: Buffer): Generator<Buffer, string, Buffer> {
    const nowMs = clock.nowMs()
    const { client, ownRealm, key, sequence, proofId, reply } = acceptTicket(token, readKeys(), nowMs)
    for (const [id, atMs] of recentLogins) {
      if (nowMs - atMs <= 2 * MAX_SKEW_MS) break
      recentLogins.delete(id)
    }
    if (recentLogins.has(proofId)) throw authenticationError('The Kerberos login is a replay')
    if (recentLogins.size >= MAX_RECENT_LOGINS)
      throw authenticationError('The broker has had too many Kerberos logins in 10 minutes')
    recentLogins.set(proofId, nowMs)
    const username = toUsername(client, ownRealm)
    if (username === null)
      throw authenticationError(
        `sasl.kerberos.principal.to.local.rules gives no user name for ${client.slice(1).join('/')}@${client[0]}`,
      )
    if (reply !== null) yield reply
    checkChoice(key, yield createOffer(key, sequence))
    return username
  }
  return () => {
    let steps: ReturnType<typeof converse> | null = null
    return {
      async next(message) {
        try {
          steps ??= converse(message)
          const { done, value } = steps.next(message)
          return done
            ? {
                reply: EMPTY_REPLY,
                identity: { username: value, expiresAtMs: null, isDelegationToken: false },
              }
            : { reply: value, identity: null }
        } catch (error) {
          steps = null // a generator that has thrown would report success for the next message
          throw error instanceof RangeError
            ? authenticationError('The client sent an invalid Kerberos token')
            : error
        }
      },
    }
  }
}

/** A wrap token without encryption (RFC 4121, section 4.2.6.2). */
function createOffer(key: KerberosKey, sequence: number): Buffer {
  const header = Buffer.concat([Buffer.from('050401ff', 'hex')], HEADER_BYTES)
  header.writeUInt32BE(sequence, 12)
  const checksum = key.checksum(USAGE.broker, Buffer.concat([NO_SECURITY_LAYER, header]))
  header.writeUInt16BE(checksum.length, 4)
  return Buffer.concat([header, NO_SECURITY_LAYER, checksum])
}

function checkChoice(key: KerberosKey, token: Buffer): void {
  const rotated = token.subarray(HEADER_BYTES)
  if (rotated.length < NO_SECURITY_LAYER.length + key.macBytes) throw new RangeError('the token is too short')
  const shift = token.readUInt16BE(6) % rotated.length
  const body = Buffer.concat([rotated.subarray(shift), rotated.subarray(0, shift)])
  const choice = body.subarray(0, -key.macBytes)
  const header = Buffer.from(token.subarray(0, HEADER_BYTES)).fill(0, 4, 8)
  if (
    !timingSafeEqual(
      key.checksum(USAGE.client, Buffer.concat([choice, header])),
      body.subarray(choice.length),
    ) ||
    choice[0] !== NO_SECURITY_LAYER[0]
  )
    throw authenticationError('The last Kerberos token is invalid, or asks for a security layer')
}
