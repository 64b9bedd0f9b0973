/** Splits the Markdown of the manual at its headings, and searches the parts. */

export interface Guide {
  /** The path inside `docs/`, with a dot for the slash: `guides.copy`. */
  readonly id: string
  readonly title: string
  readonly text: string
}

export interface GuideSection {
  readonly guide: Guide
  /** Empty for the text before the first heading. */
  readonly heading: string
  readonly anchor: string
  /** 2 for `##`, 3 for `###`, and 1 before the first heading. */
  readonly level: number
  /** The text without its markup. */
  readonly text: string
}

export interface SearchResult {
  readonly section: GuideSection
  /** The text around the first match. */
  readonly excerpt: string
}

const EXCERPT_LENGTH = 130
const EXCERPT_LEAD_LENGTH = 30
const MAX_COUNTED_MATCHES = 3
/** A question such as "how do I reset offsets" must not depend on these words. */
const FILLER_WORDS = new Set(['a', 'an', 'can', 'do', 'how', 'i', 'is', 'my', 'of', 'the', 'to'])

/** Returns the anchor that GitHub gives a heading, so that a link works there and in the app. */
export function toAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
    .trim()
    .replaceAll(' ', '-')
}

export function splitSections(guide: Guide): GuideSection[] {
  const parts = [{ heading: '', level: 1, lines: Array.of<string>() }]
  let isCode = false
  for (const line of guide.text.split('\n')) {
    const [, marks, heading] = (isCode ? null : /^(#{2,3}) (.*)/.exec(line)) ?? []
    if (line.trimStart().startsWith('```')) isCode = !isCode
    else if (marks && heading) parts.push({ heading: toPlainText(heading), level: marks.length, lines: [] })
    else parts.at(-1)?.lines.push(line)
  }
  return parts.map(({ heading, level, lines }) => ({
    guide,
    heading,
    level,
    anchor: toAnchor(heading),
    text: toPlainText(lines.join('\n')),
  }))
}

export function splitQuery(query: string): string[] {
  const words = query
    .toLowerCase()
    .split(/[\s?,]+/)
    .filter(Boolean)
  const mainWords = words.filter((word) => !FILLER_WORDS.has(word))
  return mainWords.length > 0 ? mainWords : words
}

/** Returns the sections that contain every word, best first. A word in a title or heading counts most. */
export function searchSections(sections: readonly GuideSection[], query: string): SearchResult[] {
  const words = splitQuery(query)
  if (words.length === 0) return []
  return sections
    .map((section) => ({ section, score: scoreSection(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((left, right) => right.score - left.score)
    .map(({ section }) => ({ section, excerpt: cutExcerpt(section.text, words) }))
}

function scoreSection({ guide, heading, text }: GuideSection, words: readonly string[]): number {
  const [title = '', headingText = '', body = ''] = [guide.title, heading, text].map((each) =>
    each.toLowerCase(),
  )
  // The start of a page stands for the whole page, so its title counts like a heading.
  const titleScore = heading === '' ? 12 : 4
  const scores = words.map(
    (word) =>
      (title.includes(word) ? titleScore : 0) +
      (headingText.includes(word) ? 10 : 0) +
      body.split(word, MAX_COUNTED_MATCHES + 1).length -
      1,
  )
  if (scores.includes(0)) return 0
  const phraseScore = words.length > 1 && `${headingText} ${body}`.includes(words.join(' ')) ? 6 : 0
  const weight =
    guide.id.startsWith('internals.') || guide.id === 'README'
      ? 0.3
      : guide.id.startsWith('guides.')
        ? 1.5
        : 1
  return weight * scores.reduce((sum, score) => sum + score, phraseScore)
}

function cutExcerpt(text: string, words: readonly string[]): string {
  const lowerText = text.toLowerCase()
  const index =
    [words.join(' '), ...words].map((word) => lowerText.indexOf(word)).find((each) => each >= 0) ?? 0
  const wordStart = text.lastIndexOf(' ', index - EXCERPT_LEAD_LENGTH) + 1
  const start = index <= EXCERPT_LEAD_LENGTH ? 0 : Math.max(wordStart, index - 2 * EXCERPT_LEAD_LENGTH)
  const end = start + EXCERPT_LENGTH
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`
}

function toPlainText(markdown: string): string {
  return (
    markdown
      // Pattern cost: the text is Loupe's own manual.
      .replaceAll(/!\[.*?\]\(.*?\)|^\|[-|: ]+\|$/gm, '')
      // Pattern cost: the text is Loupe's own manual.
      .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .replaceAll(/\*\*|`/g, '')
      .replaceAll(/[\s|]+/g, ' ')
      .trim()
  )
}
