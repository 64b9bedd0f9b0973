/** Parses text that may be JSON, such as the payload that an outbox keeps in a string. */
import { type JsonNode, PayloadError, parseJsonNode } from '#broker/data'

/** JSON that is inside more strings than this counts as plain text. */
export const MAX_EMBEDDING_DEPTH = 4

/** Returns null for invalid JSON. A byte order mark counts as white space. */
export function parseOrNull(text: string): JsonNode | null {
  try {
    return parseJsonNode(text.replace(/^\uFEFF/, ' '), { allowsDuplicateKeys: true })
  } catch (error) {
    if (error instanceof PayloadError) return null
    throw error
  }
}

/** Returns the object, array or quoted string that a text consists of, or null. */
export function parseEmbedded(text: string): JsonNode | null {
  return /^\s*[[{"]/.test(text) ? parseOrNull(text) : null
}
