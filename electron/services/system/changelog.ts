/** Parses CHANGELOG.md, which consists of `## version` headings, `### type` headings and `- entry` list items. */
import type { ChangelogEntry } from '#contract/app/system'

/**
 * Returns the versions in file order. An indented line continues the previous entry. Any other line that is not a
 * heading or a list item is skipped.
 */
export function parseChangelog(text: string): ChangelogEntry[] {
  const versions: ChangelogEntry[] = []
  let type = 'Changed'
  // The page shows plain text, so links and bold text lose their marks.
  // Pattern cost: the text is Loupe's own changelog.
  const plainText = text.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1').replaceAll('**', '')
  for (const line of plainText.split('\n')) {
    const [, prefix, lineText] = /^(##|###|-)\s+(\S.+|.)$/.exec(line) ?? []
    if (lineText === undefined) {
      const lastEntry = versions.at(-1)?.entries.at(-1)
      if (lastEntry !== undefined && /^ {2}\S/.test(line)) lastEntry.text += ` ${line.trim()}`
    } else if (prefix === '##') versions.push({ version: lineText.trim(), entries: [] })
    else if (prefix === '###') type = lineText.trim()
    else if (prefix === '-') versions.at(-1)?.entries.push({ type, text: lineText.trim() })
  }
  return versions
}
