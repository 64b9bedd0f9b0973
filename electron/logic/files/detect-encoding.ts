/** Decodes a file. `chardet` recognizes UTF-16, but often takes one code page for another (ADR 39), so Loupe asks for those. */
import { analyse } from 'chardet'
import { ENCODING_LABELS, ENCODINGS, type Encoding } from '#broker/data'
import { refusal } from '#contract/errors'

const SAMPLE_BYTES = 16_000
const EXAMPLE_BYTES = 24

/**
 * Unless `isWhole`, the bytes can end inside a character. `text` is null if some of them are invalid in the encoding.
 * @throws AppError with code `refused` if the encoding is not known, and the bytes are neither UTF-8 nor UTF-16.
 */
export function detectEncoding(
  name: string,
  bytes: Uint8Array,
  { isWhole, knownEncoding }: { readonly isWhole: boolean; readonly knownEncoding: Encoding | undefined },
): { encoding: Encoding; text: string | null } {
  const text = decode(bytes, knownEncoding ?? 'utf-8', isWhole)
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  if (knownEncoding !== undefined || (text !== null && !sample.includes(0)))
    return { encoding: knownEncoding ?? 'utf-8', text }
  const names = analyse(sample).map((match) => match.name.toLowerCase())
  const [best] = names
  if (best === 'utf-16le' || best === 'utf-16be')
    return { encoding: best, text: decode(bytes, best, isWhole) }
  const start = Math.max(0, bytes.findIndex((byte) => byte >= 0x80) - EXAMPLE_BYTES / 3)
  const example = bytes.subarray(start, start + EXAMPLE_BYTES)
  // The library has other names for some code pages, so the text of the example identifies them.
  const texts = [...names, ...ENCODINGS].map((encoding) => decode(example, encoding))
  const choices = ENCODINGS.flatMap((value) => {
    const text = value === 'utf-8' ? new TextDecoder().decode(example) : decode(example, value)
    if (text === null || value.startsWith('utf-16')) return []
    return { value, text, rank: texts.includes(text) ? texts.indexOf(text) : texts.length }
  })
  throw refusal(
    `${name} ${describeNonText(sample)} Choose the encoding that shows the right text.`,
    choices
      .sort((a, b) => a.rank - b.rank)
      .map(({ value, text }) => ({
        label: `${ENCODING_LABELS[value]}: ${text.replaceAll(/\p{Cc}+/gu, ' ').trim()}`,
        option: 'encoding',
        value,
      })),
  )
}

/** Continues a sentence that starts with the name of a refused file. */
export function describeNonText(bytes: Uint8Array): string {
  return bytes.includes(0) ? 'contains NUL bytes, so it is binary, padded or UTF-32.' : 'is not UTF-8 text.'
}

function decode(bytes: Uint8Array, encoding: string, isWhole = false): string | null {
  try {
    // Without `stream`, some versions of Node decode Windows-1252 as Latin-1.
    const stream = !isWhole || encoding === 'windows-1252'
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream })
  } catch {
    return null // the bytes are invalid, or the encoding is unknown
  }
}
