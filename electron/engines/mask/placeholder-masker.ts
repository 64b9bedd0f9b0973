/**
 * Masks records for a query or an assistant, whose counts and joins must stay right. Equal values get equal placeholders, different
 * values get different ones, and a null or an empty text stays as it is. A placeholder is a keyed hash, so nobody can compute that of a guess.
 */
import { createHmac, hash, randomBytes } from 'node:crypto'
import { MASK, PLACEHOLDER_TAG_LENGTH } from '#broker/data'
import { Masker, type MaskerRules } from '#broker/data/masking'

/** It is stored nowhere, so placeholders change when the app restarts. */
let processSecret: Buffer | undefined

/** Returns the key of the placeholders in a scope. Placeholders of different scopes cannot be compared. */
export function derivePlaceholderKey(scope: string): string {
  processSecret ??= randomBytes(32)
  return createHmac('sha256', processSecret).update(scope).digest('hex')
}

/** Without a key, every hidden value gets the plain mask. */
export function createPlaceholderMasker(rules: MaskerRules, key: string | undefined): Masker {
  // The digest is cut, so it cannot be extended, and one call is three times as fast as an HMAC.
  const text = (value: string) =>
    key === undefined
      ? MASK
      : MASK + hash('sha256', key + value, 'base64url').slice(0, PLACEHOLDER_TAG_LENGTH)
  return new Masker(rules, {
    text,
    json: (source) =>
      /^(?:null|"")$/.test(source.trim()) ? source : `"${text(readContent(source.trim()))}"`,
    keepsShape: true,
  })
}

/** A string is equal to the same text in a key, in a header and in a number. */
function readContent(json: string): string {
  try {
    return json.startsWith('"') ? String(JSON.parse(json)) : json
  } catch {
    return json // the string is cut
  }
}
