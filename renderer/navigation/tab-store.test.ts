import { beforeEach, describe, expect, it } from 'vitest'
import { deactivateTab, tabStore, visitPage } from './tab-store.ts'

const topicsTab = { page: 'topics', params: {}, href: '/c/local/topics', path: '/c/local/topics' } as const

beforeEach(() =>
  tabStore.set({
    connectionId: '',
    tabs: [],
    hiddenTabs: [],
    activePath: null,
    recentPaths: [],
    closedTabs: [],
  }),
)

describe('tabStore', () => {
  it('makes the visited page the active tab', () => {
    visitPage(topicsTab, 'other')
    expect(tabStore.get()).toMatchObject({ activePath: topicsTab.path, tabs: [{ page: 'topics' }] })
  })

  it.each([
    ['?dialog=create', ''],
    ['?dialog=create&filter=a', '?filter=a'],
    ['?filter=a&dialog=create', '?filter=a'],
    ['?filter=dialog', '?filter=dialog'],
  ])('removes the `dialog` parameter when it stores the query string %j', (search, expectedSearch) => {
    visitPage({ ...topicsTab, href: topicsTab.href + search }, 'other')
    expect(tabStore.get().tabs[0]?.href).toBe(topicsTab.href + expectedSearch)
  })

  it('has no active tab if the URL matches no page, and keeps the open tabs', () => {
    visitPage(topicsTab, 'other')
    deactivateTab()
    expect(tabStore.get()).toMatchObject({ activePath: null, tabs: [{ page: 'topics' }] })
  })
})
