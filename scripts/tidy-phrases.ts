/** Phrases that readers of this repository find hard to understand, each with a replacement. See "Plain English" in STYLE.md. */

/** A file of the repository, with its path relative to the root. */
export interface SourceFile {
  readonly name: string
  readonly text: string
}

/** Files that are not checked, because they quote the banned phrases as examples or because they are generated. */
const EXCLUDED_FILES = /^STYLE\.md|^scripts\/tidy|^docs\/reference\//

/** A banned phrase, and what to write instead. */
interface BannedPhrase {
  readonly pattern: RegExp
  readonly replacement: string
}

const BANNED_PHRASES: readonly BannedPhrase[] = [
  { pattern: /\bnobody\b/i, replacement: 'name the subject: "no client", "no member", "no leader"' },
  { pattern: /\b(somebody|anybody|whoever)\b/i, replacement: 'name the subject: "the caller", "a client"' },
  { pattern: /\banew\b/i, replacement: '"again"' },
  { pattern: /\bwhereof\b/i, replacement: '"of which"' },
  { pattern: /\b(is|are) had\b|\bto be had\b/i, replacement: '"is available", "exists"' },
  { pattern: /\b(is|are) let\b/i, replacement: '"may"' },
  { pattern: /\blets? go\b/i, replacement: '"releases", "removes"' },
  { pattern: /\b(goes|went) on\b/i, replacement: '"continues", "continued"' },
  { pattern: /\b(given|gives|gave) up\b/i, replacement: '"cancelled", "closed", "timed out"' },
  { pattern: /\bhand(s|ed) (on|out|over)\b/i, replacement: '"passes", "returns", "sends"' },
  { pattern: /\b(is|are|be) told\b/i, replacement: '"receives", "is notified"' },
  { pattern: /\btells? (of|that|whether|how|what|who)\b/i, replacement: '"reports", "returns", "shows"' },
  { pattern: /\bdone with\b/i, replacement: '"finished", "acknowledged"' },
  { pattern: /\bwhat (is|was|are) (to|not|there|left|had|said|asked)\b/i, replacement: 'name the thing' },
  { pattern: /\bone wants\b/i, replacement: '"the user wants"' },
  { pattern: /\bmade out\b/i, replacement: '"determined"' },
  { pattern: /\bcomes? to it\b|\bas it (is|was) to\b/i, replacement: 'a direct statement' },
  { pattern: /\b(is|are) gone\b/i, replacement: '"was deleted", "has ended"' },
  { pattern: /\b(is|are|was|were) not there\b/i, replacement: '"does not exist"' },
  { pattern: /\bat the most\b/i, replacement: '"at most"' },
  { pattern: /\bunder way\b/i, replacement: '"running", "open"' },
  { pattern: /\b(does|did|do) not answer\b/i, replacement: '"does not respond"' },
  {
    pattern: /\bquirks? \d+\)/i,
    replacement: 'the behaviour; the numbers are only in e2e/wire/quirks.test.ts',
  },
  { pattern: /\bpicks? (a )?free\b(?! port)/i, replacement: '"selects a free port"' },
  { pattern: /\b(is there|exists?) already\b/i, replacement: '"already exists"' },
  { pattern: /\bmodern (consumer )?groups\b/i, replacement: '"groups of the consumer protocol"' },
  { pattern: /\bstands? still\b/i, replacement: '"is frozen", "is blocked"' },
]

/** The number of characters of context that an error message shows on each side of the phrase. */
const CONTEXT_LENGTH = 30

/**
 * Finds the banned phrases in a file. These phrases never occur in code, so searching the whole file gives no false
 * positives.
 */
export function findBannedPhrases({ name, text }: SourceFile): string[] {
  if (EXCLUDED_FILES.test(name)) return []
  const singleLine = text.replace(/\s*\n\s*(?:\*(?!\/)|\/\/)?\s*/g, ' ') // a phrase can span two lines
  return BANNED_PHRASES.flatMap(({ pattern, replacement }) => {
    const match = pattern.exec(singleLine)
    if (match === null) return []
    const start = Math.max(0, match.index - CONTEXT_LENGTH)
    const context = singleLine.slice(start, match.index + match[0].length + CONTEXT_LENGTH)
    return [`${name}: "${match[0]}" in "${context.trim()}"; write ${replacement}`]
  })
}
