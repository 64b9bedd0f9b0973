/**
 * Text in character sets other than UTF-8. `TextDecoder` decodes it. The encoders invert that decoder, because the tables of
 * `iconv-lite` would add 320 kB to what each command loads (ADR 39).
 */
import { PayloadError } from '../../payload-error.ts'
import { readText } from '../text-decoder.ts'
import type { FormatCodec } from './format-codec.ts'

/** A shorter payload can be valid as both UTF-8 and UTF-16 by chance. */
const MIN_UNAMBIGUOUS_BYTES = 16

/** The codec of each character set, by its IANA name. */
export const CHARACTER_SET_CODECS = {
  // As in Java: a byte order mark selects the order, and is written. The default order is big-endian.
  'utf-16': {
    decode: (bytes) => decodeUtf16(bytes, bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-16be'),
    encode: (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    rewrite(bytes, text) {
      const littleEndian = Buffer.from(`\ufeff${text}`, 'utf16le')
      return bytes[0] === 0xff && bytes[1] === 0xfe ? littleEndian : littleEndian.swap16()
    },
  },
  'utf-16le': {
    decode: (bytes) => decodeUtf16(bytes, 'utf-16le'),
    encode: (text) => Buffer.from(text, 'utf16le'),
  },
  'utf-16be': {
    decode: (bytes) => decodeUtf16(bytes, 'utf-16be'),
    encode: (text) => Buffer.from(text, 'utf16le').swap16(),
  },
  // `TextDecoder` takes this name for Windows-1252.
  'iso-8859-1': tableCodec('iso-8859-1', (bytes) => bytes.toString('latin1')),
  'iso-8859-2': tableCodec('iso-8859-2'),
  'iso-8859-15': tableCodec('iso-8859-15'),
  'windows-1250': tableCodec('windows-1250'),
  'windows-1251': tableCodec('windows-1251'),
  'windows-1252': tableCodec('windows-1252'),
  shift_jis: tableCodec('shift_jis'),
  'euc-kr': tableCodec('euc-kr'),
  gbk: tableCodec('gbk'),
  big5: tableCodec('big5'),
} as const satisfies Record<string, FormatCodec>

/** Returns true if the bytes start with a byte order mark of UTF-16. */
export function startsWithUtf16Mark(bytes: Buffer): boolean {
  return (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff)
}

const decoders = new Map<string, InstanceType<typeof TextDecoder>>()

function decodeText(bytes: Buffer, name: string): string {
  const decoder = decoders.get(name) ?? new TextDecoder(name)
  decoders.set(name, decoder)
  return decoder.decode(bytes)
}

function decodeUtf16(bytes: Buffer, name: string): string {
  if (bytes.length % 2 !== 0) throw new PayloadError('UTF-16 needs an even number of bytes.')
  // Read as UTF-16, such text would be nonsense that no masking rule matches.
  if (bytes.length >= MIN_UNAMBIGUOUS_BYTES && typeof readText(bytes) === 'string')
    throw new PayloadError('The bytes are UTF-8 text, not UTF-16.')
  return decodeText(bytes, name)
}

/** Node has no encoders for these character sets, so the first `encode` builds a table with the decoder. */
function tableCodec(name: string, decode = (bytes: Buffer) => decodeText(bytes, name)): FormatCodec {
  let codes: ReadonlyMap<string, number> | null = null
  return {
    decode,
    encode: (text) => {
      codes ??= listCodes(decode)
      const bytes = Buffer.alloc(text.length * 2)
      let sizeBytes = 0
      for (const character of text) {
        const code = codes.get(character)
        if (code === undefined) {
          const start = text.indexOf(character)
          throw new PayloadError(`${name.toUpperCase()} has no character “${character}”.`, {
            start,
            end: start + character.length,
          })
        }
        sizeBytes = bytes.writeUIntBE(code, sizeBytes, code > 0xff ? 2 : 1)
      }
      return bytes.subarray(0, sizeBytes)
    },
  }
}

/** Returns the code of each character that has one or two bytes. If a character has several codes, the lowest wins. */
function listCodes(decode: (bytes: Buffer) => string): ReadonlyMap<string, number> {
  const codes = new Map<string, number>()
  const add = (code: number, bytes: Buffer): boolean => {
    const text = decode(bytes)
    if (text === '' || text.includes('\ufffd')) return false
    if (!codes.has(text)) codes.set(text, code)
    return true
  }
  for (let first = 0; first <= 0xff; first += 1) {
    if (add(first, Buffer.of(first))) continue
    for (let second = 0x40; second < 0xff; second += 1) add(first * 0x100 + second, Buffer.of(first, second))
  }
  return codes
}
