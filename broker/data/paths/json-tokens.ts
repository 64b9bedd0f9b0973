/**
 * Returns a global pattern that matches each string of a JSON text, and `other` between the strings. A string without an end takes
 * the rest of the text. The usual `"(?:[^"\\]|\\.)*"` needs a stack entry for each repetition, and throws a RangeError at a few megabytes.
 */
export function jsonStringsOr(other: RegExp): RegExp {
  // Pattern cost: a string always matches, so it is read once, and `other` is checked where it is written.
  return new RegExp(String.raw`"[^"\\]*"|"[^]*?(?:(?<!\\)(?:\\\\)*"|$)|${other.source}`, `g${other.flags}`)
}
