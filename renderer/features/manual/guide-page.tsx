import Markdown from 'markdown-to-jsx'
import { type ComponentProps, useEffect } from 'react'
import { z } from 'zod'
import { linkToGuide } from '../../navigation/guide-link.ts'
import { PageLink, useCurrentPage, useSearchState } from '../../navigation/navigation.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page, PageScroll } from '../../ui/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { GUIDES } from './guides.ts'
import './manual.css'

const SearchParams = z.object({ section: z.string().catch('') })
const OPTIONS = {
  disableParsingRawHTML: true,
  overrides: { a: GuideLink, table: PlainTable, img: () => null },
}

export function GuidePage() {
  const id = useCurrentPage().params['guide']
  const [{ section }] = useSearchState(SearchParams)
  const guide = GUIDES.find((each) => each.id === id)
  useEffect(() => {
    document.getElementById(section)?.scrollIntoView()
  }, [id, section])
  return (
    <Page
      title={guide?.title ?? 'Manual'}
      actions={<PageLink to={linkToGuide('README')}>All guides</PageLink>}
    >
      {guide === undefined ? (
        <EmptyState title="The manual has no such page" />
      ) : (
        <PageScroll key={id}>
          <article className="guide">
            <Markdown options={OPTIONS}>{guide.text}</Markdown>
          </article>
        </PageScroll>
      )}
    </Page>
  )
}

/** A link to a file that is not in the app stays text. */
function GuideLink({ href = '', children }: ComponentProps<'a'>) {
  const currentId = useCurrentPage().params['guide'] ?? ''
  if (href.startsWith('https://'))
    return (
      <a href={href} target="_blank" rel="noreferrer">
        {children}
      </a>
    )
  const { pathname, hash } = new URL(href, `file:///docs/${currentId.replace('.', '/')}.md`)
  const guide = GUIDES.find(({ id }) => pathname === `/docs/${id.replace('.', '/')}.md`)
  return guide === undefined ? (
    children
  ) : (
    <PageLink to={linkToGuide(guide.id, hash.slice(1))}>{children}</PageLink>
  )
}
