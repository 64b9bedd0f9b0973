import type { Guide } from './sections.ts'

/** The pages of the manual. They are bundled, so they work offline, and are loaded at their first use. */
const TEXTS = import.meta.glob<string>(
  ['../../../docs/*.md', '../../../docs/{guides,reference,internals}/*.md'],
  { query: '?raw', import: 'default', eager: true },
)

const PICTURE_URLS = import.meta.glob<string>('../../../docs/screenshots/*.png', {
  query: '?url',
  import: 'default',
  eager: true,
})

export const GUIDES: readonly Guide[] = Object.entries(TEXTS).map(([path, source]) => {
  const [heading = '', title = path] = /^# (.*)$/m.exec(source) ?? []
  const id = path.replace(/^.*docs\/|\.md$/g, '').replace('/', '.')
  return { id, title: title.replaceAll('`', ''), text: source.replace(heading, '') }
})

/** Resolves a link in the page `fromId`. Returns undefined for a file that is not in the app. */
export function findLinkedGuide(href: string, fromId: string): { guide: Guide; anchor: string } | undefined {
  const { pathname, hash } = resolve(href, fromId)
  const guide = GUIDES.find(({ id }) => pathname === `/docs/${id.replace('.', '/')}.md`)
  return guide && { guide, anchor: hash.slice(1) }
}

export function findPictureUrl(href: string, fromId: string): string | undefined {
  return PICTURE_URLS[`../../..${resolve(href, fromId).pathname}`]
}

function resolve(href: string, fromId: string): URL {
  return new URL(href, `file:///docs/${fromId.replace('.', '/')}.md`)
}
