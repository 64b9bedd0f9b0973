import Markdown from 'markdown-to-jsx'
import { type ComponentProps, useEffect } from 'react'
import { z } from 'zod'
import { linkToGuide } from '../../navigation/guide-link.ts'
import { PageLink, useCurrentPage, useSearchState } from '../../navigation/navigation.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { findLinkedGuide, findPictureUrl, GUIDES } from './guides.ts'
import { ManualNav } from './manual-nav.tsx'
import { toAnchor } from './sections.ts'
import './manual.css'

const SearchParams = z.object({ section: z.string().catch('') })
const OPTIONS = {
  disableParsingRawHTML: true,
  overrides: { a: GuideLink, table: PlainTable, img: GuidePicture },
  slugify: toAnchor,
}

export function GuidePage() {
  const id = useCurrentPage().params['guide']
  const [{ section }] = useSearchState(SearchParams)
  const guide = GUIDES.find((each) => each.id === id)
  useEffect(() => {
    document.querySelector('.guide')?.parentElement?.focus({ preventScroll: true }) // so that Page Down scrolls it
    // The id of a heading can equal that of another element of the window, such as `main`.
    if (section !== '') document.querySelector(`.guide #${CSS.escape(section)}`)?.scrollIntoView()
  }, [id, section])
  return (
    <Page
      title={guide?.title ?? 'Manual'}
      actions={<PageLink to={linkToGuide('README')}>All guides</PageLink>}
    >
      <div className="manual">
        <ManualNav guideId={id ?? ''} />
        {guide === undefined ? (
          <EmptyState title="The manual has no such page" />
        ) : (
          <PageScroll key={id}>
            <article className="guide">
              <Markdown options={OPTIONS}>{guide.text}</Markdown>
            </article>
          </PageScroll>
        )}
      </div>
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
  const link = findLinkedGuide(href, currentId)
  return link === undefined ? (
    children
  ) : (
    <PageLink to={linkToGuide(link.guide.id, link.anchor)}>{children}</PageLink>
  )
}

function GuidePicture({ src = '', alt }: ComponentProps<'img'>) {
  const url = findPictureUrl(src, useCurrentPage().params['guide'] ?? '')
  return url === undefined ? null : <img src={url} alt={alt} />
}
