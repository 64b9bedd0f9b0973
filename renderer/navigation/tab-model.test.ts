import { describe, expect, it } from 'vitest'
import { closeTab, MAX_TABS, makeTabPermanent, type OpenTab, parseTabs, visitTab } from './tab-model.ts'

const tab = (path: string, isPreview = false): OpenTab => ({
  path,
  href: path,
  page: 'topic',
  params: {},
  isPreview,
})
const paths = (tabs: readonly OpenTab[]) => tabs.map(({ path }) => path)
const isPage = (name: string) => name === 'topic'

describe('visitTab', () => {
  it('inserts a new tab after the tab that was active before', () => {
    expect(paths(visitTab([tab('a'), tab('b')], tab('c'), 'a'))).toEqual(['a', 'c', 'b'])
  })

  it('updates the search parameters of an open tab and keeps its position', () => {
    const tabs = visitTab([tab('a'), tab('b')], { ...tab('a'), href: 'a?q=1' }, 'b')
    expect(tabs.map(({ href }) => href)).toEqual(['a?q=1', 'b'])
  })

  it('replaces the preview tab when another detail page opens', () => {
    expect(paths(visitTab([tab('a'), tab('t1', true)], tab('t2', true), 'a'))).toEqual(['a', 't2'])
  })

  it('does not replace a preview tab after the user chose “Keep open”', () => {
    const tabs = makeTabPermanent([tab('t1', true)], 't1')
    expect(paths(visitTab(tabs, tab('t2', true), 't1'))).toEqual(['t1', 't2'])
  })

  it('removes the first tab if there are more than MAX_TABS', () => {
    const fullTabList = Array.from({ length: MAX_TABS }, (_, index) => tab(`t${index}`))
    const tabs = visitTab(fullTabList, tab('one-more'), null)
    expect(tabs.length).toBe(MAX_TABS)
    expect(paths(tabs)[0]).toBe('t1')
  })
})

describe('closeTab', () => {
  it('returns the next tab, or the previous tab if the closed tab was the last one', () => {
    expect(closeTab([tab('a'), tab('b'), tab('c')], 'b').nextTab?.path).toBe('c')
    expect(closeTab([tab('a'), tab('b')], 'b').nextTab?.path).toBe('a')
    expect(closeTab([tab('a')], 'a').nextTab).toBeNull()
  })
})

describe('parseTabs', () => {
  it('restores stored tabs', () => {
    const tabs = [tab('a'), tab('b', true)]
    expect(parseTabs(JSON.parse(JSON.stringify(tabs)), isPage)).toEqual(tabs)
  })

  it.each([
    null,
    'x',
    [1],
    [{ path: 'a' }],
    [{ ...tab('a'), page: 'gone' }],
    [{ ...tab('a'), params: { x: 1 } }],
  ])('ignores %j', (value) => {
    expect(parseTabs(value, isPage)).toEqual([])
  })
})
