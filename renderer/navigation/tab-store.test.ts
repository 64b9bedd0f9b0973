import { beforeEach, describe, expect, it } from 'vitest'
import { deactivateTab, tabStore, visitPage } from './tab-store.ts'

const topics = { page: 'topics', params: {}, href: '/c/local/topics', path: '/c/local/topics' } as const

beforeEach(() => tabStore.set({ connectionId: '', tabs: [], activePath: null, closedTabs: [] }))

describe('tabStore', () => {
  it('makes the visited page the active tab', () => {
    visitPage(topics, false)
    expect(tabStore.get()).toMatchObject({ activePath: topics.path, tabs: [{ page: 'topics' }] })
  })

  it.each([
    ['?dialog=create', ''],
    ['?dialog=create&filter=a', '?filter=a'],
    ['?filter=a&dialog=create', '?filter=a'],
    ['?filter=dialog', '?filter=dialog'],
  ])('strips the dialog parameter when it stores %j', (search, kept) => {
    visitPage({ ...topics, href: topics.href + search }, false)
    expect(tabStore.get().tabs[0]?.href).toBe(topics.href + kept)
  })

  it('has no active tab if the URL matches no page, and keeps the open tabs', () => {
    visitPage(topics, false)
    deactivateTab()
    expect(tabStore.get()).toMatchObject({ activePath: null, tabs: [{ page: 'topics' }] })
  })
})
