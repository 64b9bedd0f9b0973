/** Writes the subject of a certificate as Java's `X500Principal.getName()` does, because Kafka's ACLs name that text. */
import type { X509Certificate } from 'node:crypto'
import { encode, readElements, TAG, unwrap } from './kerberos/der.ts'

/** RFC 2253 has only these keywords. Other attributes, such as an email address, are an OID with hexadecimal bytes. */
const KEYWORDS = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'STREET'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['0.9.2342.19200300.100.1.1', 'UID'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
])

const UTF8_STRING_TAG = 12
const BMP_STRING_TAG = 30
/** PrintableString, T61String, IA5String and GeneralString. */
const BYTE_STRING_TAGS = [19, 20, 22, 27]

/** Returns a name such as `CN=alice,O=shop`. @throws RangeError for a malformed or oversized subject. */
export function toDistinguishedName({ raw }: X509Certificate): string {
  // The algorithm, the issuer and the validity are the sequences before the subject.
  const subject = readElements(unwrap(unwrap(raw))).filter(({ tag }) => tag === TAG.sequence)[3]
  if (subject === undefined) throw new RangeError('the subject is missing')
  return readElements(subject.content)
    .map((part) => readElements(part.content).map(formatAttribute).join('+'))
    .reverse()
    .join()
}

function formatAttribute({ content }: { readonly content: Buffer }): string {
  const [type, value] = readElements(content)
  if (type === undefined || value === undefined) throw new RangeError('an attribute is incomplete')
  const oid = formatOid(type.content)
  const keyword = KEYWORDS.get(oid)
  const text = keyword === undefined ? null : decodeString(value.tag, value.content)
  if (text === null) return `${keyword ?? oid}=#${encode(value.tag, value.content).toString('hex')}`
  const escapedText = text
    .replaceAll(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll(/^ +|(?<! ) +$/g, (spaces) => '\\ '.repeat(spaces.length))
  return `${keyword}=${escapedText.replaceAll('\0', '\\00')}`
}

function decodeString(tag: number, bytes: Buffer): string | null {
  if (tag === UTF8_STRING_TAG) return bytes.toString()
  if (tag === BMP_STRING_TAG) return Buffer.from(bytes).swap16().toString('utf16le')
  return BYTE_STRING_TAGS.includes(tag) ? bytes.toString('latin1') : null
}

/** Each number has 7 bits per byte, and the first one combines two numbers (X.690). */
function formatOid(bytes: Buffer): string {
  const numbers: number[] = []
  let number = 0
  for (const byte of bytes) {
    number = number * 0x80 + (byte & 0x7f)
    if (!Number.isSafeInteger(number)) throw new RangeError('an OID is too large')
    if (byte >= 0x80) continue
    numbers.push(number)
    number = 0
  }
  const [first = 0, ...rest] = numbers
  const root = Math.min(2, Math.floor(first / 40))
  return [root, first - root * 40, ...rest].join('.')
}
