/** Searches for a text in UTF-8 bytes. */
import { buildSearchPattern, findSearchAnchor } from '#contract/logic/escaped-text'
import { foldCase } from '#contract/logic/letter-case'

/** Returns the position of the first match, or -1. */
export type ByteSearch = (bytes: Buffer) => number

/** Size of the chunks that are converted to text for a search. */
const SEARCH_CHUNK_BYTES = 16 * 1024
/** The first chunk is small, because a frequent text is near. */
const FIRST_CHUNK_BYTES = 1024

/** Returns a function that searches for `text`, in all the spellings of `buildSearchPattern`. */
export function compileByteSearch(text: string, isCaseSensitive: boolean): ByteSearch {
  const search = compileLiteralSearch(text, isCaseSensitive)
  const patternSource = buildSearchPattern(text, isCaseSensitive)
  if (patternSource === null) return search
  // Pattern cost: the source lists the spellings of each character, and every repetition has a limit.
  const pattern = new RegExp(patternSource, isCaseSensitive ? 'u' : 'iu')
  const searchAnchor = compileLiteralSearch(findSearchAnchor(text), isCaseSensitive)
  const hasGaps = /\s|":/.test(text)
  return (bytes) => {
    if (searchAnchor(bytes) < 0) return -1
    const position = search(bytes)
    if (position >= 0 || !(hasGaps || bytes.includes('\\'))) return position
    const haystack = bytes.toString('utf8')
    const index = haystack.search(pattern)
    return index < 0 ? index : Buffer.byteLength(haystack.slice(0, index))
  }
}

/** Like `compileByteSearch`, but finds only this spelling. */
export function compileLiteralSearch(text: string, isCaseSensitive: boolean): ByteSearch {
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
  // The search term is ASCII. ASCII bytes never occur inside a multi-byte UTF-8 character, so decoding as Latin-1 is
  // safe. Searching short decoded chunks is about five times as fast as converting all bytes to lower case.
  const pattern = new RegExp(text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`), 'i')
  return (bytes) => {
    for (
      let start = 0, size = FIRST_CHUNK_BYTES;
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
