import { type KeyboardEvent, useDeferredValue, useMemo, useRef } from 'react'
import { plural } from '#broker/data'
import { createStore, useStore } from '../../lib/create-store.ts'
import { linkToGuide } from '../../navigation/guide-link.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { findLinkedGuide, GUIDES } from './guides.ts'
import { searchSections, splitQuery, splitSections } from './sections.ts'

const MAX_RESULTS = 40
const SECTIONS = GUIDES.flatMap(splitSections)

/** The table of contents is the manual's first page: its headings, each with its links. */
const CHAPTERS = (GUIDES.find(({ id }) => id === 'README')?.text ?? '').split(/^## /m).map((part, index) => ({
  title: index === 0 ? 'Tutorial' : (part.split('\n', 1)[0] ?? ''),
  // Pattern cost: the text is Loupe's own manual.
  guides: [...part.matchAll(/\]\((.*?)\)/g)].flatMap(
    ([, href = '']) => findLinkedGuide(href, 'README')?.guide ?? [],
  ),
}))

/** The search stays while the user goes through its results. */
const queryStore = createStore('')

/** The search of the manual and, while that is empty, the table of contents. */
export function ManualNav({ guideId }: { readonly guideId: string }) {
  const query = useStore(queryStore)
  const deferredQuery = useDeferredValue(query)
  const list = useRef<HTMLDivElement>(null)
  const moveFocus = (step: number) => {
    const links = [...(list.current?.querySelectorAll<HTMLElement>('a, button') ?? [])]
    links[links.findIndex((link) => link === document.activeElement) + step]?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    event.preventDefault()
    moveFocus(event.key === 'ArrowDown' ? 1 : -1)
  }
  return (
    <nav className="manual-nav" aria-label="Manual">
      <div className="manual-search">
        <FilterBox
          label="Search the manual"
          placeholder="Search the manual"
          width="100%"
          value={query}
          onChange={queryStore.set}
          onFocusRows={() => moveFocus(1)}
        />
      </div>
      <div className="manual-list" ref={list} role="presentation" onKeyDown={onKeyDown}>
        {deferredQuery.trim() === '' ? <Contents guideId={guideId} /> : <Results query={deferredQuery} />}
      </div>
    </nav>
  )
}

function Contents({ guideId }: { readonly guideId: string }) {
  const headings = SECTIONS.filter(({ guide, heading }) => guide.id === guideId && heading !== '')
  return CHAPTERS.map(({ title, guides }) => (
    <Fold key={`${title} ${guideId}`} title={title} startsOpen={guides.some(({ id }) => id === guideId)}>
      <ul>
        {guides.map(({ id, title: guideTitle }) => (
          <li key={id} data-current={id === guideId}>
            <PageLink to={linkToGuide(id)}>{guideTitle}</PageLink>
            {id === guideId && (
              <ul aria-label="On this page">
                {headings.map(({ heading, anchor, level }, index) => (
                  <li key={`${anchor} ${index}`} data-level={level}>
                    <PageLink to={linkToGuide(id, anchor)}>{heading}</PageLink>
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ul>
    </Fold>
  ))
}

function Results({ query }: { readonly query: string }) {
  const results = useMemo(() => searchSections(SECTIONS, query), [query])
  return (
    <>
      <p className="muted" role="status">
        {results.length === 0 && 'No section contains all of these words.'}
        {results.length > MAX_RESULTS && `The best ${MAX_RESULTS} of `}
        {results.length > 0 && plural(results.length, 'section')}
      </p>
      <ul aria-label="Results">
        {results.slice(0, MAX_RESULTS).map(({ section: { guide, heading, anchor }, excerpt }, index) => (
          <li key={`${guide.id} ${anchor} ${index}`}>
            <PageLink className="manual-result" to={linkToGuide(guide.id, anchor)}>
              <b>{heading === '' ? guide.title : `${guide.title} › ${heading}`}</b>
              <Marked text={excerpt} words={splitQuery(query)} />
            </PageLink>
          </li>
        ))}
      </ul>
    </>
  )
}

function Marked({ text, words }: { readonly text: string; readonly words: readonly string[] }) {
  const pattern = words.map((word) => RegExp.escape(word)).join('|')
  // Every second part of the split is a match.
  const parts = text.split(new RegExp(`(${pattern})`, 'i'))
  return <span>{parts.map((part, index) => (index % 2 === 0 ? part : <mark key={index}>{part}</mark>))}</span>
}
