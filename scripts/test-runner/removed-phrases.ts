/** Finds the words that a change takes out of the product. A test that expects them can be in any suite. */

/** Three words are rare in code, and common in a message. A label is shorter, but starts with a capital. */
const PHRASE = /\b(?=([a-z]{1,30} [a-z]{1,30} [a-z]{1,30}|[A-Z][a-z]{1,30} [a-z]{1,30})\b)/g

/** Takes a unified diff. A phrase that has only moved, or that stood in a comment, does not count. */
export function listRemovedPhrases(diff: string): string[] {
  const listPhrases = (sign: string) =>
    diff
      .split('\n')
      .filter((line) => line.startsWith(sign) && !/^[/*]/.test(line.slice(1).trimStart()))
      .flatMap((line) => Array.from(line.matchAll(PHRASE), ([, phrase = '']) => phrase))
  return [...new Set(listPhrases('-')).difference(new Set(listPhrases('+')))]
}
