/** Searches for a text in UTF-8 bytes. */
import { BoundedCache } from '#broker/base'
import { compileSpellingSearch, findSearchAnchor } from '#logic/filter/escaped-text'
import { foldCase } from '#logic/filter/letter-case'

/** Returns the position of the first match, or -1. */
export type ByteSearch = (bytes: Buffer) => number

/** Size of the chunks that are converted to text for a search. */
const SEARCH_CHUNK_BYTES = 16 * 1024
/** The first chunk is small, because a frequent text is near. */
const FIRST_CHUNK_BYTES = 1024

/** From this length on, skipping in JavaScript is faster than reading each byte in native code. */
const MIN_SKIPPING_LENGTH = 8
const PAIR_COUNT = 8_192
/** A trace looks for the same few texts in thousands of topics, and each search has a table of 16 KiB. */
const skippingSearches = new BoundedCache<string, (bytes: Buffer, from: number) => number>(32)

/** Returns a function that searches for `text`, in all the spellings of `buildSearchPatterns`. */
export function compileByteSearch(text: string, isCaseSensitive: boolean): ByteSearch {
  const search = compileLiteralSearch(text, isCaseSensitive)
  const searchSpellings = compileSpellingSearch(text, isCaseSensitive)
  if (searchSpellings === null) return search
  const searchAnchor = compileLiteralSearch(findSearchAnchor(text), isCaseSensitive)
  const hasGaps = /\s|":/.test(text)
  return (bytes) => {
    if (searchAnchor(bytes) < 0) return -1
    const position = search(bytes)
    if (position >= 0 || !(hasGaps || bytes.includes('\\'))) return position
    const haystack = bytes.toString('utf8')
    const index = searchSpellings(haystack)
    return index < 0 ? index : Buffer.byteLength(haystack.slice(0, index))
  }
}

/** Like `compileByteSearch`, but finds only this spelling. */
function compileLiteralSearch(text: string, isCaseSensitive: boolean): ByteSearch {
  const lowerCase = foldCase(text)
  if (isCaseSensitive || lowerCase === text.toUpperCase()) {
    const needle = Buffer.from(text, 'utf8')
    return (bytes) => bytes.indexOf(needle)
  }
  if (Buffer.byteLength(text) !== text.length) {
    return (bytes) => {
      const haystack = foldCase(bytes.toString('utf8'))
      const index = haystack.indexOf(lowerCase)
      return index < 0 ? index : Buffer.byteLength(haystack.slice(0, index))
    }
  }
  const search = compileAsciiSearch(text, false)
  return (bytes) => search(bytes, 0)
}

/**
 * Returns a search for an ASCII text from a position on. ASCII bytes never occur inside a multi-byte character of UTF-8, so it
 * need not decode anything.
 */
export function compileAsciiSearch(
  text: string,
  isCaseSensitive: boolean,
): (bytes: Buffer, from: number) => number {
  if (text.length >= MIN_SKIPPING_LENGTH)
    return skippingSearches.getOrCreate(`${isCaseSensitive} ${text}`, () =>
      compileSkippingSearch(text, isCaseSensitive),
    )
  if (isCaseSensitive || text.toLowerCase() === text.toUpperCase()) {
    const needle = Buffer.from(text)
    return (bytes, from) => bytes.indexOf(needle, from)
  }
  // Searching short decoded chunks is about five times as fast as converting all bytes to lower case.
  const pattern = new RegExp(text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`), 'i')
  return (bytes, from) => {
    for (
      let start = from, size = FIRST_CHUNK_BYTES;
      start < bytes.length;
      start += size, size = SEARCH_CHUNK_BYTES
    ) {
      const end = Math.min(bytes.length, start + size + text.length - 1)
      const index = bytes.toString('latin1', start, end).search(pattern)
      if (index >= 0) return start + index
    }
    return -1
  }
}

const SAME_BYTES = Uint8Array.from({ length: 256 }, (_, byte) => byte)
const LOWER_CASE_BYTES = SAME_BYTES.map((byte) => (byte >= 0x41 && byte <= 0x5a ? byte | 0x20 : byte))

/** Maps two bytes to one of `PAIR_COUNT` classes. Both cases of a letter have the same class. */
const classOfPair = (first: number, second: number) =>
  (((first | 0x20) << 5) ^ (second | 0x20)) & (PAIR_COUNT - 1)

/**
 * Horspool's algorithm, with the last two bytes of the window instead of one. If the text lacks that pair, the window moves by
 * nearly its length. A UUID has most of the hex digits but few of their pairs, so this reads about two bytes in thirty.
 */
function compileSkippingSearch(
  text: string,
  isCaseSensitive: boolean,
): (bytes: Buffer, from: number) => number {
  const fold = isCaseSensitive ? SAME_BYTES : LOWER_CASE_BYTES
  const needle = Uint8Array.from(Buffer.from(text), (byte) => fold[byte] ?? 0)
  const last = needle.length - 1
  const shifts = new Uint16Array(PAIR_COUNT).fill(Math.min(last, 0xffff))
  for (let index = 1; index <= last; index += 1)
    shifts[classOfPair(needle[index - 1] ?? 0, needle[index] ?? 0)] = Math.min(last - index, 0xffff)
  return (bytes, from) => {
    const { length } = bytes
    for (let end = from + last; end < length;) {
      const shift = shifts[classOfPair(bytes[end - 1] ?? 0, bytes[end] ?? 0)] ?? 1
      if (shift === 0) {
        let index = 0
        while (index <= last && fold[bytes[end - last + index] ?? 0] === needle[index]) index += 1
        if (index > last) return end - last
      }
      end += shift || 1
    }
    return -1
  }
}
