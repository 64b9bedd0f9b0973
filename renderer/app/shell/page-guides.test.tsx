import { expect, it } from 'vitest'
import { features } from '../features.ts'
import { PAGE_GUIDES } from './page-guides.ts'

it('has a guide that exists for each page', () => {
  const pageNames = features.flatMap(({ pages }) => pages.map(({ route }) => route.name))
  expect(new Set(Object.keys(PAGE_GUIDES).map((key) => key.split('/')[0]))).toEqual(new Set(pageNames))
  const files = import.meta.glob('../../../docs/**/*.md', { query: '?raw' })
  expect(
    Object.values(PAGE_GUIDES).filter((id) => !(`../../../docs/${id.replace('.', '/')}.md` in files)),
  ).toEqual([])
})
