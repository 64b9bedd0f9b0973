/** The part of DER that Kerberos and the names in certificates need. Malformed input throws RangeError. */

/** The tags that are in use. */
export const TAG = {
  integer: 0x02,
  octets: 0x04,
  time: 0x18,
  sequence: 0x30,
  application: 0x60,
  field: 0xa0,
} as const

const MAX_ELEMENTS = 32

/** Returns the consecutive elements in `bytes`. */
export function readElements(bytes: Buffer): { readonly tag: number; readonly content: Buffer }[] {
  const elements = []
  for (let position = 0; position < bytes.length;) {
    const first = bytes.readUInt8(position + 1)
    const lengthBytes = first < 0x80 ? 0 : first - 0x80
    const start = position + 2 + lengthBytes
    const end = start + (first < 0x80 ? first : bytes.readUIntBE(position + 2, lengthBytes))
    if (end > bytes.length || elements.length === MAX_ELEMENTS) throw new RangeError('an element is too long')
    elements.push({ tag: bytes.readUInt8(position), content: bytes.subarray(start, end) })
    position = end
  }
  return elements
}

/** Returns the content of the first element. */
export function unwrap(bytes: Buffer): Buffer {
  const [element] = readElements(bytes)
  if (element === undefined) throw new RangeError('an element is missing')
  return element.content
}

/** Returns the value of the field `[index]` in the content of a sequence, or null. */
export function findField(sequence: Buffer, index: number): Buffer | null {
  const field = readElements(sequence).find(({ tag }) => tag === TAG.field + index)
  return field === undefined ? null : unwrap(field.content)
}

/** Like `findField`, for a required field. */
export function readField(sequence: Buffer, index: number): Buffer {
  const value = findField(sequence, index)
  if (value === null) throw new RangeError('a field is missing')
  return value
}

/** Encodes an element of less than 64 KiB. */
export function encode(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts)
  const { length } = content
  const longForm = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff]
  return Buffer.concat([Buffer.from([tag, ...(length < 0x80 ? [length] : longForm)]), content])
}

/** Encodes a sequence whose fields are numbered by their position. Null leaves a field out. */
export function encodeFields(...fields: readonly (Buffer | null)[]): Buffer {
  return encode(
    TAG.sequence,
    ...fields.flatMap((field, index) => (field === null ? [] : [encode(TAG.field + index, field)])),
  )
}
