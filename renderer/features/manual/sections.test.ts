import { describe, expect, it } from 'vitest'
import { searchSections, splitSections, toAnchor } from './sections.ts'

const groups = {
  id: 'guides.groups',
  title: 'Consumer groups',
  text: 'See the [lag](lag.md).\n\n## Reset `offsets`\n\nChoose **Time**.\n\n```sh\n## a comment\nloupe groups reset\n```\n',
}
const log = {
  id: 'internals.log',
  title: 'The log',
  text: `${'word '.repeat(40)}A reset changes offsets (c++).`,
}
const sections = [log, groups].flatMap(splitSections)
const find = (query: string) =>
  searchSections(sections, query).map(({ section }) => `${section.guide.id}#${section.anchor}`)

describe('the search of the manual', () => {
  it('splits a page at its headings, but not at a comment in code', () => {
    expect(splitSections(groups).map(({ heading, text }) => [heading, text])).toEqual([
      ['', 'See the lag.'],
      ['Reset offsets', 'Choose Time. ## a comment loupe groups reset'],
    ])
  })

  it('puts a heading before a mention, and ignores the filler words of a question', () => {
    expect(find('How do I reset offsets?')).toEqual(['guides.groups#reset-offsets', 'internals.log#'])
  })

  it('needs every word, and takes signs literally', () => {
    expect(find('reset lag')).toEqual([])
    expect(find('(c++')).toEqual(['internals.log#'])
    expect(find('  ')).toEqual([])
  })

  it('shows the text around the match', () => {
    expect(searchSections(sections, 'changes')[0]?.excerpt).toMatch(/^…word .*A reset changes offsets/)
  })

  it('makes the anchors that GitHub makes', () => {
    expect(toAnchor('A registry that is slow, busy or away')).toBe('a-registry-that-is-slow-busy-or-away')
  })
})
