/** Tickets that MIT's KDC and clients do not write. `e2e/protocol/kerberos.test.ts` has the real ones. */
import { expect, it } from 'vitest'
import { acceptTicket } from './accept-ticket.ts'
import { encode, encodeFields, TAG } from './der.ts'
import { KerberosKey } from './kerberos-key.ts'

const NOW_MS = Date.parse('2030-01-01T12:00:00Z')
const SERVICE_KEY = new KerberosKey(17, Buffer.alloc(16, 1))
const SESSION_KEY_BYTES = Buffer.alloc(16, 2)

const hex = (text: string) => Buffer.from(text, 'hex')
const integer = (digits: string) => encode(TAG.integer, hex(digits))
const octets = (bytes: Buffer | string) => encode(TAG.octets, Buffer.from(bytes))
const time = (text: string) => encode(TAG.time, Buffer.from(text))
const name = (...parts: string[]) => encodeFields(integer('01'), encode(TAG.sequence, ...parts.map(octets)))
const message = (...fields: (Buffer | null)[]) => encode(TAG.application, encodeFields(...fields))
const seal = (key: KerberosKey, usage: number, part: Buffer) =>
  encodeFields(integer('11'), null, octets(key.encrypt(usage, part)))
const checksumOf = (type: string, bytes: string) => encodeFields(integer(type), octets(hex(bytes)))
const GSS_CHECKSUM = `10000000${'00'.repeat(20)}`

function logIn({
  transited = '',
  flags = '0000000000',
  checksum = checksumOf('008003', GSS_CHECKSUM) as Buffer | null,
}) {
  const client = [octets('CORP'), name('ann')]
  const ticket = message(
    octets(hex(flags)),
    encodeFields(integer('11'), octets(SESSION_KEY_BYTES)),
    ...client,
    encodeFields(integer('01'), octets(transited)),
    time('20300101110000Z'),
    null,
    time('20300101130000Z'),
  )
  const proof = message(integer('05'), ...client, checksum, integer('01'), time('20300101120000Z'))
  const request = message(
    integer('05'),
    integer('0e'),
    octets(hex('0000000000')),
    message(integer('05'), octets('KAFKA'), name('kafka', 'host'), seal(SERVICE_KEY, 2, ticket)),
    seal(new KerberosKey(17, SESSION_KEY_BYTES), 11, proof),
  )
  const token = encode(TAG.application, hex('06092a864886f7120102020100'), request)
  return acceptTicket(token, [{ principal: 'kafka/host@KAFKA', key: SERVICE_KEY }], NOW_MS)
}

it('accepts a client of a realm that is trusted directly, without the flag of a checked path', () => {
  expect(logIn({})).toMatchObject({ client: ['CORP', 'ann'], ownRealm: 'KAFKA', reply: null })
})

it('accepts a path through other realms only if the KDC has checked it', () => {
  expect(() => logIn({ transited: 'MIDDLE' })).toThrow('passed other realms')
  expect(logIn({ transited: 'MIDDLE', flags: '0000080000' }).client).toEqual(['CORP', 'ann'])
})

it.each([
  ['no checksum', null],
  ['another type', checksumOf('10', GSS_CHECKSUM)],
  ['a short checksum', checksumOf('008003', GSS_CHECKSUM.slice(0, -2))],
  ['a wrong length of the bindings', checksumOf('008003', GSS_CHECKSUM.replace('10', '11'))],
])('refuses an authenticator with %s', (_name, checksum) => {
  expect(() => logIn({ checksum })).toThrow('not made for GSSAPI')
})

it('answers if the checksum asks for mutual authentication', () => {
  const checksum = checksumOf('008003', `10000000${'00'.repeat(16)}02000000`)
  expect(logIn({ checksum }).reply).not.toBeNull()
})
